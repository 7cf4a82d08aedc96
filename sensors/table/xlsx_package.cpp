#include "sensors/table/xlsx_package.h"

#include <fmt/format.h>

#include <array>

#include "sensors/table/cell.h"
#include "sensors/table/limits.h"

namespace cohort::table {

namespace {

constexpr int kMaxXmlDepth = 100;

std::string_view local_name(std::string_view name) {
  return name.substr(name.find(':') + 1);
}

}  // namespace

std::unexpected<Error> corrupt_workbook(std::string_view reason) {
  return make_error(
      Errc::kCorrupt,
      fmt::format("cannot read the workbook: {}; save it again as .xlsx or 'CSV UTF-8'", reason));
}

std::string_view XmlElement::operator[](std::string_view attribute) const {
  for (const char** pair = attributes; *pair != nullptr; pair += 2) {
    const std::string_view key = pair[0];
    if (local_name(key) == attribute && !key.starts_with("xmlns:")) return pair[1];
  }
  return {};
}

Result<Package> Package::open(std::string bytes) {
  Package package;
  package.bytes_ = std::make_unique<std::string>(std::move(bytes));
  zip_source_t* const source =
      zip_source_buffer_create(package.bytes_->data(), package.bytes_->size(), 0, nullptr);
  zip_error_t error;
  zip_error_init(&error);
  package.zip_.reset(zip_open_from_source(source, ZIP_RDONLY, &error));
  zip_error_fini(&error);
  if (!package.zip_) {
    zip_source_free(source);
    return corrupt_workbook("the file is truncated or corrupt");
  }
  std::uint64_t total = 0;
  zip_stat_t entry;
  for (zip_uint64_t i = 0; zip_stat_index(package.zip_.get(), i, 0, &entry) == 0; ++i) {
    if (entry.size > kMaxWorkbookBytes - total) {
      return make_error(
          Errc::kLimit,
          fmt::format(
              "the unpacked workbook exceeds the limit of {} GiB; save the sheet as 'CSV UTF-8'",
              kMaxWorkbookBytes >> 30));
    }
    total += entry.size;
  }
  return package;
}

bool Package::contains(const std::string& part) const {
  return zip_name_locate(zip_.get(), part.c_str(), ZIP_FL_NOCASE) >= 0;
}

Result<void> Package::parse(const std::string& part, XmlHandler& handler) const {
  XmlStream stream(*this, part, handler);
  while (true) {
    const auto more = stream.parse_block();
    if (!more) return std::unexpected(more.error());
    if (!*more) return {};
  }
}

XmlStream::XmlStream(const Package& package, std::string part, XmlHandler& handler)
    : part_(std::move(part)),
      handler_(handler),
      file_(zip_fopen(package.zip_.get(), part_.c_str(), ZIP_FL_NOCASE), zip_fclose),
      parser_(XML_ParserCreate(nullptr), XML_ParserFree) {
  zip_stat_t entry;
  if (zip_stat(package.zip_.get(), part_.c_str(), ZIP_FL_NOCASE, &entry) == 0)
    remaining_bytes_ = entry.size;
  XML_SetUserData(parser_.get(), this);
  XML_SetStartElementHandler(parser_.get(),
                             [](void* data, const char* name, const char** attributes) {
                               auto& self = *static_cast<XmlStream*>(data);
                               self.bytes_since_tag_ = 0;
                               if (++self.depth_ > kMaxXmlDepth)
                                 XML_StopParser(self.parser_.get(), XML_FALSE);
                               self.handler_.on_start({local_name(name), attributes});
                             });
  XML_SetEndElementHandler(parser_.get(), [](void* data, const char* name) {
    auto& self = *static_cast<XmlStream*>(data);
    --self.depth_;
    self.handler_.on_end(local_name(name));
  });
  XML_SetCharacterDataHandler(parser_.get(), [](void* data, const char* text, int size) {
    static_cast<XmlStream*>(data)->handler_.on_text({text, static_cast<std::size_t>(size)});
  });
  // Workbooks have no DTD, and its entities could expand beyond the size limit.
  XML_SetStartDoctypeDeclHandler(
      parser_.get(), [](void* data, const char*, const char*, const char*, int) {
        XML_StopParser(static_cast<XmlStream*>(data)->parser_.get(), XML_FALSE);
      });
}

Result<bool> XmlStream::parse_block() {
  if (is_finished_) return false;
  if (!file_) return corrupt_workbook(fmt::format("part '{}' is missing", excerpt(part_)));
  std::array<char, 65'536> block;
  const zip_int64_t read = zip_fread(file_.get(), block.data(), block.size());
  const auto size = static_cast<std::uint64_t>(read);
  if (read < 0 || size > remaining_bytes_ || bytes_since_tag_ > kMaxRowBytes) {
    return corrupt_workbook(fmt::format("part '{}' is corrupt", excerpt(part_)));
  }
  remaining_bytes_ -= size;
  bytes_since_tag_ += size;
  is_finished_ = size == 0;
  if (XML_Parse(parser_.get(), block.data(), static_cast<int>(size), is_finished_) !=
      XML_STATUS_OK) {
    return corrupt_workbook(fmt::format("invalid XML in '{}' ({})", excerpt(part_),
                                        XML_ErrorString(XML_GetErrorCode(parser_.get()))));
  }
  return true;
}

}  // namespace cohort::table
