#include "services/programs/cli/sites/departure_story.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/client/adapters/host.h"
#include "services/catalog/failure_story.h"
#include "services/clients/news/api.h"
#include "services/clients/recorder/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

using services::catalog::FailureFacts;
using services::catalog::FailureStory;
using services::recorder::Entry;

constexpr std::int64_t kStoryNsPerMs = 1'000'000;
/// The story covers this many entries of the record, counted from its end.
constexpr std::int64_t kMaxStoryEntries = 50'000;

/// Sets the services that stopped or still lack a member, and when the last member returned.
void add_recovery(const config::PlantFile& plant, SiteId site, const std::vector<Entry>& entries,
                  FailureFacts& facts) {
  for (const config::Service& service : plant.services) {
    if (std::ranges::count(service.sites, site) == 0) continue;
    facts.missing.push_back(service.name);
    if (service.sites.size() == 1) facts.stopped.push_back(service.name);
  }
  const auto is_replacement = [&](const wire::Message& place) {
    return place.integer("site") == site.value &&
           !text_of(place.process("process")).starts_with(facts.process);
  };
  for (const Entry& entry : entries) {
    if (entry.subject == services::recorder::kHole) facts.has_all_news = false;
    if (entry.subject != services::news::kServiceView) continue;
    if (std::ranges::none_of(entry.body.list("joined"), is_replacement)) continue;
    std::erase(facts.missing, entry.body.text("service"));
    if (!facts.missing.empty()) continue;
    facts.restored_ms = entry.at.ns / kStoryNsPerMs;
    return;
  }
}

void print_story(const Context& context, FailureFacts facts, const std::vector<Entry>& entries) {
  FailureStory story(std::move(facts));
  for (const Entry& entry : entries) {
    const std::int64_t at_ms = entry.at.ns / kStoryNsPerMs;
    if (!story.needs_news_at(at_ms)) break;
    story.add(at_ms, entry.subject, [&entry](const char* name) {
      return entry.body.has(name) ? field_text(entry.body, name) : std::string();
    });
  }
  const auto host = [&context](int site) {
    return site_text(SiteId{static_cast<std::uint16_t>(site)}, context.plant());
  };
  const auto time = [](std::int64_t ms) { return moment_text(WallTime{ms * kStoryNsPerMs}); };
  constexpr std::size_t kLabelWidth = 15;
  for (const auto& [label, text] : story.lines(host, time)) {
    context.printer->paragraph(fmt::format("{:<{}}{}", label, kLabelWidth, text),
                               std::string(kLabelWidth, ' '));
  }
  context.line("");
}

}  // namespace

task::Task<void> print_departure_story(Context context, SiteId site, wire::Message departure) {
  namespace recorder = services::recorder;
  if (!context.process().serving() || context.plant().service(recorder::kGroup) == nullptr)
    co_return;
  recorder::ListingQuery query;
  query.subject = recorder::kSiteView;
  const auto views = co_await recorder::read_entries(context.process(), query, kMaxStoryEntries);
  FailureFacts facts{"Host " + site_text(site, context.plant()),
                     fmt::format("{}.{}/", site.value, departure.integer("incarnation")),
                     departure.text("reason")};
  for (const Entry& entry : views.value_or(std::vector<Entry>())) {
    if (entry.body.integer("view") == departure.integer("view"))
      facts.failed_ms = entry.at.ns / kStoryNsPerMs;
  }
  if (facts.failed_ms == 0) {
    co_return context.printer->problem(
        "failovers are not shown: " +
        (views ? "the record lacks this departure" : harmless(views.error().text)));
  }
  query.subject = "*";
  query.from.ns = (facts.failed_ms - FailureStory::kClockSkewMs) * kStoryNsPerMs;
  const auto entries = co_await recorder::read_entries(context.process(), query, kMaxStoryEntries);
  if (!entries || std::ssize(*entries) >= kMaxStoryEntries) {
    co_return context.printer->problem(
        "failovers are not shown; list them with: cohort record list --subject service.takeover");
  }
  add_recovery(context.plant(), site, *entries, facts);
  print_story(context, std::move(facts), *entries);
}

}  // namespace cohort::cli
