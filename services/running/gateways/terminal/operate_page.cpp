// The Operate page: runs the shared rules for one input, and draws their screen.
#include <algorithm>

#include "platform/wire/history.h"
#include "services/catalog/causes.h"
#include "services/clients/authorization/password.h"
#include "services/clients/commands/book_command.h"
#include "services/clients/operate/session.h"
#include "services/clients/result_file/result_file.h"
#include "services/running/gateways/terminal/page.h"

namespace cohort::services::terminal {

namespace {

using operate::Control;
using Outcome = operate::CommandReply::Outcome;

constexpr std::string_view kOperatePurpose = "operate";
constexpr std::int64_t kMaxQueueRows = 20;
constexpr std::int64_t kMaxToolRows = 200;

/// The ID follows from the page that the user saw, so a repeated request has the same one.
std::int64_t request_id_for(const std::string& page_state, const operate::Command& command) {
  catalog::Arguments arguments = command.arguments;
  arguments.erase("at");  // It depends on the clock.
  const std::string text =
      page_state + command.name + wire::to_message(operate::Command{{}, arguments}).to_json();
  const Bytes digest = operators::sha256(Bytes(text.begin(), text.end()));
  return static_cast<std::int64_t>(wire::history_digest(digest) >> 1U | 1U);
}

/// `age_ms` is the time since the input.
operate::Environment environment_of(const Visit& visit, std::int64_t age_ms) {
  const Plant& plant = visit.plant;
  operate::Environment environment;
  environment.clock.now_ms = plant.now_ms() - age_ms;
  if (const auto origin = plant.calendar().to_utc(0))
    environment.clock.origin_ms = origin->ns / 1'000'000;
  environment.clock.format = [&plant](std::int64_t plant_ms) { return plant.short_time(plant_ms); };
  environment.clock.parse = [&plant](const std::string& text) -> std::optional<std::int64_t> {
    const WallTime now = plant.options().wall_now();
    Result<WallTime> time = commands::parse_event_time(text, plant.calendar(), now);
    // A time of day means its last occurrence.
    const WallTime yesterday{now.ns - Duration(std::chrono::days(1)).count()};
    if (time && time->ns > now.ns)
      time = commands::parse_event_time(text, plant.calendar(), yesterday);
    return time ? std::optional(time->ns / 1'000'000) : std::nullopt;
  };
  environment.refusal = [&visit](const catalog::Command& command) {
    return visit.user.refusal(command);
  };
  environment.request_id = [&visit](const operate::Command& command) {
    return request_id_for(visit.form("state"), command);
  };
  return environment;
}

Result<std::vector<operate::WaferValues>> read_uploaded_values(const std::string& name,
                                                               const Bytes& content,
                                                               const std::string& layout_text,
                                                               const scheduling::LotDetail& lot) {
  Result<sensors::Layout> layout;
  if (!layout_text.empty())
    layout =
        sensors::parse_layout_file(layout_text, "the layout", results::result_layout_options());
  if (!layout) return std::unexpected(layout.error());
  const auto file = table::TableFile::from_bytes({content.begin(), content.end()}, name);
  const auto read =
      file ? results::read_result_file(*file, *layout, lot) : std::unexpected(file.error());
  if (!read) return std::unexpected(read.error());
  std::vector<operate::WaferValues> values;
  values.reserve(read->entries.size());
  for (const auto& entry : read->entries)
    values.push_back({entry.quantity, entry.slot, entry.values});
  return values;
}

task::Task<void> load_result_file(const Visit& visit, operate::Session& session) {
  if (session.state().lots.empty()) co_return;
  const scheduling::LotStep step = session.state().lots.front();
  scheduling::LotDetail lot;
  lot.lot = step.lot;
  lot.box = step.box;
  lot.next_step = step.next_step;
  for (const auto& [slot, wafer] : step.wafer_slots) lot.wafer_slots.push_back({slot, wafer});
  const std::string name = visit.form("name");
  const Bytes content = operators::from_hex(visit.form("content")).value_or(Bytes());
  const auto values = std::make_shared<Result<std::vector<operate::WaferValues>>>();
  std::function<void()> read = [values, name, content, lot, layout = visit.form("layout")] {
    *values = read_uploaded_values(name, content, layout, lot);
  };
  if (auto done = co_await visit.plant.run_in_background(std::move(read)); !done)
    *values = std::unexpected(done.error());
  session.load_results(
      *values, fmt::format("{} (SHA-256 {})", name, operators::to_hex(operators::sha256(content))));
}

void apply_input(const Visit& visit, operate::Session& session) {
  const std::string action = visit.form("do");
  const std::string name = visit.form("name");
  session.edit(visit.typed_fields());
  if (action == "scan") session.scan(name);
  if (action == "tap") session.tap(name);
  if (action == "enter") session.enter(name, visit.form("keys"), visit.form("before"));
  if (action == "tool") session.select_station(name);
  if (action == "lot") session.tap_lot(name);
  if (action == "back") session.go_back();
}

task::Task<operate::CommandReply> send_command(const Visit& visit, operate::Command command) {
  operate::CommandReply reply{Outcome::kUnknown};
  if (visit.is_repeat()) co_return reply;
  commands::Request request = visit.command_request(command.description(), command.arguments);
  request.id = command.request_id;
  Plant& plant = visit.plant;
  const auto result = co_await plant.in_time(commands::send(plant.process(), std::move(request)),
                                             Plant::kCommandTimeout);
  plant.board.read_at = MonotonicTime::min();
  if (result) {
    reply = {Outcome::kDone, result->text("notice")};
  } else if (result.error().cause == catalog::cause::kApprovalRequired) {
    reply = {Outcome::kAwaitsApproval, operate::as_sentence(result.error().text)};
  } else if (result.error().code == Errc::kRefused ||
             result.error().code == Errc::kInvalidArgument) {
    reply = {Outcome::kRefused, result.error().text};
  }
  co_return reply;
}

/// Answers the session's requests until it has none. Errors: those of an outage.
task::Task<Result<void>> serve_session(const Visit& visit, operate::Session& session) {
  Plant& plant = visit.plant;
  if (const auto command = session.take_command_request())
    session.take_reply(co_await send_command(visit, *command));
  if (const auto& pending = session.state().pending) {
    const operate::CommandReply done;
    if (co_await plant.has_executed(pending->command.request_id)) session.take_reply(done);
  }
  for (bool is_view_stale = true;;) {
    if (const std::optional<std::string> text = session.take_scan_request()) {
      const scheduling::ScanMatch::Question question{*text};
      const auto match = co_await plant.ask<scheduling::ScanMatch>(question);
      if (!match && match.error().code != Errc::kRefused) co_return std::unexpected(match.error());
      session.take_scan(match);
      continue;
    }
    const bool is_requested = session.take_view_request();
    auto query = session.view_query();
    if (!query || !(std::exchange(is_view_stale, false) || is_requested)) co_return Result<void>();
    query->limit = kMaxQueueRows;
    auto view = co_await plant.ask<scheduling::OperateView>(*query);
    if (!view && view.error().code != Errc::kRefused) co_return std::unexpected(view.error());
    session.take_view(std::move(view));
  }
}

/// Lists the tools that need a track-in, starting with those that have lots.
task::Task<Result<void>> list_tools(Plant& plant, const operate::SelectedLots& lots,
                                    operate::Screen& screen) {
  const auto model = co_await plant.model();
  if (!model) co_return std::unexpected(model.error());
  const scheduling::Stations::Question question;
  const auto tools = co_await plant.ask<scheduling::Stations>(question);
  if (!tools) co_return std::unexpected(tools.error());
  std::vector<operate::Row> idle;
  for (const scheduling::StationRow& tool : tools->stations) {
    const bool is_allowed = lots.empty() || lots.front().next_step.stations.empty() ||
                            std::ranges::count(lots.front().next_step.stations, tool.station) > 0;
    if (!is_allowed || !(tool.is_manual || (*model)->model.has_manual_transport)) continue;
    std::vector<std::string> work = tool.lots.value_or(std::vector<std::string>());
    if (const std::int64_t waiting = tool.waiting.value_or(0); waiting > 0)
      work.push_back(fmt::format("{} queued", waiting));
    (work.empty() ? idle : screen.rows)
        .push_back({.name = tool.station,
                    .is_station = true,
                    .status = tool.state,
                    .detail = work.empty() ? tool.area : operate::joined(work)});
  }
  screen.rows.insert(screen.rows.end(), idle.begin(), idle.end());
  if (screen.rows.empty())
    screen.list_note = "No tool needs a track-in: jobs are dispatched automatically.";
  if (std::ssize(screen.rows) > kMaxToolRows) {
    screen.rows.resize(kMaxToolRows);
    screen.list_note = "To select another tool, scan or type its name.";
  }
  co_return Result<void>();
}

Html draw_control(const Control& control, const std::string& subject) {
  using Kind = Control::Kind;
  const std::string id = element_id(subject + control.name);
  const std::string place =
      fmt::format("span-{}{}", control.span, control.starts_line ? " line" : "");
  if (control.is_button()) {
    std::string_view style = control.kind == Kind::kPrimaryButton ? "primary" : "";
    if (control.kind == Kind::kFailureButton) style = "failure";
    return markup(
        R"(<button type="button" id="{}" class="{} {}" data-do="tap" data-name="{}" aria-label="{}" title="{}"{}{}{}{}>{}</button>)",
        id, place, style, control.name, control.name, control.hint,
        markup_if(control.is_chosen.has_value(), R"( aria-pressed="{}")",
                  control.is_chosen == true ? "true" : "false"),
        markup_if(!control.key.empty(), R"( aria-keyshortcuts="{}")", control.key),
        markup_if(control.sends_command, " data-command"),
        markup_if(!control.is_enabled, " disabled"), control.text);
  }
  if (control.kind == Kind::kHeading)
    return markup(R"(<h2 class="{}">{}</h2>)", place, control.text);
  if (!control.is_field()) return markup(R"(<p class="{}">{}</p>)", place, control.text);
  constexpr std::array<std::string_view, 6> kStatusClasses = {"",    "invalid", "",
                                                              "low", "high",    "high"};
  const std::string_view status = kStatusClasses.at(static_cast<std::size_t>(control.status));
  return markup(
      R"(<span id="{}-cell" class="cell {} {}"><input id="{}" name="f:{}" aria-label="{}" value="{}" placeholder="{}" )"
      R"(autocomplete="off" enterkeyhint="next"{}{}{}></span>)",
      id, place, status, id, control.name, control.name, control.text, control.hint,
      markup_if(control.kind == Kind::kNumberField, R"( inputmode="decimal")"),
      markup_if(control.kind != Kind::kTextField,
                R"( data-replace autocapitalize="off" spellcheck="false")"),
      markup_if(!status.empty(), R"( aria-invalid="true")"));
}

Html draw_grid(const operate::Grid& grid, const std::string& subject, std::size_t index) {
  Html controls;
  for (const Control& control : grid.controls) controls += draw_control(control, subject);
  return markup(R"(<div id="{}" class="grid columns-{}">{}</div>)",
                element_id(fmt::format("{}\n{}", subject, index)), grid.columns, controls);
}

Html draw_list(const operate::SessionState& state, const operate::Screen& screen) {
  Html rows;
  for (const operate::Row& row : screen.rows) {
    rows += markup(
        R"(<button type="button" id="{}" class="row{}{}" data-do="{}" data-name="{}" aria-pressed="{}">)"
        R"(<b>{}</b><span>{}</span><span>{}</span><small>{}</small></button>)",
        element_id("row " + row.name), row.is_blocked ? " blocked" : "",
        row.is_urgent ? " urgent" : "", row.is_station ? "tool" : "lot", row.name,
        row.is_selected ? "true" : "false", row.name, row.status, row.detail, row.note);
  }
  const bool has_tool = !state.station_name.empty();
  return markup(
      R"(<aside>{}<button type="button" id="tool" class="{}" data-do="tool" data-name="" aria-label="Change tool"{}>{}</button>)"
      R"(<div id="list" role="group" aria-label="Dispatch list">{}<p>{}</p></div></aside>)",
      scan_field("Scan or type an ID"), state.station.state.ends_with("-down") ? "down" : "",
      markup_if(!has_tool, " disabled"),
      has_tool ? state.station_name + " · " + state.station.state : "No tool selected", rows,
      screen.list_note);
}

Html draw_step(const operate::SessionState& state, const operate::Screen& screen) {
  Html step;
  if (!screen.title.empty()) {
    step = markup(
        R"(<div class="title"><h1>{}</h1><a class="button" href="lot?id={}">Traveler</a></div><p class="facts">{}</p>)",
        screen.title, url_encoded(state.lots.front().lot), screen.facts);
  }
  step += markup_if(!screen.instructions.empty(),
                    R"(<p class="instructions" role="note" aria-label="Instructions">{}</p>)",
                    screen.instructions);
  for (std::size_t index = 0; index < screen.form.size(); ++index)
    step += draw_grid(screen.form[index], screen.subject, index);
  step += markup_if(
      screen.accepts_result_file,
      R"(<div id="upload" class="buttons"><label class="button">Upload a result file…)"
      R"(<input type="file" id="file" aria-label="Result file" multiple></label>)"
      R"(<small>CSV or Excel. If the tool has a saved layout, choose both files.</small></div>)");
  return markup(
      R"(<section id="{}" class="step">{}</section><footer data-changes="{}">{}</footer>)",
      element_id(screen.subject), step, state.external_changes,
      draw_grid(screen.actions, "actions", 0));
}

}  // namespace

task::Task<HttpResponse> operate_page(const Visit& visit) {
  const std::optional<wire::Message> posted = visit.posted_state(kOperatePurpose);
  operate::Session session(
      wire::from_message<operate::SessionState>(posted.value_or(wire::Message()))
          .value_or(operate::SessionState()));
  const std::int64_t age_ms =
      catalog::integer_of({{"age", visit.form("lost_ms")}}, "age").value_or(0);
  session.update(environment_of(visit, std::clamp<std::int64_t>(age_ms, 0, visit.plant.now_ms())));
  apply_input(visit, session);
  if (visit.form("do") == "file") co_await load_result_file(visit, session);
  // A bookmark works like scans, but must not displace the warning about an unanswered command.
  if ((!posted || visit.form("do") == "restore") && !session.state().pending) {
    if (visit.query("tool") != session.state().station_name) session.scan(visit.query("tool"));
    session.scan(visit.query("lot"));
  }
  session.update(environment_of(visit, 0));
  Result<void> served = co_await serve_session(visit, session);
  const std::optional<std::string> focus = session.take_focus_request();
  operate::Screen screen = session.screen(focus.value_or(visit.form("cursor")));
  if (served && session.state().station_name.empty())
    served = co_await list_tools(visit.plant, session.state().lots, screen);
  if (!served) co_return render_error(visit, served.error());
  if (!posted && !visit.form("state").empty()) {
    screen.message = {
        operate::Tone::kError,
        "The gateway has changed, and cannot restore this screen. Scan the lot to see "
        "what was recorded, and enter any missing values again."};
  }
  operate::SessionState state = session.state();
  const std::string tool = state.station_name;
  Page page{"operate", tool.empty() ? "Operate" : tool, draw_list(state, screen),
            tool.empty() ? "operate" : "operate?tool=" + url_encoded(tool)};
  page.main += banner(screen.message.tone, screen.message.text);
  page.main += draw_step(state, screen);
  state.station.queue.clear();  // The next request reads it again.
  page.main += visit.state_field(kOperatePurpose, wire::to_message(state));
  if (focus) page.focus = focus->empty() ? "scan" : element_id(screen.subject + *focus);
  co_return render(visit, page);
}

}  // namespace cohort::services::terminal
