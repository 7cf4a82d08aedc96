/// Aggregates of a signal over equal stretches of time, one pass over its samples.
#pragma once

#include <cstddef>
#include <vector>

#include "sensors/aggregate/function.h"

namespace cohort::aggregate {

struct Question {
  std::vector<Function> functions;  ///< at least one
  WallTime from;
  WallTime to;               ///< > from
  std::int64_t step_ns = 0;  ///< > 0; the last stretch may be shorter
  Options options;
  /// Time before which samples may have been deleted. Earlier samples are counted, but the signal
  /// between them is unknown, and their buckets are partial and at best uncertain.
  WallTime complete_from = {};
};

/// How many stretches an answer has.
std::size_t stretches_of(const Question& question);

class Aggregator {
 public:
  explicit Aggregator(Question question);
  Aggregator(const Aggregator&) = delete;
  Aggregator& operator=(const Aggregator&) = delete;

  /// Requires: in order of time. To know the signal at the edges it needs the last usable sample
  /// before `from` and all since, and the first usable one at or behind `to`, if there are such.
  void add(const Sample& sample);
  /// Good samples without a look at each. False: they do not lie within one stretch, or a function
  /// needs them; then add them one by one.
  bool add(const Run& run);
  /// There are no samples from here to the next one: no line is drawn across.
  void interrupt(WallTime time);
  /// Later samples cannot change the answer.
  bool is_done() const { return is_done_; }

  /// One row a stretch, in it one value a function. Ends the object's use.
  std::vector<std::vector<Value>> finish();

 private:
  void take(const Piece& piece, Course Stretch::* course);
  void count(const Sample& sample);
  void end_with(const Point& sample);
  std::size_t index_of(WallTime time) const;
  bool is_within(WallTime time) const { return time >= question_.from && time < question_.to; }

  Question question_;
  std::vector<Stretch> stretches_;
  std::optional<Connector> simple_;
  std::optional<Connector> interpolated_;
  bool wants_states_ = false;
  bool is_done_ = false;
  std::optional<WallTime> first_;
  std::optional<Sample> last_;
};

}  // namespace cohort::aggregate
