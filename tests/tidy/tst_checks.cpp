// Goal: each house rule that a machine checks is seen to object to a bad sample and to accept a
// good one. Method: the pure check functions are fed small texts, written here.
#include <QTest>

#include "tidy/checks.h"
#include "tidy/public_calls.h"

using namespace cohort::tidy;

namespace {

std::string repeated(const std::string& line, std::size_t count) {
  std::string text;
  for (std::size_t i = 0; i < count; ++i) text += line;
  return text;
}

/// A function whose length, from its signature to its brace, is `lines`.
std::string function_of(std::size_t lines) {
  return "void f() {\n" + repeated("  g();\n", lines - 2) + "}\n";
}

Layers sample_layers(Findings& findings) {
  return Layers::parse("cmake/layers.txt",
                       "# layer | folder | uses\n"
                       "base | platform/base/ |\n"
                       "core | platform/core | base\n"
                       "net | platform/net | base\n"
                       "store | platform/store | base\n"
                       "store_sqlite | platform/store/sqlite | base store\n"
                       "services | services | base\n"
                       "examples | platform/examples | base\n",
                       findings);
}

Findings includes(const std::string& file, const std::string& text) {
  Findings findings;
  const Layers layers = sample_layers(findings);
  return check_includes(file, text, layers);
}

/// What references may lead to.
const std::map<std::string, std::string> kPages{
    {"docs/guarantees.md", "| id | promise |\n| G8, G9 | G7 no more |\n| M7.safe | |\n"},
    {"tests/scenarios/field/F07_deaf.txt", ""}};

}  // namespace

class TstChecks : public QObject {
  Q_OBJECT
 private slots:
  void codeOnly_blanksCommentsAndLiterals_keepsLines() {
    const std::string text = "a(\"x{\\\"\"); // {\n/* {\n */ b('{', 1'000); R\"(}{)\";\n";
    const std::string code = code_only(text);
    QCOMPARE(code.size(), text.size());
    QCOMPARE(code.find('{'), std::string::npos);
    QCOMPARE(lines_of(code).size(), std::size_t{3});
    QVERIFY(code.find("1'000") != std::string::npos);
  }

  void service_isUsedOnlyThroughItsApi() {
    const auto count = [](const std::string& file, const std::string& header) {
      return check_service_includes(file, "#include \"services/" + header + "\"\n").size();
    };
    QCOMPARE(count("services/programs/cli/a.cpp", "clients/alarms/api.h"), 0u);
    QCOMPARE(count("services/running/alarms/a.cpp", "clients/gateways/forwarding/api.h"), 0u);
    QCOMPARE(count("services/running/alarms/sub/a.cpp", "running/alarms/service.h"), 0u);
    QCOMPARE(count("services/running/news/a.cpp", "clients/news/bodies.h"), 0u);
    QCOMPARE(count("services/running/alarms/a.cpp", "clients/operators/roles.h"), 0u);
    QCOMPARE(count("services/programs/app/a.cpp", "running/alarms/service.h"), 0u);
    QCOMPARE(count("tests/unit/a.cpp", "running/alarms/service.h"), 0u);
    QCOMPARE(count("services/running/news/a.cpp", "running/alarms/service.h"), 1u);
    QCOMPARE(count("services/running/member/a.h", "clients/news/bodies.h"), 1u);
    QCOMPARE(count("console/app/a.cpp", "running/scheduling/state/a.h"), 1u);
    QCOMPARE(count("services/running/news_feed/a.cpp", "clients/news/bodies.h"), 1u);
    QCOMPARE(count("services/programs/cli/a.cpp", "running/gateways/mes/a.h"), 1u);
    QCOMPARE(count("services/programs/cli/a.cpp", "clients/alarms/old_api.h"), 1u);
    QCOMPARE(count("services/programs/cli/a.cpp", "unlisted/a.h"), 1u);
    // A part includes only the parts before it.
    QCOMPARE(count("services/planning/a.cpp", "plant_book/a.h"), 0u);
    QCOMPARE(count("services/plant_book/a.cpp", "clients/news/api.h"), 1u);
    QCOMPARE(count("services/clients/news/a.cpp", "running/news/service.h"), 1u);
    QCOMPARE(count("services/planning/a.cpp", "running/member/a.h"), 1u);
    QCOMPARE(count("services/running/news/a.cpp", "programs/app/a.h"), 1u);
  }

  void fileLength_atLimit_isAccepted() {
    QVERIFY(check_file_length("platform/x.cpp", repeated("x\n", kFileLines)).empty());
    QVERIFY(check_file_length("tests/x.cpp", repeated("x\n", kTestFileLines)).empty());
  }
  void fileLength_aboveLimit_isRefused() {
    QCOMPARE(check_file_length("platform/x.cpp", repeated("x\n", kFileLines + 1)).size(), 1u);
    QCOMPARE(check_file_length("tests/x.cpp", repeated("x\n", kTestFileLines + 1)).size(), 1u);
  }

  void functionLength_atLimit_isAccepted() {
    QVERIFY(check_function_length("x.cpp", function_of(kFunctionLines)).empty());
  }
  void functionLength_aboveLimit_isRefused_data() {
    QTest::addColumn<QString>("text");
    const std::string body = repeated("  g();\n", kFunctionLines);
    QTest::newRow("free") << QString::fromStdString("void f() {\n" + body + "}\n");
    QTest::newRow("in a namespace")
        << QString::fromStdString("namespace a::b {\nint f(int x) noexcept {\n" + body + "}\n}\n");
    QTest::newRow("member") << QString::fromStdString(
        "struct A final : B {\n public:\n  void f() const {\n" + body + "}\n};\n");
    QTest::newRow("constructor") << QString::fromStdString("A::A(int x) : B(x), c_{x}, d_(x) {\n" +
                                                           body + "}\n");
    QTest::newRow("template") << QString::fromStdString("template <typename T>\nT f(T x) -> T {\n" +
                                                        body + "}\n");
    QTest::newRow("operator") << QString::fromStdString("bool operator==(A a, A b) {\n" + body +
                                                        "}\n");
    QTest::newRow("after a table")
        << QString::fromStdString("const int t[] = {\n1,\n2};\nvoid f() {\n" + body + "}\n");
  }
  void functionLength_aboveLimit_isRefused() {
    QFETCH(QString, text);
    QCOMPARE(check_function_length("x.cpp", text.toStdString()).size(), 1u);
  }
  void functionLength_longTablesAndClasses_areAccepted() {
    const std::string rows = repeated("  {1, \"two\"},\n", 200);
    QVERIFY(check_function_length("x.cpp", "constexpr Row kRows[] = {\n" + rows + "};\n").empty());
    const std::string members = repeated("  void f() { g(); }\n", 200);
    QVERIFY(check_function_length("x.h", "class A {\n" + members + "};\n").empty());
  }

  void leftovers_withoutIssue_areRefused() {
    const std::string word = std::string("TO") + "DO";
    QCOMPARE(check_no_leftovers("x.cpp", "// " + word + ": later\n").size(), 1u);
    QVERIFY(check_no_leftovers("x.cpp", "// " + word + "(#12): later\n").empty());
    QVERIFY(check_no_leftovers("x.cpp", "int my" + word + "s;\n").empty());
  }

  void machinePaths_areRefused() {
    const std::string path = std::string("/wo") + "rk/main/x";
    QCOMPARE(check_no_machine_paths("x.md", "see " + path + "\n").size(), 1u);
    QVERIFY(check_no_machine_paths("x.md", "see platform" + path + "\n").empty());
  }

  void header_withoutGuard_isRefused() {
    QCOMPARE(check_pragma_once("x.h", "/// About.\n#include <a>\n").size(), 1u);
    QVERIFY(check_pragma_once("x.h", "/// About.\n#pragma once\n#include <a>\n").empty());
  }

  void ownHeader_notFirst_isRefused() {
    QCOMPARE(check_own_header_first("a/x.cpp", "#include <b>\n#include \"a/x.h\"\n").size(), 1u);
    QVERIFY(
        check_own_header_first("a/x.cpp", "// Why.\n#include \"a/x.h\"\n#include <b>\n").empty());
  }

  void coroutines_hazards_areRefused_data() {
    QTest::addColumn<QString>("text");
    QTest::newRow("captures") << "Task f() { co_await run([p] { g(p); }); }";
    QTest::newRow("captures by reference")
        << "Task f() { auto x = co_await run(1, [&](int) { g(); }); }";
    QTest::newRow("aggregate") << "Task f() { co_await go(Args{n, 3}); }";
    QTest::newRow("bare braces") << "Task f() { if (co_await go({n, 3})) g(); }";
    QTest::newRow("coroutine lambda") << "void f() { auto t = [p]() -> Task { co_return; }; }";
    QTest::newRow("loop over the site view")
        << "Task f() { for (auto site : process.sites().members) { co_await ask(site); } }";
    QTest::newRow("returned lambda")
        << "auto f() { return [=](int x) mutable -> Task { co_await g(x); }; }";
  }
  void coroutines_hazards_areRefused() {
    QFETCH(QString, text);
    QCOMPARE(check_coroutines("x.cpp", text.toStdString()).size(), 1u);
  }
  void coroutines_namedFirst_areAccepted() {
    const std::string good =
        "Task f() { Args args{n, 3}; auto run = [p] { g(p); }; co_await go(args, table[i](2), "
        "run);\n"
        "  auto root = [](P p) -> Task { co_await p.done(); }; for (auto& [a, b] : map) g(a); }";
    QVERIFY(check_coroutines("x.cpp", good).empty());
  }

  void consoleText_thatQtMayInterpret_isFound() {
    for (const char* bad :
         {"auto* label = new QLabel(this);", "button->setToolTip(reason);",
          "QToolTip::showText(at, reason);", "QMessageBox::warning(this, title, reason);",
          "form->addRow(reason, field);", "label->setTextFormat(Qt::RichText);",
          "case Qt::ToolTipRole: return reason; default: return toolTipText(other);"}) {
      QVERIFY2(check_console_text("console/pages/x.cpp", bad).size() == 1, bad);
      QVERIFY2(check_console_text("console/pages/common/label.cpp", bad).empty(), bad);
      QVERIFY2(check_console_text("tests/console/x.cpp", bad).empty(), bad);
    }
  }
  void consoleText_shownLiterally_isAccepted() {
    const std::string good =
        "auto* label = new Label(this);  // not a QLabel\n"
        "setTip(label, reason);\n"
        "case Qt::ToolTipRole:\n  return toolTipText(reason);\n";
    QVERIFY(check_console_text("console/pages/x.cpp", good).empty());
  }

  void messageSearches_areRefused_data() {
    QTest::addColumn<QString>("text");
    QTest::newRow("find") << R"(if (text.find("log in again") != npos) f();)";
    QTest::newRow("contains") << R"(f(found->second.contains("of this type"));)";
    QTest::newRow("one word in an error") << R"(f(last_error_.contains("device"));)";
    QTest::newRow("result") << R"(f(reply.error().text.ends_with("S9F1"));)";
    QTest::newRow("pointer") << R"(f(hold->reason.starts_with(prefix));)";
    QTest::newRow("field of a row") << R"(f(row.text("error").contains("T3"));)";
    QTest::newRow("exception") << R"(f(error.what().contains("busy"));)";
    QTest::newRow("label") << R"(f(text.starts_with("TLS: "));)";
    QTest::newRow("concatenated") << R"(f(all.rfind(name + ": it asked to leave"));)";
    QTest::newRow("constant") << R"(constexpr auto kFull = "queue is full"; f(x.contains(kFull));)";
    QTest::newRow("Qt") << R"(f(words.indexOf(QStringLiteral("no quorum")));)";
    QTest::newRow("Qt, alarm") << R"(f(alarm.text.startsWith(held));)";
    QTest::newRow("Qt, camel case") << R"(f(leftReason.endsWith(u"exited"));)";
    QTest::newRow("several lines") << "f(words.contains(\n    u\"process has exited\"));";
    QTest::newRow("Qt pattern") << R"(static const QRegularExpression kHeld("^queue time");)";
    QTest::newRow("std::regex") << R"(f(std::regex_search(text, std::regex("is on hold")));)";
    QTest::newRow("C") << R"(f(std::strstr(text, "timed out"));)";
    QTest::newRow("comparison") << R"(f(error.text == "no answer");)";
    QTest::newRow("sentence") << R"(f(text != QStringLiteral("the tool is off-line"));)";
  }
  void messageSearches_areRefused() {
    QFETCH(QString, text);
    const std::string source = text.toStdString();
    QCOMPARE(check_message_searches("services/a.cpp", source).size(), 1u);
    QVERIFY(check_message_searches("services/catalog/released_texts.cpp", source).empty());
    QVERIFY(check_message_searches("tests/unit/a.cpp", source).empty());
  }
  void searchesInNamesAndContainers_areAccepted() {
    const std::string good = R"(
      // reason.contains("in a comment")
      f(alarm.starts_with("lot."), key.startsWith(u"lot "), remarks.find(station));
      f(reason.find('\n'), error.cause == kLinkLost, reason == other.reason, state == "on hold");
      f(reader.find(key, "a list of IDs"), list.split(", "), QRegularExpression("[^a-z]+"));)";
    QVERIFY(check_message_searches("services/a.cpp", good).empty());
  }
  void exception_needsAReason_andAMatch() {
    const Findings found =
        check_message_searches("a.cpp", "f(why.contains(\"x\"));\nf(why.contains(\"y\"));");
    const Findings rest = without_exceptions(found, "list", "# note\n\na.cpp | \"x\" | foreign\n");
    QCOMPARE(rest.size(), 1u);
    QCOMPARE(rest[0].line, 2u);
    for (const char* line : {"a.cpp | \"x\"", "a.cpp | \"x\" | ", "b.cpp | \"x\" | foreign"})
      QCOMPARE(without_exceptions(found, "list", line).size(), 3u);
  }

  void commentsOnly_blanksCodeAndLiterals_keepsLines() {
    QCOMPARE(comments_only("int a; // b \"c\"\n\"// d\" /* e\n*/ f\n"),
             std::string("       // b \"c\"\n       /* e\n*/  \n"));
    QCOMPARE(script_comments_only("a # b\n# c\nd#e\n"), std::string("  # b\n# c\n   \n"));
  }

  void references_thatSayOfWhatTheyAre_areAccepted_data() {
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("text");
    QTest::newRow("guarantees") << "services/a.h"
                                << "/// By guarantees G8, G9 and M7.safe.\n";
    QTest::newRow("over two lines") << "services/a.h"
                                    << "/// By guarantee\n/// G8.\n";
    QTest::newRow("scenario") << "tests/lab/a.cpp"
                              << "// As scenario F7, or scenario F07.\n";
    QTest::newRow("its own name") << "tests/scenarios/field/F07_deaf.txt"
                                  << "# F07 (issue 3)\n";
    QTest::newRow("standard") << "services/a.h"
                              << "/// After SEMI E10.\n";
    QTest::newRow("quoted") << "services/a.h"
                            << "/// \"waiting at S3\", `T1`\n";
    QTest::newRow("code") << "services/a.h"
                          << "int H12 = f(\"H12\");\n";
    QTest::newRow("items and timers") << "stations/a.h"
                                      << "/// L2 of a U1; within T3.\n";
    QTest::newRow("page") << "services/a.h"
                          << "/// See docs/guarantees.md, guarantees.md.\n";
  }
  void references_thatSayOfWhatTheyAre_areAccepted() {
    QFETCH(QString, file);
    QFETCH(QString, text);
    References references(kPages);
    const Findings findings = references.check(file.toStdString(), text.toStdString());
    QVERIFY2(findings.empty(), findings.empty() ? "" : findings.front().what.c_str());
  }
  void references_toNothing_areRefused_data() {
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("text");
    QTest::newRow("bare") << "services/a.h"
                          << "\n/// No circle can form (G8).\n";
    QTest::newRow("no such guarantee") << "services/a.h"
                                       << "\n/// By guarantee G7.\n";
    QTest::newRow("no such scenario") << "tests/lab/a.cpp"
                                      << "\n// As scenario G8.\n";
    QTest::newRow("of another sentence") << "services/a.h"
                                         << "\n/// By guarantee. Then G8.\n";
    QTest::newRow("ruling") << "services/a.h"
                            << "\n/// By platform ruling 14.\n";
    QTest::newRow("no such page") << "services/a.h"
                                  << "\n/// See docs/rulings.md.\n";
    QTest::newRow("timer outside SECS") << "services/a.h"
                                        << "\n/// Longer than T3.\n";
    QTest::newRow("script") << "tests/lab/run"
                            << "\nstart  # as in H12\n";
  }
  void references_toNothing_areRefused() {
    QFETCH(QString, file);
    QFETCH(QString, text);
    References references(kPages);
    const Findings findings = references.check(file.toStdString(), text.toStdString());
    QCOMPARE(findings.size(), 1u);
    QCOMPARE(findings.front().line, 2u);
  }

  void promises_ofOneId_areRefused() {
    QVERIFY(check_promises("p", "| id | promise |\n| G1 | a |\n| G2 | b |\n").empty());
    QCOMPARE(check_promises("p", "| G1 | a |\n| G1 | b |\n").size(), 1u);
  }

  void registers_lackingOrSuperfluousNames_areRefused() {
    const std::map<std::string, std::string> tree{
        {"platform/a.cpp", "PROBE(x ? \"a.one\" : \"a.two\");\n// PROBE(\"a.three\")\n"},
        {"tests/b.cpp", "PROBE(\"b.one\");\n"}};
    const std::string right = "# what they are\na.one 10\na.two  exempt: why\n";
    QVERIFY(check_register("r", right, "PROBE", tree).empty());
    QCOMPARE(check_register("r", "a.one 10\n", "PROBE", tree).size(), 1u);
    const Findings more = check_register("r", right + "a.three 10\n", "PROBE", tree);
    QCOMPARE(more.size(), 1u);
    QCOMPARE(more.front().line, std::size_t{4});
  }

  void testsThatAreNotThere_areRefused() {
    const std::map<std::string, std::string> tree{{"tests/unit/core/tst_cut.cpp", ""}};
    QVERIFY(check_named_tests("docs/a.md", "see tst_cut (core), tst_cut.\n", tree).empty());
    QCOMPARE(check_named_tests("docs/a.md", "see tst_cut, tst_gone\n", tree).size(), 1u);
    QCOMPARE(check_named_tests("docs/a.md", "\ntst_cu\n", tree).front().line, 2u);
  }

  void links_toNothing_areRefused() {
    const std::string page = "# The Title, again\n";
    const ReadFile read = [&page](const std::string& path) {
      return path == "docs/a.md" ? &page : nullptr;
    };
    QVERIFY(
        check_links("docs/b.md", "[a](a.md) [t](a.md#the-title-again) [w](https://x.org/)\n", read)
            .empty());
    QVERIFY(check_links("README.md", "![a](docs/a.md)\n```\n[x](y)\n```\n", read).empty());
    QCOMPARE(check_links("docs/b.md", "[a](docs/a.md)\n", read).size(), 1u);
    QCOMPARE(check_links("docs/b.md", "[a](a.md#nowhere)\n", read).size(), 1u);
  }

  void folders_thatIncludeEachOther_areRefused() {
    std::map<std::string, std::string> tree{{"services/a/a.h", "#include \"services/b/b.h\"\n"},
                                            {"services/a/c.h", "#include \"services/a/a.h\"\n"},
                                            {"services/b/b.h", "\n"}};
    QVERIFY(check_folders(tree).empty());
    tree["services/b/d.cpp"] = "#include \"services/a/c.h\"\n";
    QCOMPARE(check_folders(tree).size(), 2u);
  }

  void layers_unknownUse_isRefused() {
    Findings findings;
    Layers::parse("l", "a | a/ | b\n", findings);
    QCOMPARE(findings.size(), 1u);
    Layers::parse("l", "nonsense\n", findings);
    QCOMPARE(findings.size(), 2u);
  }
  void includes_againstTheLayers_areRefused_data() {
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("include");
    QTest::newRow("upwards") << "platform/base/a.h"
                             << "\"platform/core/b.h\"";
    QTest::newRow("sideways") << "platform/core/a.h"
                              << "\"platform/net/b.h\"";
    QTest::newRow("nested") << "platform/store/a.h"
                            << "\"platform/store/sqlite/b.h\"";
    QTest::newRow("not from the root") << "platform/core/a.h"
                                       << "\"b.h\"";
    QTest::newRow("in no layer") << "tools/a.h"
                                 << "\"platform/base/b.h\"";
    QTest::newRow("asio in the core") << "platform/core/a.h"
                                      << "<boost/asio.hpp>";
    QTest::newRow("qt in a service") << "services/a.h"
                                     << "<QString>";
    QTest::newRow("sqlite outside its folder") << "platform/store/a.h"
                                               << "<sqlite3.h>";
    QTest::newRow("thread in a service") << "services/a.h"
                                         << "<thread>";
    QTest::newRow("hash order") << "platform/core/a.h"
                                << "<unordered_map>";
    QTest::newRow("files in base") << "platform/base/a.h"
                                   << "<fstream>";
  }
  void includes_againstTheLayers_areRefused() {
    QFETCH(QString, file);
    QFETCH(QString, include);
    const std::string text = "#include " + include.toStdString() + "\n";
    QCOMPARE(includes(file.toStdString(), text).size(), 1u);
  }
  void includes_withinTheLayers_areAccepted() {
    QVERIFY(
        includes("platform/core/a.h", "#include <map>\n#include \"platform/base/b.h\"\n").empty());
    QVERIFY(includes("platform/store/sqlite/a.h",
                     "#include <sqlite3.h>\n#include \"platform/store/b.h\"\n")
                .empty());
    QVERIFY(includes("platform/examples/x/a.cpp", "#include \"b.h\"\n").empty());
    QVERIFY(includes("services/x/adapters/a.h", "#include <boost/asio.hpp>\n#include <thread>\n")
                .empty());
  }

  void coreSymbols_thatReachOutside_areRefused_data() {
    QTest::addColumn<QString>("symbol");
    for (const char* symbol :
         {"std::chrono::_V2::steady_clock::now()", "socket", "pthread_create", "rand", "getenv",
          "fopen", "std::cout", "std::random_device::_M_getval()",
          "std::basic_ofstream<char, std::char_traits<char> >::open(char const*)"}) {
      QTest::newRow(symbol) << symbol;
    }
  }
  void coreSymbols_thatReachOutside_areRefused() {
    QFETCH(QString, symbol);
    const std::string output = "a.o:\n                 U " + symbol.toStdString() + "\n";
    QCOMPARE(check_core_symbols("libcore.a", output).size(), 1u);
  }
  void coreSymbols_ofMemoryAndOwnLayers_areAccepted() {
    const std::string output =
        "                 U memcpy\n"
        "                 U operator new(unsigned long)\n"
        "                 U std::expected<int, cohort::Error> cohort::wire::decode(int)\n"
        "                 U cohort::assertion_failed(char const*, char const*, char const*, int)\n";
    QVERIFY(check_core_symbols("libcore.a", output).empty());
  }

  void paperMap_withRowsAsTheyShouldBe_isAccepted() {
    const std::map<std::string, std::string> tree{{"platform/core/a.h", ""},
                                                  {"tests/unit/tst_a.cpp", "  void b_c() {\n"}};
    QVERIFY(
        check_paper_map("m.md", "| 1 | x | `platform/core` | `tst_a::b_c` |\n", 1, tree).empty());
    QVERIFY(check_paper_map("m.md", "| 1 | x | - | Not built yet |\n", 1, tree).empty());
    QCOMPARE(check_paper_map("m.md", "| 1 | x | `platform/b.h` | `tst_a::b_c` |\n", 1, tree).size(),
             1u);
    QCOMPARE(check_paper_map("m.md", "| 1 | x | - | `tst_a::b` |\n", 1, tree).size(), 1u);
    QCOMPARE(check_paper_map("m.md", "| 1 | x | `platform/core/a.h` | - |\n", 1, tree).size(), 1u);
    QCOMPARE(check_paper_map("m.md", "| 2 | x | - | Not built yet |\n", 2, tree).size(), 2u);
  }

  void listing_thatIsNotItsFile_isRefused() {
    const std::map<std::string, std::string> tree{{"a.cpp", "int a;\nint b;\n"}};
    const std::string named = "See [a.cpp](../a.cpp).\n\n";
    QVERIFY(check_listings("p.md", named + "```cpp\nint b;\n```\n", tree).empty());
    QCOMPARE(check_listings("p.md", named + "```cpp\nint c;\n```\n", tree).size(), 1u);
    QCOMPARE(check_listings("p.md", "```cpp\nint b;\n```\n", tree).size(), 1u);
    QVERIFY(check_listings("p.md", "```text\nwhatever\n```\n", tree).empty());
  }

  void publicCalls_areThoseThatReachThePlatform() {
    const auto names = [](const std::string& header) {
      std::string text;
      for (const PublicCall& call : public_calls(header)) text += call.name + " ";
      return text;
    };
    QCOMPARE(names("namespace a {\nTask<int> ask(client::Process& process, int b = f(1));\n"
                   "int plain(int x);\n}\n"),
             std::string("ask "));
    QCOMPARE(
        names("class [[nodiscard]] Tool {\n public:\n  explicit Tool(client::Process& process)\n"
              "      : a_{1}, b_{2} {}\n  ~Tool();\n  void go(int a);\n  void go();\n"
              "  int size() const { return 1; }\n  std::function<void(int)> on_change;\n"
              "  struct Options { int f(int); };\n private:\n  void hide();\n};\n"),
        std::string("Tool::go Tool::size "));
    QCOMPARE(names("class Work {\n public:\n  explicit Work(int a);\n  task::Task<int> ask();\n"
                   "  int number() const;\n};\n"),
             std::string("Work::ask Work::number "));
    QCOMPARE(names("struct Table {\n  void put(int x);\n};\n"), std::string());
    QCOMPARE(names("/// Private\n/// to platform/tools.\nvoid ask(client::Process& process);\n"),
             std::string());
  }
};

QTEST_GUILESS_MAIN(TstChecks)
#include "tst_checks.moc"
