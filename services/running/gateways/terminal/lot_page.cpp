// The Lot page, which shows a traveler below the lot's commands, and the page of labels.
#include <algorithm>

#include "services/clients/operate/text.h"
#include "services/clients/traveler/printed_page.h"
#include "services/clients/traveler/tool_labels.h"
#include "services/clients/traveler/traveler_page.h"
#include "services/running/gateways/terminal/page.h"

namespace cohort::services::terminal {

namespace {

constexpr const char* kPrintButton =
    R"(<button type="button" id="print" data-action="print">Print</button>)";

/// Returns true if a command is needed often enough, in the lot's state, for a button of its own.
bool is_everyday_command(std::string_view name, const scheduling::LotDetail& lot) {
  if (name == "lots release-hold") return !lot.holds.empty();
  if (name == "lots resolve") return lot.outcome_unknown;
  if (name == "lots ship") return lot.awaits_shipment;
  if (name == "lots comment") return true;
  return !lot.finished_ms && (name == "lots hold" || name == "lots expedite" ||
                              name == "lots split" || name == "lots scrap");
}

Html lot_commands(const User& user, const scheduling::LotDetail& lot) {
  Html everyday = markup_if(!lot.finished_ms && !user.is_read_only(),
                            R"(<a class="button primary" href="operate?lot={}">Operate</a>)",
                            url_encoded(lot.lot));
  Html others;
  for (const catalog::Command* const command : terminal_commands()) {
    if (command->target != catalog::Target::kLot) continue;
    (is_everyday_command(command->name, lot) ? everyday : others) +=
        command_link(user, *command, lot.lot);
  }
  return markup(
      R"(<div class="buttons">{}{}<a class="button" href="labels?lot={}">Label</a></div>{})",
      everyday, markup(kPrintButton), url_encoded(lot.lot),
      markup_if(
          !others.empty(),
          R"(<details id="more"><summary>More commands</summary><div class="buttons">{}</div></details>)",
          others));
}

/// Returns the lot that an ID names. Errors: kRefused if it names none.
task::Task<Result<scheduling::LotDetail>> find_scanned_lot(Plant& plant, std::string id) {
  const scheduling::ScanMatch::Question scan{id};
  const auto match = co_await plant.ask<scheduling::ScanMatch>(scan);
  if (!match) co_return std::unexpected(match.error());
  if (match->lot.empty())
    co_return make_error(Errc::kRefused,
                         fmt::format("\"{}\" is not a known lot, box, wafer or tool", id));
  const scheduling::LotDetail::Question question{match->lot};
  co_return co_await plant.ask<scheduling::LotDetail>(question);
}

}  // namespace

task::Task<HttpResponse> lot_page(const Visit& visit) {
  Plant& plant = visit.plant;
  const std::string id = operate::trimmed(visit.query("id"));
  Page page{"lot", "Lot", scan_field("Scan a lot, box or wafer")};
  if (id.empty()) {
    page.main += banner(operate::Tone::kPrompt, "Scan a lot, or tap one on the Board.");
    co_return render(visit, page);
  }
  const scheduling::ScanMatch::Question scan{id};
  const auto match = co_await plant.ask<scheduling::ScanMatch>(scan);
  if (match && !match->station.empty())
    co_return redirect(visit, "operate?tool=" + url_encoded(match->station));
  // A traveler is costly to draw, so a poll draws it only after a change of state, or each minute.
  const scheduling::Why::Question why{match ? match->lot : id};
  const auto status = co_await plant.ask<scheduling::Why>(why);
  const std::string stamp =
      fmt::format("{} {}", status ? status->why : "", plant.now_ms() / operate::kMsPerMinute);
  if (status && is_unchanged(visit, stamp)) co_return HttpResponse{204, "", ""};
  const auto model = co_await plant.model();
  if (!model) co_return render_error(visit, model.error());
  const auto lot = co_await find_scanned_lot(plant, id);
  if (!lot) co_return render_error(visit, lot.error());
  // The lot refers to its route by a version number, which a change in between would invalidate.
  const auto later = co_await plant.model();
  if (!later || (*later)->digest != (*model)->digest) {
    const Error changed{Errc::kNotServing,
                        "the plant's routes have just changed; this page will reload"};
    co_return render_error(visit, changed);
  }
  const Result<std::string> sheet = traveler::traveler_sheet(*lot, **model, plant.calendar());
  page.title = "Lot " + lot->lot;
  page.address = "lot?id=" + url_encoded(lot->lot);
  page.main += banner(lot->state == "held" ? operate::Tone::kWarning : operate::Tone::kPrompt,
                      operate::as_sentence(plant.calendar().with_dates(lot->why, lot->user_texts)));
  page.main += lot_commands(visit.user, *lot);
  page.main +=
      sheet ? Html{*sheet}
            : markup(R"(<p class="banner error">{}</p>)", operate::as_sentence(sheet.error().text));
  page.main += stamp_field(visit, stamp);
  co_return render(visit, page);
}

task::Task<HttpResponse> labels_page(const Visit& visit) {
  if (visit.form("do") == "poll" && visit.form("stamp") == "labels")
    co_return HttpResponse{204, "", ""};
  Result<std::string> sheet;
  const std::string id = visit.query("lot");
  if (id.empty()) {
    const auto model = co_await visit.plant.model();
    sheet =
        model ? traveler::tool_labels_sheet((*model)->model, {}) : std::unexpected(model.error());
  } else {
    const auto lot = co_await find_scanned_lot(visit.plant, id);
    sheet = lot ? traveler::lot_labels_sheet(*lot) : std::unexpected(lot.error());
  }
  if (!sheet) co_return render_error(visit, sheet.error());
  const std::string title = id.empty() ? "Tool labels" : "Labels of lot " + id;
  const Html main = markup(
      R"(<div class="buttons"><h1>{}</h1>{}</div>{}<input type="hidden" name="stamp" value="labels">)",
      title, markup(kPrintButton), Html{*sheet});
  co_return render(visit, {"labels", title, main});
}

}  // namespace cohort::services::terminal
