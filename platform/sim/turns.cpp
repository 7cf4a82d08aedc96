#include "platform/sim/turns.h"

#include <utility>

namespace cohort::sim {

void Turns::start_clock() {
  scheduler_.run(MonotonicTime{world_.queue().now()});
  scheduler_.on_ready = [this] { plan(world_.queue().now()); };
  port_->on_go_on = [weak = weak_from_this()] {
    if (const auto self = weak.lock()) self->take();
  };
}

void Turns::drive_link() {
  auto inner = std::move(port_->on_record);
  port_->on_record = [weak = weak_from_this(), inner = std::move(inner)](ByteView record) {
    const auto self = weak.lock();
    if (!self) return;
    self->scheduler_.run(MonotonicTime{self->world_.queue().now()});
    inner(record);
    if (self->on_end) self->on_end();
  };
}

void Turns::plan(Duration at) {
  if (world_.options().long_run && !planned_.insert(at).second) return;
  world_.queue().at(at, [weak = weak_from_this(), at] {
    const auto self = weak.lock();
    if (!self) return;
    self->planned_.erase(at);
    self->take();
  });
}

void Turns::take() {
  if (!port_->open() || port_->hung()) return;
  scheduler_.run(MonotonicTime{world_.queue().now()});
  if (on_end) on_end();
  const MonotonicTime next = scheduler_.next_deadline();
  if (next != kNever) plan(next.time_since_epoch());
}

}  // namespace cohort::sim
