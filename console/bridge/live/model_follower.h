/// Decides when a console asks for the plant's model, and which model it shows.
#pragma once

#include <cstdint>
#include <optional>

#include "console/models/state/fab_info.h"
#include "platform/base/time.h"
#include "services/clients/scheduling/api.h"

namespace cohort::console {

class ModelFollower {
 public:
  bool isDue(MonotonicTime now) const { return now >= due_; }
  /// Returns the digest to pass to ask_model(); zero if the plant's model is not shown.
  std::uint64_t digest() const { return digest_; }

  /// Takes the reply to a query sent at `sent`, and returns the model to show if that has changed.
  /// `hasLots` is true if the same poll delivered lots. Lots must not be shown with a model that
  /// the plant has not confirmed, so that model is then replaced by an empty one with the error.
  std::optional<FabInfo> update(const Result<services::scheduling::ModelVersions>& reply,
                                bool hasLots, MonotonicTime sent);

 private:
  MonotonicTime due_ = {};
  std::uint64_t digest_ = 0;
  int failures_ = 0;  ///< Consecutive failures while lots were delivered.
  bool showsError_ = false;
};

}  // namespace cohort::console
