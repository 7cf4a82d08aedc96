// The page of a command: its form, then the plant's preview, then the result.
#include <algorithm>

#include "platform/wire/history.h"
#include "services/clients/authorization/password.h"
#include "services/clients/operate/entries.h"
#include "services/running/gateways/terminal/command_form.h"

namespace cohort::services::terminal {

namespace {

using operate::Tone;

struct Draft {
  enum class Stage : std::uint8_t { kForm, kPreview, kDone };
  static constexpr std::array<std::string_view, 3> kStageNames = {"form", "preview", "done"};

  Stage stage = Stage::kForm;
  FormTexts texts;
  // The preview fixes these, so that a confirmation sends exactly what was shown, at most once.
  catalog::Arguments arguments;
  std::int64_t request_id = 0;
  std::string seen;
  std::string consequence;

  bool is_outcome_unknown = false;
  operate::Message message;
  std::vector<std::string> new_lots;

  static void fields(auto& io, auto& x) {
    io.word("stage", x.stage, kStageNames), operate::text_map_field(io, "texts", x.texts);
    operate::text_map_field(io, "arguments", x.arguments), io("id", x.request_id),
        io("seen", x.seen);
    io("consequence", x.consequence), io("unknown", x.is_outcome_unknown), io("message", x.message);
    io.each("new_lots", "lot", x.new_lots);
  }
};

bool is_refusal(const Error& error) {
  return error.code == Errc::kRefused || error.code == Errc::kInvalidArgument;
}

task::Task<void> preview_draft(const Visit& visit, const catalog::Command& command,
                               const FormSubject& subject, Draft& draft) {
  Plant& plant = visit.plant;
  const Result<catalog::Arguments> arguments = read_form(command, subject, draft.texts);
  Result<commands::Preview> preview;
  if (arguments) {
    preview = co_await plant.in_time(
        commands::preview(plant.process(), visit.command_request(command, *arguments)));
  }
  if (!arguments || !preview) {
    const std::string& reason = arguments ? preview.error().text : arguments.error().text;
    draft.message = {Tone::kError, operate::as_sentence(plant.calendar().with_dates(reason))};
    co_return;
  }
  draft.stage = Draft::Stage::kPreview;
  draft.arguments = *arguments;
  draft.request_id =
      static_cast<std::int64_t>(wire::history_digest(operators::random_bytes(8)) >> 1U | 1U);
  draft.seen = preview->seen;
  draft.consequence = operate::as_sentence(plant.calendar().with_dates(preview->consequence));
  draft.message = {Tone::kPrompt, "Nothing has changed yet. Check the details, then confirm."};
}

void finish_draft(const Plant& plant, const catalog::Command& command, const wire::Message& reply,
                  Draft& draft) {
  draft.stage = Draft::Stage::kDone;
  draft.is_outcome_unknown = false;
  for (const wire::Message& lot : reply.list("lots")) draft.new_lots.push_back(lot.text("name"));
  std::string notices;
  for (const char* const field : {"notice", "warning"}) {
    notices = operate::join_sentences(
        notices, operate::as_sentence(plant.calendar().with_dates(reply.text(field))));
  }
  const std::string done = catalog::fill_in(command.title, draft.arguments) + ": done.";
  draft.message = {notices.empty() ? Tone::kDone : Tone::kWarning,
                   operate::join_sentences(done, notices)};
}

task::Task<void> send_draft(const Visit& visit, const catalog::Command& command, Draft& draft) {
  Plant& plant = visit.plant;
  draft.is_outcome_unknown = true;
  draft.message = {
      Tone::kError,
      "No reply, so the outcome is unknown. Tap Confirm again; it cannot take effect twice."};
  if (visit.is_repeat()) co_return;
  commands::Request request = visit.command_request(command, draft.arguments);
  request.person = request.person.seeing(draft.seen);
  request.id = draft.request_id;
  const auto reply = co_await plant.in_time(commands::send(plant.process(), std::move(request)),
                                            Plant::kCommandTimeout);
  plant.board.read_at = MonotonicTime::min();
  if (reply) finish_draft(plant, command, *reply, draft);
  if (reply || !is_refusal(reply.error())) co_return;
  draft.is_outcome_unknown = false;
  draft.message = {
      Tone::kError,
      "Refused. " + operate::as_sentence(plant.calendar().with_dates(reply.error().text))};
}

Html draw_draft(const catalog::Command& command, const FormSubject& subject, const Draft& draft) {
  const std::string back =
      subject.lot == nullptr ? "board" : "lot?id=" + url_encoded(subject.lot->lot);
  if (draft.stage == Draft::Stage::kForm) {
    return markup(
        R"(<div id="form">{}</div><div class="buttons"><a class="button" href="{}">Back</a>)"
        R"(<button type="button" id="preview" class="primary" data-do="preview">Preview</button></div>)",
        draw_form(command, subject, draft.texts), back);
  }
  if (draft.stage == Draft::Stage::kDone) {
    Html links;
    for (const std::string& lot : draft.new_lots) {
      links += markup(R"(<a class="button primary" href="lot?id={}">Traveler of {}</a>)",
                      url_encoded(lot), lot);
    }
    return markup(
        R"(<div id="result" class="buttons">{}<a class="button" href="{}">Back to the {}</a></div>)",
        links, back, subject.lot == nullptr ? "Board" : "lot");
  }
  Html entries;
  for (const catalog::Field& field : command.fields) {
    if (!draft.arguments.contains(field.name)) continue;
    entries += markup("<dt>{}</dt><dd>{}</dd>", field.label,
                      describe_argument(command, field, subject, draft.arguments));
  }
  return markup(
      R"(<div id="review"><dl>{}</dl><p class="instructions">{}</p></div><div class="buttons">)"
      R"(<button type="button" id="edit" data-do="edit"{}>Edit</button>)"
      R"(<button type="button" id="confirm" class="primary" data-do="confirm" data-command>Confirm</button></div>)",
      entries, operate::join_sentences(draft.consequence, std::string(command.effect)),
      markup_if(draft.is_outcome_unknown, " disabled"));
}

}  // namespace

std::vector<const catalog::Command*> terminal_commands() {
  std::vector<const catalog::Command*> offered;
  for (const catalog::Command& command : catalog::all_commands()) {
    const bool is_for_lots =
        command.target == catalog::Target::kLot || command.name == "lots start";
    // Operate sends these with the checks that a form would lack.
    const bool is_tracking =
        command.name == operate::command::kTrackIn || command.name == operate::command::kTrackOut;
    if (is_for_lots && !is_tracking && command.service == scheduling::kGroup &&
        command.console != catalog::Form::kNone) {
      offered.push_back(&command);
    }
  }
  return offered;
}

task::Task<HttpResponse> command_page(const Visit& visit) {
  Plant& plant = visit.plant;
  const catalog::Command* const command = catalog::find_command(visit.query("name"));
  Error problem{Errc::kRefused, "the terminal has no such command"};
  if (command != nullptr && std::ranges::count(terminal_commands(), command) > 0)
    problem.text = visit.user.refusal(*command);
  if (command == nullptr || !problem.text.empty()) co_return render_error(visit, problem);
  const auto models = co_await plant.model();
  if (!models) co_return render_error(visit, models.error());
  const bool has_lot = command->target == catalog::Target::kLot;
  const scheduling::LotDetail::Question question{visit.query("lot")};
  Result<scheduling::LotDetail> lot;
  if (has_lot) lot = co_await plant.ask<scheduling::LotDetail>(question);
  if (!lot) co_return render_error(visit, lot.error());
  const FormSubject subject{**models, has_lot ? &*lot : nullptr};

  const std::string purpose = fmt::format("command {}\n{}\n", command->name, question.lot);
  Draft draft = wire::from_message<Draft>(visit.posted_state(purpose).value_or(wire::Message()))
                    .value_or(Draft());
  const std::string action = visit.form("do");
  if (draft.stage == Draft::Stage::kForm) draft.texts = visit.typed_fields();
  if (draft.stage == Draft::Stage::kForm && action == "preview") {
    co_await preview_draft(visit, *command, subject, draft);
  } else if (draft.stage == Draft::Stage::kPreview && action == "confirm") {
    co_await send_draft(visit, *command, draft);
  } else if (draft.stage == Draft::Stage::kPreview && action == "edit" &&
             !draft.is_outcome_unknown) {
    draft.stage = Draft::Stage::kForm;
    draft.message = {};
  } else if (draft.stage == Draft::Stage::kForm && action == "confirm") {
    draft.message = {Tone::kError,
                     "The gateway has changed, so the outcome is unknown. Check the lot before you "
                     "repeat this."};
  }
  if (draft.is_outcome_unknown && co_await plant.has_executed(draft.request_id))
    finish_draft(plant, *command, wire::Message(), draft);

  const std::string title =
      has_lot ? catalog::fill_in(command->title, {{"lot", lot->lot}}) : "Start a lot";
  const Html main = markup(
      R"(<section class="card"><h1>{}</h1>{}{}</section>{})", title,
      banner(draft.message.tone, draft.message.text.empty() ? command->effect : draft.message.text),
      draw_draft(*command, subject, draft), visit.state_field(purpose, wire::to_message(draft)));
  co_return render(visit, {"command", title, main});
}

}  // namespace cohort::services::terminal
