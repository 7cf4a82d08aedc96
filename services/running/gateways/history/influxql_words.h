/// The words of an InfluxQL text. Private to this folder.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "platform/base/result.h"

namespace cohort::services::gateways::influxql {

struct Word {
  enum class Kind : std::uint8_t {
    kEnd,
    kName,    ///< bare, or in double quotes
    kString,  ///< in single quotes
    kNumber,  ///< with its units, if it has some: "1.5", "10s", "1h30m"
    kPattern,
    kSign,  ///< "<=", "(", "::"
  };
  Kind kind = Kind::kEnd;
  std::string text;
  bool is_quoted = false;  ///< no keyword, whatever it says
  std::size_t at = 0;      ///< its beginning, from 0
};

class Words {
 public:
  explicit Words(std::string_view text) : text_(text) {}

  /// Errors: kInvalidArgument: no word begins there, or one has no end.
  Result<Word> next();

 private:
  Result<Word> quoted(char quote, Word::Kind kind);
  std::string number();
  /// Blanks and comments.
  void pass_over();

  std::string_view text_;
  std::size_t at_ = 0;
  std::string before_;  ///< the last sign: a pattern follows on "=~" and "!~" alone
};

}  // namespace cohort::services::gateways::influxql
