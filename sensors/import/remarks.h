/// Notes and warnings about the data that an import skips or adjusts.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sensors/import/reading_options.h"

namespace cohort::sensors {

class Remarks {
 public:
  /// Sets the file name that precedes the remarks added from now on. It may be empty.
  void set_file(std::string name) { file_ = std::move(name); }

  /// Adds a note with singular and plural wordings: "line 5 has no value" or "3 readings have no
  /// value, starting at line 5".
  void add(std::string_view one, std::string_view many, std::int64_t line,
           std::string_view example = {});
  /// Adds a warning, worded as for add(), that the result may not be what the user intended.
  void warn(std::string_view one, std::string_view many, std::int64_t line,
            std::string_view example = {});
  /// Adds a warning that does not refer to a line.
  void warn(std::string_view text) { warn(text, text, 0); }
  /// Adds a warning about data that is imported as it stands, and that release 0.3 accepted without
  /// one. `--strict` tolerates it in the plants of that release.
  void advise(std::string_view text) { record(advice_[file_], text, text, 0, {}); }
  /// Records what was detected for a layout option. The first file's value is kept.
  void detect(std::string option, std::vector<std::string> values) {
    detected_.emplace(std::move(option), std::move(values));
  }
  const Layout& detected() const { return detected_; }

  // These functions return one message per file and kind of remark, sorted by file and line.
  std::vector<std::string> notes() const { return format(notes_); }
  /// Includes the advice unless `with_advice` is false.
  std::vector<std::string> warnings(bool with_advice = true) const;
  std::vector<std::string> advice() const { return format(advice_); }

 private:
  struct Remark {
    std::string one;
    std::string example;
    std::int64_t first_line = 0;
    std::int64_t count = 0;
  };
  using ByPlural = std::map<std::string, Remark, std::less<>>;
  using ByFile = std::map<std::string, ByPlural>;

  static void record(ByPlural& remarks, std::string_view one, std::string_view many,
                     std::int64_t line, std::string_view example);
  static std::vector<std::string> format(const ByFile& files);

  std::string file_;
  ByFile notes_;
  ByFile warnings_;
  ByFile advice_;
  Layout detected_;
};

}  // namespace cohort::sensors
