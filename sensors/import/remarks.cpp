#include "sensors/import/remarks.h"

#include <fmt/format.h>

#include "sensors/table/cell.h"

namespace cohort::sensors {

void Remarks::add(std::string_view one, std::string_view many, std::int64_t line,
                  std::string_view example) {
  record(notes_[file_], one, many, line, example);
}

void Remarks::warn(std::string_view one, std::string_view many, std::int64_t line,
                   std::string_view example) {
  record(warnings_[file_], one, many, line, example);
}

std::vector<std::string> Remarks::warnings(bool with_advice) const {
  std::vector<std::string> texts = format(warnings_);
  if (!with_advice) return texts;
  for (std::string& text : advice()) texts.push_back(std::move(text));
  return texts;
}

void Remarks::record(ByPlural& remarks, std::string_view one, std::string_view many,
                     std::int64_t line, std::string_view example) {
  auto found = remarks.find(many);
  if (found == remarks.end())
    found = remarks.emplace(many, Remark{std::string(one), table::excerpt(example), line}).first;
  ++found->second.count;
}

std::vector<std::string> Remarks::format(const ByFile& files) {
  std::vector<std::string> texts;
  for (const auto& [file, remarks] : files) {
    std::multimap<std::int64_t, std::string> by_line;
    for (const auto& [many, remark] : remarks) {
      const std::string example = remark.example.empty() ? "" : " ('" + remark.example + "')";
      const std::int64_t line = remark.first_line;
      std::string text = remark.one;
      if (line > 0) {
        text = remark.count == 1
                   ? fmt::format("line {} {}{}", line, remark.one, example)
                   : fmt::format("{} {}, starting at line {}{}", remark.count, many, line, example);
      }
      by_line.emplace(line, file.empty() ? text : file + ": " + text);
    }
    for (auto& [line, text] : by_line) texts.push_back(std::move(text));
  }
  return texts;
}

}  // namespace cohort::sensors
