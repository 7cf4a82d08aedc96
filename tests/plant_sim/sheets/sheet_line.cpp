#include "tests/plant_sim/sheets/sheet_line.h"

#include <fmt/ranges.h>

#include <ranges>

#include "services/planning/plant_sheets/converter.h"
#include "services/plant_book/consequence.h"

namespace cohort::plant_sim::sheets {
namespace {

constexpr std::size_t kMaxWip = 6;
constexpr int kMaxFinalRounds = 3'000;
constexpr const char* kReason = "simulated";

/// Reads what a preview says about one lot. All lot IDs have the same length.
Announcement read_preview(const std::string& preview, const std::string& lot, bool has_edition) {
  Announcement announced;
  for (const auto part : std::views::split(preview, std::string_view("; "))) {
    const std::string_view line(part);
    if (!line.contains(lot) || !(line.contains("will keep") || line.contains("will stay")))
      continue;
    announced.is_named = true;
    announced.keeps_masks = line.contains("masks");
    announced.keeps_content =
        !has_edition || (line.contains("will keep") && !announced.keeps_masks);
  }
  return announced;
}

}  // namespace

SheetLine::SheetLine(const Scenario& scenario, const RunOptions& options)
    : scenario_(scenario),
      options_(options),
      has_edition_(scenario.has("edition")),
      random_(scenario.seed, "line"),
      flows_({scenario.seed, "flows"}) {}

RunResult SheetLine::run() {
  const auto model = convert();
  if (!model) return result_;
  plant_.emplace(*model, dispatch::Policy::kFifo);
  send(dispatch::UseLevel{options_.level});
  for (const Event& event : scenario_.events) {
    if (result_.passed()) handle(event);
  }
  for (int round = 0; round < kMaxFinalRounds && !lots_.empty() && result_.passed(); ++round)
    handle({{}, "sheet-work", static_cast<std::uint64_t>(round)});
  if (!lots_.empty()) expect(false, "liveness", lots_.begin()->first + " does not finish");
  check_storage();
  result_.digest = plant_->digest();
  return result_;
}

std::vector<std::string> SheetLine::required_counts() {
  std::vector<std::string> names = {
      "sheet batches",      "sheet forgotten track-outs", "sheet late entries",
      "sheet lots moved",   "sheet queue times exceeded", "sheet refusals for qualification",
      "sheet tool reports", "sheet values out of limits", "sheet wrong boxes"};
  for (const char* kind : {"insert", "renumber", "swap", "copy", "limit", "wait", "instructions",
                           "mask", "tool", "rename"})
    names.push_back(fmt::format("sheet edit {}", kind));
  return names;
}

void SheetLine::handle(const Event& event) {
  random_ = Random(event.choice, event.name);
  wait_until(now_ms_ + (random_.between(1, 15) * stations::kPlantMinute));
  if (event.name == "sheet-start" && lots_.size() < kMaxWip) start_lot();
  if (event.name == "sheet-edit") edit_sheets();
  if (event.name == "sheet-update") update_routes();
  if (event.name == "sheet-qualify") toggle_qualification();
  if (event.name == "sheet-night") wait_until(now_ms_ + (12 * stations::kPlantHour));
  if (event.name == "sheet-work" && !lots_.empty()) work(random_.pick(lots_).second);
  if (event.name == "sheet-paper" && !lots_.empty()) work_on_paper(random_.pick(lots_).second);
  std::erase_if(lots_, [this](const auto& entry) {
    const ExpectedLot& lot = entry.second;
    const bool is_finished = record_of(lot).state == dispatch::LotState::kFinished;
    expect(!is_finished || lot.ahead.empty(), "operation", lot.id + " has finished too early");
    return is_finished;
  });
}

std::optional<stations::PlantModel> SheetLine::convert() {
  const services::sheets::SheetFiles files = flows_.to_sheets();
  trace(files.at("routes.csv"));
  services::sheets::ConversionLog log;
  auto converted =
      services::sheets::convert_sheets(files, {}, {"line.toml", "line", plant_file_}, log);
  expect(converted.has_value(), "sheet", fmt::format("{}", fmt::join(log.errors(), "; ")));
  if (!converted) return std::nullopt;
  plant_file_ = std::move(converted->text);
  stations::PlantModel& model = converted->model;
  if (!has_edition_ || options_.level < kNewestLevel) model.edition = kNoEdition;
  for (stations::Station& tool : model.stations)
    tool.is_manual = !tool.name.starts_with(kConnectedGroup);
  return std::move(model);
}

dispatch::Applied SheetLine::send(const dispatch::Command& command, bool is_engineer) {
  const auto logged = dispatch::decode_command(dispatch::encode_command(command));
  expect(logged.has_value(), "storage", "a command cannot be read back");
  if (!logged) return {};
  const dispatch::Applied applied =
      plant_->apply(*logged, now_ms_, {is_engineer ? "engineer" : "operator", {}, is_engineer});
  if (applied.refused) trace("  refused: " + applied.refused->text);
  if (!applied.notice.empty()) trace("  " + applied.notice);
  return applied;
}

void SheetLine::wait_until(stations::PlantTime time_ms) {
  now_ms_ = std::max(now_ms_, time_ms);
  send(dispatch::Tick{});
}

void SheetLine::start_lot() {
  ExpectedLot lot{fmt::format("L{}", 100 + ++started_lots_), random_.index(flows_.all().size())};
  // The box has been sorted, so the number in a scribe is not the wafer's slot.
  for (const int number : {3, 1, 2}) lot.scribes.push_back(fmt::format("{}-0{}", lot.id, number));
  lot.start(flows_.all()[lot.flow]);
  dispatch::ReleaseLots start{Flows::product_name(lot.flow), 1, lot.id};
  start.options.wafers = static_cast<std::uint32_t>(lot.scribes.size());
  std::vector<std::string> ids;
  ids.reserve(lot.scribes.size());
  for (const std::string& scribe : lot.scribes)
    ids.push_back(fmt::format("{}={}", ids.size() + 1, scribe));
  start.wafer_ids = services::catalog::join_list(ids);
  trace(fmt::format("start {} as {}", lot.id, start.product));
  const bool is_started = !send(start).refused;
  expect(is_started, "liveness", lot.id + " cannot be started");
  if (is_started) lots_.emplace(lot.id, lot);
}

void SheetLine::edit_sheets() {
  const Flows before = flows_;
  const std::string edit = flows_.edit(random_);
  if (flows_.to_sheets() == before.to_sheets()) {
    flows_ = before;
    return;
  }
  trace(edit);
  const auto model = convert();
  if (!model) return;
  const dispatch::ChangeModel change{*model, /*lifts_restrictions=*/true};
  const Result<std::string> preview = dispatch::consequence_of(*plant_, change, now_ms_);
  expect(preview && !send(change).refused, "sheet",
         "the edit is refused: " + (preview ? *preview : preview.error().text));
  if (!preview) return;
  trace("  " + *preview);
  ++result_.counts["sheet edit " + edit.substr(0, edit.find(' '))];
  for (std::size_t index = 0; index < flows_.all().size(); ++index) {
    for (const Operation& row : flows_.all()[index]) {
      const bool is_new = std::ranges::count(before.all()[index], row.id, &Operation::id) == 0;
      if (is_new && bans_.contains(row.original)) bans_.insert(row.id);
      if (!is_new && before.find(row.id).group != row.group) bans_.erase(row.id);
    }
  }
  for (auto& [id, lot] : lots_) {
    const Flow& flow = flows_.all()[lot.flow];
    const Flow& old_flow = before.all()[lot.flow];
    const Announcement announced = read_preview(*preview, id, has_edition_);
    const bool is_resequenced =
        !std::ranges::equal(flow, old_flow, {}, &Operation::id, &Operation::id);
    expect(!is_resequenced || announced.is_named || lot.is_in_sequence(flow), "preview",
           fmt::format("{} keeps its sequence, but is not named after the {}", id, edit));
    if (flow != old_flow) lot.follow_edit(flows_, announced, has_edition_);
  }
  check_storage();
}

void SheetLine::update_routes() {
  if (options_.level < kNewestLevel) return;
  const dispatch::UpdateRoutes update{kReason, random_.chance(0.3), random_.chance(0.5)};
  const dispatch::Book before = book();
  trace("update routes");
  send(update);
  for (auto& [id, lot] : lots_) {
    if (before.lot(id)->route == 0 || record_of(lot).route != 0) continue;
    ++result_.counts["sheet lots moved"];
    for (const std::vector<Operation>& versions : lot.ahead) {
      const std::string& mask = flows_.find(versions.front().id).mask;
      expect(!lot.is_patterned || update.takes_new_masks ||
                 std::ranges::count(versions, mask, &Operation::mask) > 0,
             "operation", fmt::format("{} is patterned, but gets the new mask {}", id, mask));
    }
    expect(lot.move_to(flows_.all()[lot.flow]), "operation", id + " skips an operation");
  }
  check_storage();
}

void SheetLine::toggle_qualification() {
  const std::size_t index = random_.index(flows_.all().size());
  const Flow& flow = flows_.all()[index];
  const std::size_t place = random_.index(flow.size());
  const Operation& row = flow[place];
  // The engineer takes the name of the recipe from the screen.
  const stations::PlantModel& model = book().model;
  const stations::Route& route = model.route_of(*model.product(Flows::product_name(index)));
  const std::string recipe = model.recipe_at(route, static_cast<std::uint16_t>(place + 1)).name;
  const bool qualifies = bans_.contains(row.id);
  trace(fmt::format("{} {}-1 for {}", qualifies ? "qualify" : "disqualify", row.group, recipe));
  if (send(dispatch::QualifyTool{row.group + "-1", recipe, qualifies, kReason}).refused) return;
  for (const Flow& each : flows_.all()) {
    for (const Operation& other : each) {
      const bool has_same_recipe = other.group == row.group && other.recipe == row.recipe &&
                                   (!row.recipe.empty() || other.label == row.label);
      if (has_same_recipe && qualifies) bans_.erase(other.id);
      if (has_same_recipe && !qualifies && (!row.recipe.empty() || other.id == row.id))
        bans_.insert(other.id);
    }
  }
}

void SheetLine::release_holds(ExpectedLot& lot) {
  lot.has_queue_waiver = lot.has_queue_waiver || has_hold(lot, dispatch::HoldKind::kQueueTime);
  for (const dispatch::Hold& hold : std::vector(record_of(lot).holds)) {
    trace(fmt::format("release {}: {}", lot.id, hold.reason));
    send(dispatch::ReleaseHold{lot.id, hold.number, kReason});
  }
}

void SheetLine::check_storage() {
  const auto decoded = dispatch::PlantBook::decode(plant_->encode());
  expect(decoded && decoded->book() == book(), "storage",
         decoded ? "the book changes when it is stored" : decoded.error().text);
}

bool SheetLine::has_hold(const ExpectedLot& lot, dispatch::HoldKind kind) const {
  return std::ranges::any_of(record_of(lot).holds, [kind](const dispatch::Hold& hold) {
    return dispatch::hold_cause(hold).kind == kind;
  });
}

void SheetLine::expect(bool holds, const char* checker, const std::string& violation) {
  if (holds || !result_.passed()) return;
  result_.checker = checker;
  result_.violation = violation;
}

void SheetLine::trace(const std::string& line) const {
  if (options_.trace)
    options_.trace(fmt::format("{:>6} min  {}", now_ms_ / stations::kPlantMinute, line));
}

}  // namespace cohort::plant_sim::sheets
