#include "sensors/aggregate/aggregator.h"

#include <algorithm>

#include "platform/base/assert.h"

namespace cohort::aggregate {

std::size_t stretches_of(const Question& question) {
  const std::int64_t span_ns = question.to.ns - question.from.ns;
  return static_cast<std::size_t>((span_ns - 1) / question.step_ns + 1);
}

Aggregator::Aggregator(Question question) : question_(std::move(question)) {
  COHORT_ASSERT(question_.from < question_.to && question_.step_ns > 0,
                "the time range and the step must be positive");
  stretches_.resize(stretches_of(question_));
  WallTime from = question_.from;
  for (Stretch& stretch : stretches_) {
    const std::int64_t left_ns = question_.to.ns - from.ns;
    stretch.is_cut = left_ns < question_.step_ns;
    stretch.from = from;
    stretch.to = from = {from.ns + std::min(left_ns, question_.step_ns)};
  }
  for (const Function function : question_.functions) {
    const auto bounds = bounds_of(function);
    if (bounds == Bounds::kSimple && !simple_) {
      simple_.emplace(Bounds::kSimple, question_.options,
                      [this](const Piece& piece) { take(piece, &Stretch::simple); });
    }
    if (bounds == Bounds::kInterpolated && !interpolated_) {
      interpolated_.emplace(Bounds::kInterpolated, question_.options,
                            [this](const Piece& piece) { take(piece, &Stretch::interpolated); });
    }
    wants_states_ = wants_states_ || function == Function::kDurationInStateZero ||
                    function == Function::kDurationInStateNonZero;
  }
}

std::size_t Aggregator::index_of(WallTime time) const {
  return static_cast<std::size_t>((time.ns - question_.from.ns) / question_.step_ns);
}

void Aggregator::take(const Piece& piece, Course Stretch::* course) {
  if (piece.to <= question_.from || piece.from >= question_.to) return;
  std::size_t index = index_of(std::max(piece.from, question_.from));
  for (; index < stretches_.size() && stretches_[index].from < piece.to; ++index) {
    (stretches_[index].*course).add(piece, stretches_[index].from, stretches_[index].to);
  }
}

void Aggregator::count(const Sample& sample) {
  Samples& samples = stretches_[index_of(sample.time)].samples;
  ++samples.counts[static_cast<std::size_t>(sample.quality)];
  if (!samples.first) samples.first = sample;
  samples.last = sample;
  if (sample.quality != Quality::kGood) return;
  const Point point{sample.time, sample.value};
  samples.good.add(point);
  if (!samples.first_good) samples.first_good = point;
  samples.last_good = point;
}

void Aggregator::add(const Sample& sample) {
  if (is_within(sample.time)) count(sample);
  if (sample.time < question_.complete_from) return;
  if (!first_) first_ = sample.time;
  last_ = sample;
  if (simple_) simple_->add(sample);
  if (interpolated_) interpolated_->add(sample);
  const bool is_usable = quality_of(sample, question_.options) != Quality::kBad;
  if (sample.time >= question_.to && is_usable) is_done_ = true;
  if (is_usable) end_with({sample.time, sample.value});
}

/// On a line, a sample at a stretch's very end belongs to that stretch too.
void Aggregator::end_with(const Point& sample) {
  const WallTime just_before{sample.time.ns - 1};
  if (!simple_ || question_.options.stepped || !is_within(just_before)) return;
  Stretch& stretch = stretches_[index_of(just_before)];
  if (stretch.to == sample.time) stretch.simple.end_with(sample);
}

bool Aggregator::add(const Run& run) {
  const WallTime first = run.first.time;
  const WallTime last = run.last.time;
  if (!is_within(first) || !is_within(last) || index_of(first) != index_of(last)) return false;
  if (wants_states_ && !has_one_state(run)) return false;
  if (first < question_.complete_from && last >= question_.complete_from) return false;
  Stretch& stretch = stretches_[index_of(first)];
  const Sample begin{first, run.first.value, Quality::kGood};
  const Sample end{last, run.last.value, Quality::kGood};
  Samples& samples = stretch.samples;
  samples.counts[0] += run.values.count;
  samples.good.add(run.values);
  if (!samples.first) samples.first = begin;
  if (!samples.first_good) samples.first_good = run.first;
  samples.last = end;
  samples.last_good = run.last;
  if (last < question_.complete_from) return true;
  const bool stepped = question_.options.stepped;
  if (simple_) {
    simple_->add(begin);
    stretch.simple.add(run, stepped, stretch.from);
    simple_->go_on_from(end);
  }
  if (interpolated_) {
    interpolated_->add(begin);
    stretch.interpolated.add(run, stepped, stretch.from);
    interpolated_->go_on_from(end);
  }
  end_with(run.first);
  if (!first_) first_ = first;
  last_ = end;
  return true;
}

void Aggregator::interrupt(WallTime time) {
  if (!first_ && question_.complete_from.ns > 0) return;  // No line leads here.
  const Sample nothing{time, 0, Quality::kBad};
  if (simple_) simple_->add(nothing);
  if (interpolated_) interpolated_->add(nothing);
}

std::vector<std::vector<Value>> Aggregator::finish() {
  if (simple_) simple_->finish(question_.to);
  if (interpolated_) interpolated_->finish(question_.to);
  std::vector<std::vector<Value>> rows;
  rows.reserve(stretches_.size());
  for (Stretch& stretch : stretches_) {
    const WallTime first = std::min(first_.value_or(stretch.to), stretch.to);
    // Expired time is unknown rather than bad.
    const WallTime known_from = std::max(stretch.from, question_.complete_from);
    stretch.missing_ns = std::max<std::int64_t>(0, first.ns - known_from.ns);
    stretch.is_ended = !last_ || last_->time.ns + kInstantNs < stretch.to.ns;
    std::vector<Value>& row = rows.emplace_back();
    for (const Function function : question_.functions) {
      Value& value = row.emplace_back(evaluate(function, stretch, question_.options));
      if (stretch.from >= question_.complete_from || !value.value) continue;
      value.is_partial = true;
      value.quality = std::max(value.quality, Quality::kUncertain);
      if (function == Function::kCount && !stretch.samples.first) {
        value = {.time = stretch.from, .value = {}};
      }
    }
  }
  return rows;
}

}  // namespace cohort::aggregate
