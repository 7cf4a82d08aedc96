// A limit in a sheet is read as its author meant it, or refused.
#include <fmt/format.h>

#include <QtTest>
#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

#include "platform/base/rng.h"
#include "unit/stations/sheet_outcome.h"
#include "unit/table_files/sample_workbook.h"

namespace {

using namespace cohort;
using namespace cohort::test_sheets;

SheetOutcome convert_spec(const std::string& cell, const std::string& parameter = "Value",
                          const SheetOptions& options = {}, const std::string& old_text = {}) {
  return convert_files(
      {{"flow.csv", fmt::format("Op,Title,Tool,Minutes,Parameter,Spec\n1,Etch,A,5,{},\"{}\"\n",
                                parameter, cell)}},
      options, old_text);
}

QString describe_measurements(const stations::StepSpec& spec) {
  std::string text;
  for (const stations::PlannedMeasurement& planned : spec.measures) {
    const stations::Measurement& each = planned.quantity;
    text += each.is_pass_fail() ? "pass/fail;"
                                : fmt::format("{:g} {:g} {};", each.low, each.high, each.unit);
  }
  return QString::fromStdString(text);
}

/// Ways to write a limit. {0} and {1} are numbers, and {2} is the unit.
struct Phrasing {
  enum class Meaning : std::uint8_t { kAtMost, kAtLeast, kRange, kTolerance, kOutside };
  Meaning meaning;
  const char* patterns;  ///< Separated by " | ".
};

std::vector<Phrasing> list_phrasings() {
  using enum Phrasing::Meaning;
  return {
      {kAtMost,
       "< {0}{2} | <={0}{2} | ≤ {0}{2} | =< {0}{2} | ＜{0}{2} | max {0}{2} | Max: {0}{2} | {0}{2} "
       "max | {0}{2} (max) | {0}{2}, max | {0}{2} or less | {0}{2} and below | up to {0}{2} | NMT "
       "{0}{2} | NMT{0}{2} | not more than {0}{2} | no more than {0}{2} | not greater than {0}{2} "
       "| no higher than {0}{2} | not above {0}{2} | not > {0}{2} | never >{0}{2} | !> {0}{2} | "
       "must not exceed {0}{2} | shouldn't be more than {0}{2} | not\nmore than {0}{2} | "
       "{0}{2}\nor less | reject if > {0}{2} | Fail: > {0}{2} | > {0}{2} fails | > {0}{2} (reject) "
       "| > {0}{2} = NG | Hold when above {0}{2} | {0}{2} > x | USL {0}{2} | Limit = {0}{2} | "
       "under {0}{2} | höchstens {0}{2} | nicht > {0}{2} | nicht mehr als {0}{2} | {0}{2} maximal "
       "| bis {0}{2} | Obergrenze: {0}{2} | pas plus de {0}{2} | pas > {0}{2} | {0}{2} maxi | no "
       "más de {0}{2} | no superior a {0}{2} | non > {0}{2} | non oltre {0}{2} | niet > {0}{2} | "
       "не более {0}{2} | не > {0}{2} | enintään {0}{2} | {0}{2}以下 | 不大于{0}{2} | 不 > {0}{2} "
       "| 最大{0}{2} | {0}{2} 이하 | > {0}{2} 不可 | {0}{2} 未満 | > {0}{2} reclean | > {0}{2} "
       "(Nacharbeit) | > {0}{2} call engineer"},
      {kAtLeast,
       "> {0}{2} | >= {0}{2} | ≥{0}{2} | => {0}{2} | min. {0}{2} | {0}{2} min | {0}{2} minimum | "
       "{0}{2}+ | {0}{2} or more | {0}{2} at least | {0}{2} and up | {0}{2} or better | at least "
       "{0}{2} | NLT {0}{2} | not less than {0}{2} | not below {0}{2} | not < {0}{2} | no lower "
       "than {0}{2} | ≮ {0}{2} | scrap below {0}{2} | < {0}{2} is a failure | over {0}{2} | {0}{2} "
       "< | LSL={0}{2} | mindestens {0}{2} | ab {0}{2} | nicht unter {0}{2} | nie < {0}{2} | au "
       "moins {0}{2} | al menos {0}{2} | almeno {0}{2} | не менее {0}{2} | {0}{2}以上 | "
       "不小于{0}{2} | {0}{2} 이상"},
      {kRange,
       "{0}-{1}{2} | {0} - {1}{2} | {0}{2}-{1}{2} | {0} – {1}{2} | {0}..{1}{2} | {0} … {1}{2} | "
       "{0} to {1}{2} | {0}～{1}{2} | between {0} and {1}{2} | from {0} to {1}{2} | {0} < x < "
       "{1}{2} | > {0}{2} and < {1}{2} | min {0}{2}, max {1}{2} | min {0}{2}\nmax {1}{2} | min {0} "
       "max {1}{2} | > {0}{2} (max {1}{2}) | < {1}{2} (> {0}) | < {1}{2}, > {0}{2} | {0} / {1}{2} "
       "| [{0}, {1}]{2} | {0} bis {1}{2} | de {0} à {1}{2} | от {0} до {1}{2}"},
      {kTolerance,
       "{1} ± {0}{2} | {1}{2}±{0}{2} | {1} +/- {0}{2} | {1} +- {0}{2} | {1} +{0}/-{0}{2} | {1} "
       "(±{0}){2} | {1}{2} (± {0}{2}) | ({1} ± {0}){2} | {1} ± {0}{2} (center) | {1} plus or minus "
       "{0}{2} | within {0}{2} of {1}{2}"},
      {kOutside,
       "not {0}-{1}{2} | outside {0} to {1}{2} | < {0}{2} or > {1}{2} | außerhalb {0}-{1}{2} | "
       "buiten {0}-{1}{2} | {0}-{1}{2} 제외"},
  };
}

/// Ways to write a sign in LaTeX, HTML and Unicode. The inexact ones must not be read as limits.
struct Sign {
  const char* plain;
  const char* spellings;  ///< Separated by " | ".
  const char* inexact;
};

constexpr std::array<Sign, 3> kSigns{
    {{"<",
      R"($<$ | $\leq$ | \le  | \leqslant  | \textless{} | &lt; | &le; | &#8804; | &#x3C; | ⩽ | ﹤ | ＜)",
      R"($\lesssim$ | \ll  | \ngtr  | &amp;lt; | &lesssim; | ≲ | ≪ | ≯)"},
     {">", R"($>$ | $\geq$ | \ge  | \textgreater{} | &gt; | &ge; | &#x2265; | ⩾ | ﹥ | ≧)",
      R"($\gtrsim$ | \gg  | \nless  | &nlt; | ≳ | ≫ | ≮)"},
     {"±", R"($\pm$ | \pm  | \textpm{} | &plusmn; | &#177; | ＋／－)", R"($\mp$ | ∓)"}}};

std::string pick_spelling(const char* spellings, Rng& random) {
  const QStringList all = QString(spellings).split(" | ");
  return all[static_cast<qsizetype>(random.next() % static_cast<std::size_t>(all.size()))]
      .toStdString();
}

/// Rewrites the signs, exponents and units of a cell as a paper or web page would.
std::string add_markup(const std::string& cell, Rng& random) {
  QString text = QString::fromStdString(cell);
  const auto respell = [&](const char* plain, const char* spellings) {
    text.replace(plain, QString::fromStdString(pick_spelling(spellings, random)));
  };
  for (const Sign& sign : kSigns) respell(sign.plain, sign.spellings);
  respell("x10^4", R"($\times 10^{4}$ | &times;10<sup>4</sup>)");
  respell(" µm", R"( $\mu$m | \,\mathrm{\mu m} | &nbsp;&micro;m)");
  respell(" nA", R"(~nA | \,\text{nA} | &#160;nA)");
  respell(",5", "{,}5 | ,5");
  respell("\n", "<br> | <br />");
  return text.toStdString();
}

struct WrittenNumber {
  std::string text;
  double value;
};

WrittenNumber write_number(int digits, int style) {
  const std::vector<WrittenNumber> forms{{fmt::format("{}", digits), 1.0 * digits},
                                         {fmt::format("{}.5", digits), digits + 0.5},
                                         {fmt::format("{},5", digits), digits + 0.5},
                                         {fmt::format("{}e-3", digits), digits * 1e-3},
                                         {fmt::format("{}x10^4", digits), digits * 1e4},
                                         {fmt::format("{}×10⁻²", digits), digits * 1e-2},
                                         {fmt::format("{} 000", digits), digits * 1e3}};
  return forms.at(static_cast<std::size_t>(style));
}

bool is_near(double found, double right) {
  return found == right || std::abs(found - right) <= 1e-9 * std::abs(found);
}

constexpr std::string_view kStyles =
    "<numFmts><numFmt numFmtId='164' formatCode='0000'/><numFmt numFmtId='165' formatCode='\"&lt; "
    "\"0'/></numFmts>"
    "<fonts><font><strike val='0'/></font><font><strike/></font></fonts>"
    "<cellXfs><xf/><xf fontId='1'/><xf numFmtId='2'/><xf numFmtId='164'/><xf "
    "numFmtId='165'/></cellXfs>"
    "<dxfs><dxf><font><strike/></font></dxf></dxfs>";
enum Style : std::uint8_t { kPlain, kStruck, kTwoDecimals, kFourDigits, kWithPrefix };

std::string text_run(const std::string& text, const std::string& look = {}) {
  return fmt::format("<r><rPr>{}</rPr><t>{}</t></r>", look, text);
}
std::string runs_cell(const std::string& runs, Style style = kPlain) {
  return fmt::format("<c s='{}' t='inlineStr'><is>{}</is></c>", int{style}, runs);
}
std::string plain_cell(const std::string& text, Style style = kPlain) {
  return runs_cell("<t>" + text + "</t>", style);
}
std::string number_cell(double value, Style style = kPlain) {
  return fmt::format("<c s='{}'><v>{}</v></c>", int{style}, value);
}

/// Converts a workbook with the columns Op, Tool, Title, Parameter, Spec, Min and Max.
SheetOutcome convert_workbook(const std::string& rows, table::SampleWorkbook book = {},
                              const std::string& old_text = {}) {
  book.rows = "<row>";
  for (const char* heading : {"Op", "Tool", "Title", "Parameter", "Spec", "Min", "Max"})
    book.rows += plain_cell(heading);
  book.rows += "</row>" + rows;
  book.styles = kStyles;
  return convert_files({{"line.xlsx", book.bytes()}},
                       {.sheets = {"routes=Data"}, .defaults = {"routes.Time=5 min"}}, old_text);
}

std::string measuring_row(const std::string& limits, const std::string& op = number_cell(10)) {
  return "<row>" + op + plain_cell("A") + plain_cell("Etch") + plain_cell("Tox") + limits +
         "</row>";
}

}  // namespace

class SheetLimitsTest : public QObject {
  Q_OBJECT

 private slots:
  void any_phrasing_is_read_correctly_or_refused() {
    using enum Phrasing::Meaning;
    constexpr double kNone = stations::Measurement::kNoLimit;
    Rng random(100);
    const auto pick = [&random](std::initializer_list<std::string_view> texts) {
      return *(texts.begin() + random.next() % texts.size());
    };
    int understood = 0;
    int understood_with_markup = 0;
    for (int round = 0; round < 16; ++round) {
      for (const auto& [meaning, patterns] : list_phrasings()) {
        for (const QString& each : QString(patterns).split(" | ")) {
          const std::string pattern = each.toStdString();
          const int style = static_cast<int>(random.next() % 7);
          const WrittenNumber first = write_number(1 + static_cast<int>(random.next() % 40), style);
          const WrittenNumber second =
              write_number(50 + static_cast<int>(random.next() % 900), style);
          const std::string plain = std::string(pick({"", "", "Tox ", "Leakage: "})) +
                                    fmt::format(fmt::runtime(pattern), first.text, second.text,
                                                pick({"", " nA", "nm", " µm", " ohm/sq", " cm-3"}));
          const std::string cell = round < 8 ? plain : add_markup(plain, random);
          const SheetOutcome line = convert_spec(cell, std::string(pick({"Value", ""})));
          if (!line.is_ok) {
            VERIFY_MENTIONS(line.errors, "flow.csv:2:F: ");
            continue;
          }
          std::pair right(first.value, second.value);
          if (meaning == kAtMost) right = {-kNone, first.value};
          if (meaning == kAtLeast) right = {first.value, kNone};
          if (meaning == kTolerance)
            right = {second.value - first.value, second.value + first.value};
          const auto& found = line.spec(1).measures;
          QVERIFY2(meaning != kOutside && found.size() == 1 &&
                       is_near(found[0].quantity.low, right.first) &&
                       is_near(found[0].quantity.high, right.second),
                   qPrintable(cell.c_str() + QString(" is read as ") +
                              describe_measurements(line.spec(1))));
          ++(cell == plain ? understood : understood_with_markup);
        }
      }
    }
    QVERIFY2(understood > 250, qPrintable(QString::number(understood)));
    QVERIFY2(understood_with_markup > 100, qPrintable(QString::number(understood_with_markup)));
  }

  void second_limit_is_never_taken_for_a_remark() {
    for (const Sign& sign : kSigns) {
      const auto convert = [](const QString& spelling) {
        return convert_spec(fmt::format("100 ± 5 nm, {} 2 um", spelling.toStdString()));
      };
      for (const QString& spelling : QString(sign.spellings).split(" | ")) {
        const SheetOutcome line = convert(spelling);
        VERIFY_CONVERTED(line);
        QCOMPARE(describe_measurements(line.spec(1)),
                 describe_measurements(convert(sign.plain).spec(1)));
      }
      for (const QString& spelling : QString(sign.inexact).split(" | ")) {
        QVERIFY2(convert(spelling).errors.contains("flow.csv:2:F: "), qPrintable(spelling));
      }
    }
  }

  void limit_in_any_other_cell_is_checked_or_reported() {
    Rng random(113);
    for (int round = 0; round < 400; ++round) {
      const Sign& sign = kSigns.at(random.next() % kSigns.size());
      const std::string cell = fmt::format(
          "{}{}{} 2{}", pick_spelling(" | Tox  | Etch for 60 s, then check the depth: ", random),
          sign.plain == std::string_view("±") ? "30 " : "",
          pick_spelling(round % 4 == 0 ? sign.inexact : sign.spellings, random),
          pick_spelling(R"( |  nm |  $\mu$m)", random));
      const std::string heading = pick_spelling(
          "Title | Notes | Recipe | Target | Expected | Check | Measurement | Soll", random);
      const SheetOutcome line = convert_files(
          {{"flow.csv", fmt::format("Op,Tool,{},Minutes\n1,A,\"{}\",5\n", heading, cell)}});
      const QString messages = line.warnings + line.errors;
      const bool is_reported = messages.contains("flow.csv:2:C: ") && messages.contains("'< 5 n");
      const bool is_checked = line.limits.contains(QRegularExpression("at most|at least| to "));
      QVERIFY2(is_checked || is_reported,
               qPrintable(QString::fromStdString(heading + ": " + cell + "\n") + messages));
    }
  }

  void limits_that_are_only_shown_cause_one_warning_per_column() {
    const SheetFiles files{{"flow.csv",
                            "Op,Tool,Minutes,Notes\n1,A,5,Rinse slots 1-5 for 2-3 min\n"
                            "2,A,5,Oxide 90-110 nm\n3,A,5,SiO<sub>2</sub> 5 nm -> 2 nm\n"
                            "4,A,5,Bow $\\leq 5$\n5,A,5,No pits > 1 um\n6,A,5,Bake at 90-95 °C\n"
                            "7,A,5,**2-3 um**\n"}};
    const SheetOutcome line = convert_files(files);
    QCOMPARE(line.warnings.count('\n'), 1);
    VERIFY_MENTIONS(line.warnings, "flow.csv:3:D: 'Oxide 90-110 nm' looks like a limit");
    VERIFY_MENTIONS(line.warnings, "(also in rows 5, 8)");
    VERIFY_MENTIONS(line.warnings, "--column 'routes.Instructions=Notes'");
    VERIFY_MENTIONS(line.warnings, "--column 'routes.Spec=Notes'");
    // That option would replace the sheet's own Spec column.
    QVERIFY(!convert_files({{"flow.csv", "Op,Tool,Spec,Notes\n1,A,< 1,Bow < 5 um\n"}})
                 .warnings.contains("routes.Spec="));
    QCOMPARE(convert_files(files, {.columns = {"routes.Instructions=Notes"}}).warnings, QString());
    QCOMPARE(convert_files(files, {}, without_edition(line.text)).warnings, QString());
  }

  void reads_without_a_warning_data() {
    QTest::addColumn<QString>("right");
    for (const auto& [cell, right] : std::initializer_list<std::pair<const char*, const char*>>{
             {"not more than 5 nA", "-inf 5 nA;"},
             {"300 nm or more", "300 inf nm;"},
             {"300 nm min", "300 inf nm;"},
             {"< 10¹⁰ cm⁻²", "-inf 1e+10 cm⁻²;"},
             {"１００±５ nm", "95 105 nm;"},
             {R"($\leq 5$ nm)", "-inf 5 nm;"},
             {R"($30 \pm 2\,\%$)", "29.4 30.6 ;"},
             {R"($< 10^{-3}\ \Omega$)", "-inf 0.001 Ω;"},
             {R"(90-110 $^\circ$C)", "90 110 °C;"},
             {"30 &plusmn; 2; n &gt; 1.4", "28 32 ;1.4 inf ;"},
             {"> 90 and < 110", "90 110 ;"},
             {"15-18.2 MΩ cm", "15 18.2 MΩ cm;"},
             {"Sheet resistance < 50 ohm/sq", "-inf 50 ohm/sq;"},
             {"Schichtdicke 100 ± 5 nm", "95 105 nm;"},
             {"M1 CD 0.5 ± 0.05 um (5 sites)", "0.45 0.55 um;"},
             {"Non-uniformity < 3 %", "-inf 3 %;"},
             {"Max bow < 30 um", "-inf 30 um;"},
             {"< 20 particles (> 0.3 um)", "-inf 20 particles;"},
             {"< 10 defects per wafer", "-inf 10 defects;"},
             {"< 1 nA at -10 V", "-inf 1 nA;"},
             {"100 ± 5 nm, no haze", "95 105 nm;"},
             {"100 ± 5 nm; no haze", "95 105 nm;pass/fail;"},
             {"-5 - -3 V", "-5 -3 V;"},
             {"~100 nm", "-inf inf nm;"},
             {"CD uniformity < 10 nm 3σ", "-inf 10 nm;"},
             {"Bow within 0 ± 50 nm", "-50 50 nm;"},
             {"> 18 MΩ·cm", "18 inf MΩ·cm;"},
             {"90-110 nm (target 100)", "90 110 nm;"},
             {"100 to 1e3", "100 1000 ;"},
             {"0-5e15", "0 5e+15 ;"},
             {"Tox = 25 nm", "-inf inf nm;"},
             {"No SiO2 residue", "pass/fail;"},
             {"Clear at 50x", "pass/fail;"},
             {"Free of particles larger than 1 um", "pass/fail;"}}) {
      QTest::newRow(cell) << right;
    }
  }
  void reads_without_a_warning() {
    const SheetOutcome line = convert_spec(QTest::currentDataTag());
    VERIFY_CONVERTED(line);
    QCOMPARE(line.warnings, QString());
    QTEST(describe_measurements(line.spec(1)), "right");
  }

  void unknown_word_before_a_bound_is_never_silent() {
    VERIFY_MENTIONS(convert_spec("ekki > 5 nA").errors,
                    "flow.csv:2:F: cannot read 'ekki > 5 nA': 'ekki' is not understood; write "
                    "limits like '< 5 nA'");
    VERIFY_MENTIONS(convert_spec("Rauheit < 5 nm", "").warnings,
                    "is read as an upper limit, assuming that 'rauheit'");
    const SheetOutcome confirmed = convert_spec("Rauheit < 5 nm", "Rauheit");
    VERIFY_CONVERTED(confirmed);
    QCOMPARE(confirmed.warnings, QString());
  }

  void one_option_lets_the_operator_judge_unclear_cells() {
    VERIFY_MENTIONS(convert_spec("never above 5 nA").errors, "--unclear routes.Spec=warn");
    const SheetOptions options{.unclear = {"routes.Spec=warn"}};
    const SheetOutcome judged = convert_spec("never above 5 nA", "Leak", options);
    QCOMPARE(describe_measurements(judged.spec(1)), "pass/fail;");
    QVERIFY(judged.spec(1).instructions.contains("Spec: never above 5 nA"));
    VERIFY_MENTIONS(judged.warnings, "2:F: cannot read 'never above 5 nA'");
    for (const char* cell : {"2 um ± 100 nm", "< 15, > 60"}) {
      VERIFY_MENTIONS(convert_spec(cell).errors, "--unclear routes.Spec=warn");
      const SheetOutcome line = convert_spec(cell, "Depth", options);
      QCOMPARE(describe_measurements(line.spec(1)), "pass/fail;");
      QVERIFY(line.spec(1).instructions.contains(cell));
    }
    const SheetOutcome named = convert_spec("Runout < 5 um", "Dial gauge", options);
    QCOMPARE(describe_measurements(named.spec(1)), "-inf 5 um;");
    QVERIFY(named.spec(1).instructions.contains("Spec: Runout < 5 um"));
    VERIFY_MENTIONS(named.warnings, "assuming that 'runout'");
  }

  void plant_without_an_edition_keeps_what_release4_read() {
    const std::string old = without_edition(convert_spec("< 1").text);
    for (const auto& [cell, right] : {std::pair("Per SOP-123", "pass/fail;"),
                                      {"5 min", "-inf inf min;"},
                                      {"Runout < 5 um (dial)", "-inf 5 um;"},
                                      {"Holds for 30 s", "pass/fail;"},
                                      {R"(9 ± 1 nm (qa\tox))", "8 10 nm;"},
                                      {"1 to 2 nm; see WI-12", "1 2 nm;pass/fail;"}}) {
      QVERIFY2(!convert_spec(cell).is_ok, cell);
      const SheetOutcome line = convert_spec(cell, "Value", {}, old);
      VERIFY_CONVERTED(line);
      QCOMPARE(describe_measurements(line.spec(1)), right);
      VERIFY_MENTIONS(line.warnings, "read as in release 0.4");
    }
    for (const char* wrong : {"not above 5 nA", "not\nmore than 5", "reject if > 5", "1-5e15"}) {
      QVERIFY2(!convert_spec(wrong, "Value", {}, old).is_ok, wrong);
    }
  }

  void ambiguous_numbers_are_refused() {
    for (const char* cell :
         {"2.0 ± 0.1 x10^15", "1-5e15", "1-5 x10^15", "1.000 ± 50 nm", "300 min"}) {
      VERIFY_MENTIONS(convert_spec(cell).errors, " may ");
    }
  }

  void cells_for_one_number_take_nothing_else() {
    for (const char* cell : {"5 or more", "5 max", "5^2", "5-10", "5 nicht"}) {
      VERIFY_MENTIONS(
          convert_files({{"f.csv", fmt::format("Op,Tool,Parameter,Min,Max\n1,A,x,{},\n", cell)}})
              .errors,
          "f.csv:2:D: ");
    }
  }

  void lists_every_limit() {
    const SheetOutcome line = convert_files({{"f.csv",
                                              "Op,Tool,Parameter,Spec,Max wait before "
                                              "(h)\n1,A,Tox,100 ± 5% nm,\n2,B,Leak,NMT 5 nA,2\n"}});
    QCOMPARE(line.limits,
             "f.csv:2:D: op 1, Tox: 95 to 105 nm, target 100 (from '100 ± 5% nm')\n"
             "f.csv:3:D: op 2, Leak: at most 5 nA (from 'NMT 5 nA')\n"
             "f.csv:3:E: queue time from op 1 to op 2: at most 120 min\n");
  }

  void workbook_text_is_read_as_displayed() {
    const std::string raised = "<vertAlign val='superscript'/>";
    const std::string corrected = text_run("&lt; ") + text_run("30", "<strike/>") + text_run("27");
    SheetOutcome line = convert_workbook(measuring_row(runs_cell(corrected)));
    QCOMPARE(describe_measurements(line.spec(1)), "-inf 27 ;");
    VERIFY_MENTIONS(line.warnings, "[Data]:2:E: a part of the cell is struck out or raised");
    line = convert_workbook(measuring_row("<c t='s'><v>0</v></c>"),
                            {.strings = "<si>" + corrected + "</si>"});
    QCOMPARE(describe_measurements(line.spec(1)), "-inf 27 ;");
    // Excel gives the cell the font of its first run.
    line = convert_workbook(
        measuring_row(runs_cell("<r><t>&lt; 30</t></r>" + text_run("&lt; 27"), kStruck)));
    QCOMPARE(describe_measurements(line.spec(1)), "-inf 27 ;");
    line = convert_workbook(measuring_row(runs_cell(text_run("&lt; 5x10") + text_run("10", raised) +
                                                    text_run(" /cm") + text_run("2", raised))));
    QCOMPARE(describe_measurements(line.spec(1)), "-inf 5e+10 /cm2;");
  }

  void workbook_ids_keep_their_zeros() {
    const SheetOutcome line = convert_workbook(
        measuring_row(number_cell(5, kTwoDecimals), number_cell(1.1, kTwoDecimals)) +
        measuring_row("", number_cell(12, kFourDigits)));
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().operations, (Texts{"1.10", "0012"}));
    QVERIFY2(!line.warnings.contains("displayed"), qPrintable(line.warnings));
  }

  void workbook_limits_and_ids_that_look_different_are_refused() {
    const auto errors = [](const std::string& limits) {
      return convert_workbook(measuring_row(limits)).errors;
    };
    VERIFY_MENTIONS(errors("<c/><c/>" + number_cell(0.456, kTwoDecimals)),
                    "2:G: '0.456' is displayed as 0.46");
    VERIFY_MENTIONS(errors(number_cell(5, kWithPrefix)), "2:E: '5' is displayed with more");
    VERIFY_MENTIONS(errors(plain_cell("&lt; 5", kStruck)), "2:E: '< 5' is struck out");
    VERIFY_MENTIONS(convert_workbook(measuring_row("", number_cell(10, kStruck))).errors,
                    "2:A: '10' is struck out");
    VERIFY_MENTIONS(convert_workbook("<row hidden='1'>" + measuring_row("").substr(5)).errors,
                    "2:A: '10' is in a hidden row");
    VERIFY_MENTIONS(
        convert_workbook(measuring_row(plain_cell("&lt; 5")),
                         {.columns = "<cols><col min='5' max='6' hidden='true'/></cols>"})
            .errors,
        "2:E: '< 5' is in a hidden row or column");
    VERIFY_MENTIONS(
        convert_workbook(measuring_row("<c/>" + number_cell(5)),
                         {.merged = "<mergeCells><mergeCell ref='F2:G2'/></mergeCells>"})
            .errors,
        "2:F: the cell is merged");
  }

  void plant_without_an_edition_only_warns_about_a_rounded_limit() {
    const auto row = [](Style style) {
      return measuring_row("<c/><c/>" + number_cell(0.456, style));
    };
    const std::string text = without_edition(convert_workbook(row(kPlain)).text);
    const SheetOutcome line = convert_workbook(row(kTwoDecimals), {}, text);
    VERIFY_CONVERTED(line);
    VERIFY_MENTIONS(line.warnings, "is displayed as 0.46");
    QVERIFY(!convert_workbook(row(kStruck), {}, text).is_ok);
  }

  void merged_limits_apply_to_each_of_their_rows() {
    const SheetOutcome line = convert_workbook(
        measuring_row("<c/>" + number_cell(90) + number_cell(110)) + "<row><c/><c/><c/>" +
            plain_cell("Edge") + "</row><row>" + number_cell(20) + "<c/>" + plain_cell("Again") +
            plain_cell("Tox") + "</row>" + measuring_row("", number_cell(30)),
        {.merged = "<mergeCells><mergeCell ref='G2:G4'/><mergeCell ref='F2:F3'/><mergeCell "
                   "ref='B2:B4'/></mergeCells>"});
    VERIFY_CONVERTED(line);
    QCOMPARE(describe_measurements(line.spec(1)), "90 110 ;90 110 ;");
    QCOMPARE(describe_measurements(line.spec(2)), "-inf 110 ;");
    QCOMPARE(describe_measurements(line.spec(3)), "-inf inf ;");
    QCOMPARE(line.model.stations.size(), 1U);
  }
};

QTEST_GUILESS_MAIN(SheetLimitsTest)
#include "tst_sheet_limits.moc"
