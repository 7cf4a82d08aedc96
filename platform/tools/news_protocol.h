/// The messages between posters and subscribers of news (platform/tools/news.h) and the members of
/// the news service (services/running/news). State table: platform/tools/news.md.
///
/// How each posting arrives once and in order: it gets one number, the same at all members. One
/// member serves a subscription: a member at the subscriber's site, otherwise the oldest. It sends
/// the matching postings in the order of their numbers. If another member takes over, it starts
/// again after the last number that the subscriber acknowledged, and the subscriber drops postings
/// that it has already received.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "platform/wire/history.h"

namespace cohort::tools::news_protocol {

/// Safe ABCAST to the group: {subject, body (message), posted_ns (UTC)}, or, from level 2 on
/// (platform/base/levels.h), {postings: list of these}. No reply. It has to be safe, because a
/// member might otherwise send a subscriber a posting that no other member ever receives.
inline constexpr std::uint8_t kPostEntry = 16;
/// ABCAST to the group: {subscription (the subscriber's own number), pattern, back_issues} ->
/// {number}, the last posting before the enrolment. Postings may arrive before this reply.
/// Optional: `batched` and `after` (NewsOptions).
inline constexpr std::uint8_t kSubscribeEntry = 17;
/// ABCAST to the group: {subscription}. No reply. Not needed if the subscriber fails.
inline constexpr std::uint8_t kUnsubscribeEntry = 18;
/// CBCAST to the group: {subscription, number}: the subscriber has handled all postings up to that
/// number. Due after at most kAcknowledgeEvery postings. No reply. It repeats `batched`, for
/// members that have joined since the enrolment.
inline constexpr std::uint8_t kAcknowledgeEntry = 19;
/// CBCAST to the group: {pattern, last (at most kBackIssues), offset} -> {number, items: list of
/// postings, the newest last, as many as fit one message; `next_offset` if there are more}.
inline constexpr std::uint8_t kReadEntry = 20;

/// CBCAST from the serving member to the subscriber: {group, subscription, number, subject,
/// posted_ns, poster, body, missed}. `missed` is the number of earlier postings that were dropped
/// before they could be sent; absent: none. A batched subscription gets {group, subscription,
/// items: list of the other fields}.
inline constexpr std::uint8_t kItemEntry = 12;

inline constexpr std::size_t kAcknowledgeEvery = 32;
inline constexpr std::size_t kBackIssues = 1000;
inline constexpr std::size_t kSubjectBytes = 128;
inline constexpr std::size_t kBodyBytes = 8 * 1024;
inline constexpr std::size_t kSubscriptions = 1024;

/// "*" matches all subjects, "a.b.*" every subject below a.b, "a.*.c" any single word in the
/// middle, "a.b" only itself.
inline bool matches(std::string_view pattern, std::string_view subject) {
  while (pattern != "*") {
    const std::size_t end = pattern.find('.');
    const std::size_t word = subject.find('.');
    const std::string_view wanted = pattern.substr(0, end);
    if (wanted != "*" && wanted != subject.substr(0, word)) return false;
    if (end == std::string_view::npos || word == std::string_view::npos) return end == word;
    pattern.remove_prefix(end + 1);
    subject.remove_prefix(word + 1);
  }
  return true;
}

/// For histories. The upper half depends only on the subject.
inline std::uint64_t digest_of(std::string_view subject, ByteView body) {
  const Bytes name(subject.begin(), subject.end());
  return (wire::history_digest(name) & 0xffffffff00000000) | (wire::history_digest(body) >> 32);
}

}  // namespace cohort::tools::news_protocol
