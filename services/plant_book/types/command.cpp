#include "services/plant_book/types/command.h"

#include "platform/base/assert.h"

namespace cohort::services::dispatch {

Command::Command(std::size_t kind) {
  COHORT_ASSERT(kind < kCommandKinds, "unknown kind of command");
  [&]<std::size_t... kKinds>(std::index_sequence<kKinds...>) {
    ((kind == kKinds ? static_cast<void>(emplace<kKinds>()) : void()), ...);
  }(std::make_index_sequence<kCommandKinds>());
}

Command::Command() = default;
Command::Command(const Command& other) = default;
Command::Command(Command&& other) noexcept = default;
Command& Command::operator=(const Command& other) = default;
Command& Command::operator=(Command&& other) noexcept = default;
Command::~Command() = default;

}  // namespace cohort::services::dispatch
