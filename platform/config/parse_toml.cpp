#include "platform/config/reader.h"

namespace cohort::config {

toml::parse_result parse_toml(std::string_view text, std::string_view file) {
  return toml::parse(text, file);
}

}  // namespace cohort::config
