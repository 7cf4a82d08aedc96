// Goal: every command that the catalog offers in the console has a working form, a palette entry
// and a title, and users' text is shown literally. Method: drive the real window with a test plant.
#include <QAbstractItemView>
#include <QApplication>
#include <QComboBox>
#include <QCompleter>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>
#include <QTest>
#include <QTextDocument>
#include <QToolButton>

#include "console/lots_fixture.h"
#include "console/models/common/sorted_index_model.h"
#include "console/models/operations/audit_rows.h"
#include "console/models/operations/command_text.h"
#include "console/models/operations/form_fields.h"
#include "console/models/shell/palette.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/commands/command_strip.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"

using namespace cohort::console;
using namespace cohort::console::fixture;
using catalog::FieldType;
using catalog::Presence;
using catalog::Target;

namespace {

constexpr const char* kMarkup = "tube <h1>leak</h1> rate <limit but DO NOT RUN";

QString text(const char* words) {
  return QString::fromUtf8(words);
}

/// Returns the text that Qt displays for a label or tooltip with this format.
QString rendered(const QString& source, Qt::TextFormat format = Qt::AutoText) {
  const bool isRich = format == Qt::AutoText ? Qt::mightBeRichText(source) : format == Qt::RichText;
  if (!isRich) return source;
  QTextDocument document;
  document.setHtml(source);
  return document.toPlainText();
}

QString shownText(const QWidget& widget) {
  QStringList texts;
  for (const QLabel* label : widget.findChildren<QLabel*>()) {
    if (label->isVisible()) texts += rendered(label->text(), label->textFormat());
  }
  return texts.join(u'|');
}

QPushButton* visibleButton(const QWidget& widget, const char* label) {
  for (QPushButton* button : widget.findChildren<QPushButton*>()) {
    if (button->isVisible() && button->text() == text(label)) return button;
  }
  return nullptr;
}

/// Saves a screenshot if COHORT_PICTURES names a folder.
void savePicture(QWidget& widget, const QString& name) {
  const QString folder = qEnvironmentVariable("COHORT_PICTURES");
  if (folder.isEmpty()) return;
  QCoreApplication::processEvents();
  QVERIFY(widget.grab().save(text("%1/%2.png").arg(folder, name)));
}

PersonInfo loggedIn(const char* user, const char* approver = "") {
  PersonInfo person{true, true, text(user), text("admin"), 0, {}};
  person.approvals = {{7, text("otto"), CommandAction::kResolveLot, text("A-1"),
                       text("Resolve lot A-1: done yes"), text(kMarkup), text("S2 is completed"),
                       text(approver)}};
  return person;
}

/// A window whose plant has an object of every kind.
struct CommandBench : Bench {
  CommandBench() {
    Lot small = lot("A-2", 9);
    Lot first = lot("A-1", 9);
    small.wafers = first.wafers = 10;
    window.apply(plantWith({first, small}));
    Figures figures = state().figures;
    StationState vehicle;
    vehicle.name = text("VEH1");
    vehicle.kind = text("transporter");
    figures.stations.append(vehicle);
    SensorInfo sensor;
    sensor.name = text("ETC1.flow");
    PlantAlarm alarm;
    alarm.name = text("door.open");
    window.apply({heardAt(60, figures), heardAt(61, SensorCatalogue{{sensor}}),
                  heardAt(62, AlarmTable{true, false, {alarm}}), heardAt(63, loggedIn("anna"))});
  }
  const PlantState& state() const { return *window.snapshot().state; }

  /// Answers the form's requests.
  void serve() {
    while (!source.questions.isEmpty()) {
      const HistoryQuestion question = source.questions.takeFirst();
      if (std::holds_alternative<ObjectListQuery>(question.body)) {
        emit source.answered({question.number, {}, ObjectList{{{text("41"), text("41: listed")}}}});
      } else if (const auto* query = std::get_if<LotDetailsQuery>(&question.body)) {
        LotDetails details;
        details.lot = query->lot.toStdString();
        details.holds = {{4, "scratch"}, {5, "particles"}};
        for (int slot = 1; slot <= 10; ++slot) details.wafer_slots.push_back({slot, "W"});
        emit source.answered({question.number, {}, details});
      }
    }
  }

  CommandDialog* open(const char* command, const char* target = "") {
    CommandDialog* const dialog =
        window.confirm(draftOf(actionOf(*catalog::find_command(command)), text(target)));
    serve();
    return dialog;
  }

  QList<PaletteEntry> search(const QString& query) const {
    return findInPlant({window.snapshot().state, ShellState::kLive, now, Zone::kUtc, {}, {}},
                       query);
  }
};

/// Enters a value as a user would, and returns the argument that must result. Returns an empty
/// string if a list has nothing to pick.
std::string fill(QWidget* input, const catalog::Field& field) {
  if (auto* const list = qobject_cast<QComboBox*>(input)) {
    list->setCurrentIndex(list->count() - 1);
    return list->currentData().toString().toStdString();
  }
  if (auto* const button = qobject_cast<QAbstractButton*>(input)) {
    button->click();
    return "true";
  }
  const char* typed = "12";
  const char* expected = nullptr;
  if (field.type == FieldType::kInteger) typed = field.min > 3 ? "12" : "3";
  if (field.type == FieldType::kNumber) typed = "-2.5";
  if (field.type == FieldType::kSlots) typed = "3 7", expected = "3,7";
  if (field.type == FieldType::kDuration) typed = "1.5", expected = "5400000";
  if (field.type == FieldType::kTime) typed = "2026-11-23 13:00", expected = "1795438800000000000";
  if (field.type == FieldType::kDate) typed = "2026-11-23", expected = "2026-11-23T23:59:59Z";
  if (field.type == FieldType::kEventTime) {
    typed = "2026-11-23 13:00", expected = "2026-11-23T13:00:00Z";
  }
  QTest::keyClick(input, Qt::Key_A, Qt::ControlModifier);
  QTest::keyClicks(input, text(typed));
  return expected != nullptr ? expected : typed;
}

}  // namespace

class TstConsoleCommands : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() {
    applyTheme(*qApp, false);
    bench_ = std::make_unique<CommandBench>();
  }
  void cleanupTestCase() { bench_.reset(); }

  void form_producesArguments_data() {
    QTest::addColumn<QByteArray>("name");
    for (const catalog::Command* command : formCommands()) {
      const QByteArray name = toQString(command->name).toUtf8();
      QTest::newRow(name.constData()) << name;
    }
  }
  void form_producesArguments() {
    QFETCH(QByteArray, name);
    CommandBench& bench = *bench_;
    const catalog::Command& command = *catalog::find_command(name.constData());
    CommandDialog* const dialog = bench.open(name.constData());
    QVERIFY2(!dialog->windowTitle().isEmpty() && !dialog->windowTitle().contains(u'{'),
             qPrintable(dialog->windowTitle()));
    if (auto* const more = visibleButton(*dialog, "More options")) more->click();
    const catalog::Command form = formOf(bench.state(), actionOf(command));
    catalog::Arguments expected;
    for (const catalog::Field& field : command.fields) {
      if (field.name == "who") continue;      // The login provides it.
      if (!field.replaces.empty()) continue;  // The list of steps shows the labels.
      QWidget* const input = dialog->findChild<QWidget*>(toQString(field.name));
      QVERIFY2(input != nullptr && input->isVisible(), field.name.data());
      const std::string value = fill(input, field);
      QVERIFY2(!value.empty(), field.name.data());
      bench.serve();
      // Filling an alternative clears the others.
      std::erase_if(expected, [&](const auto& other) {
        return field.name != "reason" && form.field(field.name)->presence == Presence::kOneOf &&
               form.field(other.first)->presence == Presence::kOneOf;
      });
      expected[std::string(field.name)] = value;
    }
    savePicture(*dialog, toQString(command.name).replace(u' ', u'-'));
    QVERIFY2(dialog->confirmButton()->isEnabled(), qPrintable(shownText(*dialog)));
    const QString reason = dialog->reason();
    bench.source.submitted.clear();
    dialog->confirmButton()->click();
    const CommandDraft sent = bench.source.submitted.value(0);
    QCOMPARE(sent.action, actionOf(command));
    const catalog::Arguments arguments = argumentsOf(sent, reason);
    QCOMPARE(toQString(catalog::format_command_line(command, arguments)),
             toQString(catalog::format_command_line(command, expected)));
    QVERIFY(catalog::check_arguments(command, arguments).has_value());
  }

  void form_namesWhatIsMissing() {
    CommandBench bench;
    CommandDialog* const dialog = bench.open("materials add-bottle");
    const auto enter = [dialog](const char* field, const char* value) {
      QTest::keyClicks(dialog->findChild<QWidget*>(text(field)), text(value));
      return dialog->confirmButton()->isEnabled() ? QString() : shownText(*dialog);
    };
    QVERIFY(shownText(*dialog).contains(u"Bottle is required."));
    QVERIFY(enter("bottle", "B9").contains(u"Resist is required."));
    QVERIFY(enter("resist", "unlisted").contains(u"Volume (ml) is required."));
    QCOMPARE(enter("ml", "500"), QString());
    QVERIFY(enter("expires_in_ms", "inf").contains(u"Shelf life: enter a number of hours"));
    QCOMPARE(dialog->windowTitle(), text("Add bottle B9"));
  }

  void enter_skipsOptionalFields() {
    CommandBench bench;
    CommandDialog* const dialog = bench.open("lots start");
    dialog->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(dialog));
    for (const auto& [field, typed] : {std::pair("product", ""), std::pair("count", "5"),
                                       std::pair("priority", ""), std::pair("reason", "trial")}) {
      QCOMPARE(dialog->focusWidget()->objectName(), text(field));
      QTest::keyClicks(dialog->focusWidget(), text(typed));
      QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
    }
    QCOMPARE(dialog->focusWidget(), dialog->confirmButton());
    QCOMPARE(dialog->windowTitle(), text("Start 5 lots of A"));
  }

  void enter_skipsTheAlternativeOfAFilledField() {
    CommandBench bench;
    CommandDialog* const dialog = bench.open("lots split", "A-1");
    dialog->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(dialog));
    QCOMPARE(dialog->focusWidget()->objectName(), text("slots"));
    QTest::keyClicks(dialog->focusWidget(), text("2"));
    QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
    QCOMPARE(dialog->focusWidget()->objectName(), text("reason"));
  }

  void enter_inTheSuggestions_movesToTheNextField() {
    for (const bool usesArrow : {false, true}) {
      CommandBench bench;
      CommandDialog* const dialog = bench.open("lots merge", "A-1");
      dialog->activateWindow();
      QVERIFY(QTest::qWaitForWindowActive(dialog));
      auto* const into = qobject_cast<QComboBox*>(dialog->focusWidget());
      QVERIFY(into != nullptr);
      QTest::keyClick(into, Qt::Key_A, Qt::ControlModifier);
      QTest::keyClicks(into, text(usesArrow ? "A-" : "A-2"));
      QAbstractItemView* const suggestions = into->completer()->popup();
      QVERIFY(suggestions->isVisible());
      if (usesArrow) QTest::keyClick(suggestions, Qt::Key_Down);
      QTest::keyClick(suggestions, Qt::Key_Return);
      QVERIFY(!suggestions->isVisible());
      QCOMPARE(dialog->focusWidget()->objectName(), text("reason"));
      QCOMPARE(toQString(dialog->draft().arguments.at("into")), text("A-2"));
    }
  }

  void merge_intoAnotherLot_discardsTheExpectedState() {
    CommandBench bench;
    CommandDialog* const dialog = bench.open("lots merge", "A-1");
    Foresight foresight;
    foresight.act = actId(dialog->draft());
    foresight.seen =
        text("waiting at S9 with 10 wafers (#1), into A-2 held at S9 with 1 wafer (#2)");
    bench.window.apply({heardAt(70, foresight)});
    QCOMPARE(dialog->draft().seen, foresight.seen);
    dialog->findChild<QComboBox*>(text("into"))->setEditText(text("A-3"));
    QCOMPARE(dialog->draft().seen, QString());
  }

  void palette_opensALot_evenAfterACommandOnIt() {
    const PaletteEntry hold = bench_->search(text("hold a-2")).value(0);
    QVERIFY(hold.draft.has_value());
    PaletteContext context{
        bench_->window.snapshot().state, ShellState::kLive, bench_->now, Zone::kUtc, {}, {}};
    context.recent.append({hold.id(), hold.name});
    for (const char* query : {"a-2", "a-"}) {
      QCOMPARE(findInPlant(context, text(query)).value(0).id(), text("lot A-2 open"));
    }
    QCOMPARE(findInPlant(context, {}).value(0).id(), hold.id());
  }

  void lotFilter_dropsAHiddenLot_andLeadsToTheFirstRow() {
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Down}) {
      CommandBench bench;
      bench.window.goTo(text("lots"), text("A-1"));
      Page* const page = bench.window.page(text("lots"));
      QVERIFY(visibleButton(*page, "Hold…") != nullptr);
      page->focusFilter();
      QWidget* const filter = page->focusWidget();
      QTest::keyClicks(filter, text("a-2x"));
      QCOMPARE(page->selectedId(), QString());
      QVERIFY(visibleButton(*page, "Hold…") == nullptr);
      QTest::keyClick(filter, key);
      QCOMPARE(page->focusWidget(), filter);  // No row matches.
      QTest::keyClick(filter, Qt::Key_Backspace);
      QTest::keyClick(filter, key);
      QCOMPARE(page->focusWidget()->accessibleName(), text("WIP"));
      QCOMPARE(page->selectedId(), text("A-2"));
      bench.window.goTo(text("lots"), text("A-1"));
      QCOMPARE(page->filterText(), QString());
      QCOMPARE(page->focusWidget()->accessibleName(), text("WIP"));
    }
  }

  void scrap_preselectsNothing_andTakesSlots() {
    CommandBench bench;
    CommandDialog* const dialog = bench.open("lots scrap", "A-1");
    QVERIFY(dialog->draft().arguments.empty());
    QVERIFY(shownText(*dialog).contains(u"Exactly one of these is required"));
    const QList<QToolButton*> buttons = dialog->findChildren<QToolButton*>();
    for (const int slot : {7, 3, 11}) buttons.at(slot - 1)->click();  // Slot 11 is empty.
    QVERIFY(dialog->draft().arguments == (catalog::Arguments{{"slots", "3,7"}}));
    QVERIFY(!dialog->confirmButton()->isEnabled() &&
            shownText(*dialog).contains(u"Enter a reason"));
  }

  void steps_showTheirRecipes_andFollowTheLot() {
    CommandBench bench;
    CommandDialog* const dialog = bench.open("lots skip-step");
    const auto* const steps = dialog->findChild<QComboBox*>(text("step"));
    QCOMPARE(steps->count(), 0);
    QTest::keyClicks(dialog->findChild<QWidget*>(text("lot")), text("A-1"));
    QCOMPARE(steps->itemText(0), text("S2 etch-oxide (current)"));
    QCOMPARE(steps->currentIndex(), -1);
  }

  void palette_findsEveryCommand_byNameAndTitle() {
    for (const catalog::Command& command : catalog::all_commands()) {
      if (command.console == catalog::Form::kNone) continue;
      const bool hasForm = formCommands().contains(&command);
      for (const QString& query : {toQString(command.name), commandLabel(command)}) {
        const auto offers = [&](const PaletteEntry& entry) {
          if (entry.kind != u"command" || entry.rank != 0) return false;
          return hasForm ? entry.draft && entry.draft->action == actionOf(command)
                         : bench_->window.page(entry.screen) != nullptr;
        };
        QVERIFY2(query.isEmpty() || std::ranges::any_of(bench_->search(query), offers),
                 qPrintable(query));
      }
    }
  }

  void palette_listsAnObjectsCommands_onlyOnRequest() {
    for (const auto& [kind, name] :
         {std::pair(Target::kLot, "A-1"), std::pair(Target::kStation, "TRK1"),
          std::pair(Target::kVehicle, "VEH1"), std::pair(Target::kSensor, "ETC1.flow"),
          std::pair(Target::kAlarm, "door.open")}) {
      QVERIFY2(bench_->search(text(name)).size() <= 3, name);
      for (const catalog::Command* command : commandsFor(kind)) {
        const CommandAction action = actionOf(*command);
        // The lot has neither a hold nor an unknown outcome.
        const bool applies =
            action != CommandAction::kResumeLot && action != CommandAction::kResolveLot;
        for (const QString& words : {commandLabel(*command), text("commands")}) {
          const QString query = words + u' ' + text(name);
          const auto count = std::ranges::count_if(bench_->search(query), [&](const auto& entry) {
            return entry.draft && entry.draft->action == action &&
                   entry.draft->target == text(name);
          });
          QVERIFY2(count == (applies ? 1 : 0), qPrintable(query));
        }
      }
    }
  }

  void moreMenu_opensTheOtherCommands() {
    for (const auto& [screen, target, item, title] :
         {std::array{"lots", "A-1", "Skip an op…", "Skip an op of lot A-1"},
          std::array{"overview", "ETC1", "Sign off PM…", "Sign off PM on ETC1"},
          std::array{"overview", "VEH1", "Set the integration level…",
                     "Set the integration level of VEH1"},
          std::array{"history", "ETC1.flow", "Set alarm limits…",
                     "Set alarm limits of ETC1.flow"}}) {
      CommandBench bench;
      bench.window.goTo(text(screen), text(target));
      savePicture(bench.window, text(screen));
      QMenu* const menu = visibleButton(bench.window, "More")->menu();
      emit menu->aboutToShow();
      const QList<QAction*> items = menu->actions();
      const auto found = std::ranges::find(items, text(item), &QAction::text);
      QVERIFY2(found != items.end(), item);
      (*found)->trigger();
      QCOMPARE(bench.window.findChild<CommandDialog*>()->windowTitle(), text(title));
    }
  }

  void recordedCommands_haveTitles() {
    for (const catalog::Command& command : catalog::all_commands()) {
      if (command.action == catalog::kNoAction) continue;
      CommandRecord record;
      record.action = actionOf(command);
      record.target = text("X9");
      const QString title = commandTitle(bench_->state(), record);
      QVERIFY2(!title.startsWith(u"Command ") && !title.contains(u'{'), qPrintable(title));
      QVERIFY2(command.target == Target::kNone || title.contains(u"X9"), qPrintable(title));
    }
    CommandRecord later;
    later.action = CommandAction(999);
    QCOMPARE(commandTitle(bench_->state(), later), text("Command 999"));
  }

  void auditRows_haveTitles() {
    for (const auto& [command, what, title] : {
             std::array{"qualify", "qualified no, recipe r, station E", "Disqualify E: recipe r"},
             std::array{"qualify", "qualified yes, recipe r, station E", "Qualify E: recipe r"},
             std::array{"set-station", "state standby, station E", "Return E to production"},
             std::array{"set-station", "state engineering, station E",
                        "Set the state of E: state engineering"},
             std::array{"place-bottle", "bottle B, station T", "Install bottle B: station T"},
             std::array{"place-bottle", "bottle B", "Discard bottle B"},
             std::array{"start", "count 1, product A", "Start lots of A: count 1"},
             std::array{"start", "count 1, product A, request id 7", "Start lots of A: count 1"},
             std::array{"import", "rows (D-1 Diode 10)", "Import lots"},
             std::array{"later-command", "lot L", "Later command: lot L"},
         }) {
      AuditRow row;
      row.service = text("scheduling");
      row.command = text(command);
      row.what = text(what);
      QCOMPARE(auditActionText({}, row), text(title));
    }
  }

  void approver_seesTheRequest_andApproves() {
    CommandBench bench;
    DataTable* attention = nullptr;
    for (DataTable* table : bench.window.findChildren<DataTable*>()) {
      if (table->accessibleName() == u"Needs attention") attention = table;
    }
    QVERIFY(attention->selectId(text("approval 7")));
    const QModelIndex cell = attention->model()->index(attention->currentIndex().row(), 2);
    QVERIFY(rendered(cell.data(Qt::ToolTipRole).toString()).contains(text(kMarkup)));
    QTest::keyClick(attention, Qt::Key_Return);
    auto* const dialog = bench.window.findChild<CommandDialog*>();
    for (const char* part : {"otto", "Resolve lot A-1: done yes", kMarkup, "S2 is completed"}) {
      QVERIFY2(shownText(*dialog).contains(text(part)), part);
    }
    dialog->confirmButton()->click();
    QVERIFY(argumentsOf(bench.source.submitted.value(0)) == (catalog::Arguments{{"number", "7"}}));
  }

  void requester_isAdvised_andRepeatsTheSameCommand() {
    CommandBench bench;
    CommandRecord record{text("1"),
                         CommandAction::kResolveLot,
                         CommandPhase::kRejected,
                         text("A-1"),
                         0,
                         text("otto"),
                         text("inspected"),
                         0,
                         0,
                         0,
                         {}};
    record.needsApproval = true;
    record.arguments = {{text("at"), text("Etch")}};
    bench.window.apply({heardAt(70, loggedIn("otto")), heardAt(71, CommandChange{record})});
    const auto* const strip = bench.window.findChild<CommandStrip*>();
    QVERIFY2(strip->text().contains(u"Ask another user to approve"), qPrintable(strip->text()));
    bench.window.apply({heardAt(72, loggedIn("otto", "anna"))});
    QVERIFY(strip->text().contains(u"approved by anna"));
    savePicture(bench.window, text("approved"));
    visibleButton(*strip, "Repeat…")->click();
    auto* const dialog = bench.window.findChild<CommandDialog*>();
    QVERIFY(dialog->confirmButton()->isEnabled());
    QVERIFY(argumentsOf(dialog->draft(), dialog->reason()) ==
            (catalog::Arguments{{"at", "Etch"}, {"lot", "A-1"}, {"reason", "inspected"}}));
    CommandRecord repeated = record;
    repeated.id = text("2");
    repeated.phase = CommandPhase::kReported;
    repeated.needsApproval = false;
    bench.window.apply({heardAt(73, CommandChange{repeated})});
    QVERIFY(strip->text().contains(u"done") && visibleButton(*strip, "Repeat…") == nullptr);
  }

  void reasonWithMarkup_isShownLiterally() {
    CommandBench bench;
    Lot held = lot("A-1", 9);
    held.stage = LotStage::kHeld;
    held.holdReason = text(kMarkup);
    Figures figures = bench.state().figures;
    figures.stations[1].state = text("scheduled-down");
    figures.stations[1].reason = text(kMarkup);
    bench.window.apply({heardAt(70, figures), heardAt(71, LotTable{{held}, {}})});
    for (const auto& [screen, id] : {std::pair("overview", "ETC1"), std::pair("lots", "A-1")}) {
      bench.window.goTo(text(screen), text(id));
      QVERIFY2(shownText(bench.window).contains(text(kMarkup)), screen);
    }
    for (const char* plain : {kMarkup, "a &lt; b", "two\nlines <b>", "plain"}) {
      QCOMPARE(rendered(toolTipText(text(plain))), text(plain));
    }
    Label label;
    label.setRichText(Html("<b>{}</b> {}", {text(kMarkup), text("{}")}));
    QCOMPARE(rendered(label.text(), label.textFormat()), text(kMarkup) + text(" {}"));
    showMessage(&bench.window, {}, text(kMarkup), text(kMarkup), true);
    QCOMPARE(shownText(*QApplication::activeModalWidget()).count(text(kMarkup)), 2);
  }

 private:
  std::unique_ptr<CommandBench> bench_;
};

QTEST_MAIN(TstConsoleCommands)
#include "tst_console_commands.moc"
