/// Upcalls that ignore all deliveries.
#pragma once

#include "platform/core/upcalls.h"

namespace cohort::core::test {

struct NoUpcalls final : Upcalls {
  void on_messages(const wire::MessageId&, std::uint64_t, const Stream&,
                   const GroupTable&) override {}
  void on_agreed(const wire::MessageId&, const StreamEntry&, const GroupTable&) override {}
  void on_switch(const wire::Opening&) override {}
  void on_change(const wire::Change&, const ChangeOutcome&, std::uint64_t,
                 const GroupTable&) override {}
  void on_epoch(std::uint64_t, const GroupTable&) override {}
  void on_table(std::uint64_t, const GroupTable&) override {}
};

}  // namespace cohort::core::test
