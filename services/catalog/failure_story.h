/// The story of a host's or a member's failure, as the console and `cohort why-left` tell it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cohort::services::catalog {

/// News subject for a site that has left the site view: {site, reason}.
inline constexpr const char* kSiteDeparted = "site.departed";

/// What the caller knows about a failure. Times are UTC, in milliseconds.
struct FailureFacts {
  std::string what;      ///< Such as "Host alpha" or "The emulsion member on beta".
  std::string process;   ///< The failed process ("2.1/9"), or the prefix of a site's ("2.1/").
  std::string evidence;  ///< The reason that the daemons gave; may be empty.
  bool is_process_exit = false;  ///< True if the daemon saw the member's session close.
  std::int64_t failed_ms = 0;
  std::int64_t restored_ms = 0;           ///< Zero while a service still lacks its member.
  std::vector<std::string> missing = {};  ///< The services that still lack their member.
  std::vector<std::string> stopped = {};  ///< The services that had no member left.
  bool has_all_news = true;               ///< False if postings about the failure may be missing.
};

class FailureStory {
 public:
  /// Returns a posting's field as text, or an empty string if the posting lacks it.
  using FieldReader = std::function<std::string(const char*)>;
  using HostNamer = std::function<std::string(int)>;
  using TimeFormatter = std::function<std::string(std::int64_t)>;

  /// Maximum difference between the clocks of the observer and of the posting service.
  static constexpr std::int64_t kClockSkewMs = 2'000;
  /// Time after the return to full strength in which the failure can still hold a lot.
  static constexpr std::int64_t kAftermathMs = 60'000;
  /// Maximum number of jobs, lots or services that a line names. The others are counted.
  static constexpr std::size_t kMaxNamed = 12;

  explicit FailureStory(FailureFacts facts) : facts_(std::move(facts)) {}

  /// Returns true if a posting at this time can still matter.
  bool needs_news_at(std::int64_t at_ms) const;
  /// Reads a posting. Requires: postings are added in order.
  void add(std::int64_t at_ms, std::string_view subject, const FieldReader& field);

  /// Returns the story as labels and texts. A text may have several lines.
  std::vector<std::pair<std::string, std::string>> lines(const HostNamer& host,
                                                         const TimeFormatter& time) const;
  /// Returns a text such as "1 job taken over, no lot harmed", or an empty string if unknown.
  std::string summary() const;
  /// Returns true if a job was taken over or a lot was held.
  bool affects_lots() const { return !jobs_.empty() || !holds_.empty(); }

 private:
  struct Job {
    std::string order;
    std::string lots;
    std::string station;
    int successor = 0;  ///< Site number.
    std::int64_t at_ms = 0;
    bool is_over = false;
    bool is_completed = false;
  };

  bool is_in_aftermath(std::int64_t at_ms) const;
  void add_hold(std::int64_t at_ms, const FieldReader& field);
  std::string failover_text(const HostNamer& host) const;
  std::string cost_text() const;

  FailureFacts facts_;
  std::vector<Job> jobs_;
  std::map<std::string, std::string> holds_;  ///< Reason by lot.
};

}  // namespace cohort::services::catalog
