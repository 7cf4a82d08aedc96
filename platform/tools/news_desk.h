/// News (paper section 3.9), for members of the service. The desk numbers postings, keeps back
/// issues, and sends each subscriber the postings of its subjects once and in order, even if
/// members fail (guarantee W1). Posters and subscribers use news.h. State tables:
/// platform/tools/news.md.
#pragma once

#include <functional>
#include <memory>
#include <string_view>

#include "platform/client/process.h"
#include "platform/tools/news_board.h"

namespace cohort::tools {

class NewsDesk {
 public:
  /// Requires: created before process.connect(); every member of the group has a desk, and joiners
  /// receive the desk's state. Uses the entries of news_protocol.h. `log` receives refusals as
  /// texts; it may be empty.
  explicit NewsDesk(client::Process& process, std::function<void(std::string_view)> log = {});

  void attach(GroupId group);
  const NewsBoard& board() const;

  Bytes encode_state() const;
  Result<void> decode_state(ByteView state);

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::tools
