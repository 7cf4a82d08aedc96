/// The message behind ask_model(), which the service and its client share.
#pragma once

#include <cstdint>

#include "platform/base/bytes.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::scheduling {

struct ModelReply {
  static constexpr const char* kQuestion = "model";
  struct Question {
    std::uint64_t digest = 0;  ///< The digest that the client has; zero if it has none.
    static void fields(auto& io, auto& x) { io("digest", x.digest); }
  };
  std::uint64_t digest = 0;  ///< Digest of `book`; never zero.
  /// An encoded dispatch::Book that has only the model and the earlier route versions. Empty if the
  /// client already has it.
  Bytes book = {};

  static ModelReply of(const dispatch::Book& book);
  static void fields(auto& io, auto& x) { io("digest", x.digest), io("book", x.book); }
};

}  // namespace cohort::services::scheduling
