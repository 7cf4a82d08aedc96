/// Reads the XML parts of a workbook's ZIP package with libzip and Expat. Private.
#pragma once

#include <expat.h>
#include <zip.h>

#include <charconv>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "platform/base/result.h"

namespace cohort::table {

/// Returns kCorrupt with advice on how to repair the workbook.
std::unexpected<Error> corrupt_workbook(std::string_view reason);

/// Parses an XML attribute or value that consists of exactly one number.
template <typename T>
std::optional<T> parse_xml_number(std::string_view text) {
  T value{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(value)
                                                                  : std::nullopt;
}

/// A start tag. Element and attribute names have no namespace prefix.
struct XmlElement {
  std::string_view name;
  const char** attributes;

  /// Returns an attribute's value, or an empty string.
  std::string_view operator[](std::string_view attribute) const;
};

class XmlHandler {
 public:
  virtual ~XmlHandler() = default;
  virtual void on_start(const XmlElement& element) = 0;
  virtual void on_end(std::string_view /*name*/) {}
  virtual void on_text(std::string_view /*text*/) {}
};

class Package {
 public:
  /// Errors: kCorrupt; kLimit if the unpacked size exceeds kMaxWorkbookBytes.
  static Result<Package> open(std::string bytes);

  bool contains(const std::string& part) const;
  /// Parses a whole part. Errors: kCorrupt.
  Result<void> parse(const std::string& part, XmlHandler& handler) const;

 private:
  friend class XmlStream;

  std::unique_ptr<std::string> bytes_;  ///< Backing store of `zip_`; must not move.
  std::unique_ptr<zip_t, decltype(&zip_discard)> zip_{nullptr, zip_discard};
};

/// Unpacks and parses one part a block at a time.
class XmlStream {
 public:
  /// Requires: `package` and `handler` outlive the stream.
  XmlStream(const Package& package, std::string part, XmlHandler& handler);
  XmlStream(XmlStream&&) = delete;

  /// Passes the next block to the handler. Returns false at the end. Errors: kCorrupt.
  Result<bool> parse_block();

 private:
  std::string part_;
  XmlHandler& handler_;
  std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file_;
  std::unique_ptr<XML_ParserStruct, decltype(&XML_ParserFree)> parser_;
  std::uint64_t remaining_bytes_ = 0;  ///< According to the ZIP directory.
  std::uint64_t bytes_since_tag_ = 0;
  int depth_ = 0;
  bool is_finished_ = false;
};

}  // namespace cohort::table
