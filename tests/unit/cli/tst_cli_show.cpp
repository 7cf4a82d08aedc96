// Goal: results are printed as JSON or tables, errors set the exit code, and options are passed to
// the command.
// Method: capture the output in a temporary file, and use a parser with a single command.
#include "services/programs/cli/show.h"

#include <QTest>
#include <cstdio>
#include <memory>

#include "services/programs/cli/command.h"
#include "services/programs/cli/equipment/station_lists.h"

using namespace cohort;
using namespace cohort::cli;
using wire::Message;

namespace {

struct Pet {
  std::string name;
  std::int64_t legs = 0;
  std::optional<bool> barks;
  static void fields(auto& io, auto& x) {
    io("name", x.name), io("legs", x.legs), io("barks", x.barks);
  }
};

struct Pets {
  std::vector<Pet> pets;
  static void fields(auto& io, auto& x) { io("pets", x.pets); }
};

/// Captures a context's output in a temporary file.
class Screen {
 public:
  explicit Screen(bool json) {
    context.printer = &printer_;
    context.json = json;
  }
  QString text() {
    std::rewind(file_.get());
    char buffer[1'000] = {};
    const std::size_t size = std::fread(buffer, 1, sizeof buffer, file_.get());
    return QString::fromUtf8(buffer, static_cast<qsizetype>(size));
  }
  Context context;

 private:
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_{std::tmpfile(), &std::fclose};
  Printer printer_{file_.get(), file_.get()};
};

Exit show_pets(const Context& context, const Result<Pets>& answer) {
  return show(context, answer, [&](const Pets& all) {
    print_table(context, all.pets,
                {{"NAME", &Pet::name},
                 {"LEGS", &Pet::legs},
                 {"BARKS", &Pet::barks},
                 {"SHOES", [](const Pet& pet) { return std::to_string(pet.legs) + " shoes"; }}});
  });
}

struct Options {
  std::string word;
  Result<void> complete(Invocation&, const config::PlantFile&) {
    word += "!";
    return {};
  }
};

task::Task<Exit> refuse_unless_hello(Context, Options options) {
  co_return options.word == "hello!" ? Exit::kOk : Exit::kRefused;
}

task::Task<void> run_into(std::optional<Exit>* exit, const Invocation* invocation) {
  const Context context;
  *exit = co_await invocation->run(context);
}

}  // namespace

class TstCliShow : public QObject {
  Q_OBJECT
 private slots:
  void stationTable_numbersVehicles_andShowsWhenTheStateBegan() {
    std::vector<services::scheduling::StationRow> rows;
    for (const char* name : {"WET1", "OHT1", "OHT1", "OHT2", "OHT2"})
      rows.emplace_back().station = name;
    const std::vector<std::string> labels{"WET1", "OHT1 #1", "OHT1 #2", "OHT2 #1", "OHT2 #2"};
    QCOMPARE(station_labels(rows), labels);
    rows[0].family = "wet-bench";
    rows[0].area = "Wet";
    rows[0].state = "productive";
    rows[0].state_since_ms = 60'000;
    rows[0].since_ms = 26 * 60'000;
    Screen screen(false);
    print_station_rows(screen.context, rows);
    const QString text = screen.text().simplified();
    QVERIFY2(text.contains(u"WET1 wet-bench Wet productive 0 d 00:01"), qPrintable(text));
    QVERIFY2(text.contains(u"OHT2 #2"), qPrintable(text));
  }

  void textOutput_isATable() {
    Screen screen(false);
    QCOMPARE(show_pets(screen.context, Pets{{{"Rex", 4, true}, {"", 10, {}}}}), Exit::kOk);
    QCOMPARE(screen.text(),
             "NAME  LEGS  BARKS  SHOES\n"
             "Rex      4  yes    4 shoes\n"
             "–       10  –      10 shoes\n");
  }

  void jsonOutput_isOneObject() {
    Screen screen(true);
    QCOMPARE(show_pets(screen.context, Pets{{{"Rex", 4, {}}}}), Exit::kOk);
    QCOMPARE(screen.text(), "{\"pets\":[{\"name\":\"Rex\",\"legs\":4}]}\n");
  }

  void error_isPrinted_andSetsExitCode() {
    Screen screen(true);
    QCOMPARE(show_pets(screen.context, make_error(Errc::kRefused, "no pets here")), Exit::kRefused);
    QCOMPARE(screen.text(),
             "cohort: no pets here\n"
             "{\"ok\":false,\"error\":\"no pets here\",\"cause\":\"refused\"}\n");
  }

  void messageRows_areFormattedByField() {
    Message row;
    row.set("lot", "Pa-1").set("due_ms", 61'000);
    const Message::List rows{row};
    const Columns<Message> columns{
        {"LOT", "lot"}, {"DUE", "due_ms", plant_field, Align::kRight}, {"AREA", "area"}};
    Screen people(false);
    show_rows(people.context, rows, columns);
    QCOMPARE(people.text(), "LOT            DUE  AREA\nPa-1  0 d 00:01:01  –\n");
    Screen programs(true);
    show_rows(programs.context, rows, columns);
    QCOMPARE(programs.text(), "{\"lot\":\"Pa-1\",\"due_ms\":61000}\n");
  }

  void options_areCompletedAndPassedToTheCommand() {
    CLI::App app;
    Invocation invocation;
    const auto greet =
        add_command(app, invocation, "greet", "Greet", refuse_unless_hello, {.changes = true});
    greet->add_option("WORD", greet.options.word);
    app.parse("greet hello");
    QVERIFY(invocation.changes && !invocation.foresees);
    QVERIFY(invocation.prepare(invocation, {}).has_value());
    task::Scheduler scheduler;
    std::optional<Exit> exit;
    scheduler.spawn(run_into(&exit, &invocation));
    scheduler.run(MonotonicTime{});
    QCOMPARE(exit, Exit::kOk);
  }
};

QTEST_GUILESS_MAIN(TstCliShow)
#include "tst_cli_show.moc"
