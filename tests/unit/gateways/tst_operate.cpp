// Goal: the shared rules of the Operate screen never lose a batch, a scan or a value.
// Method: a session with scripted replies. Its state passes through an encrypted message after
// every input, as it does in a browser.
#include <QtTest>

#include "platform/wire/message_fields.h"
#include "services/clients/authorization/cipher.h"
#include "services/clients/operate/session.h"

using namespace cohort;
using namespace cohort::services::operate;
namespace scheduling = cohort::services::scheduling;

namespace {

PlannedValueRow thickness(int wafers, int sites) {
  return {"t", "nm", std::nullopt, 11.0, std::nullopt, wafers, sites};
}

/// A furnace for three lots, which is selected. Lots named D... have another recipe, and H... is
/// held.
struct Furnace {
  Furnace() { scan("T"); }

  void restore() {
    const services::operators::Cipher cipher(Bytes(32, 7));
    const std::string token = cipher.encrypt("state", wire::to_message(session.state()).encode());
    const auto message = wire::Message::decode(cipher.decrypt("state", token).value_or(Bytes()));
    session = Session(wire::from_message<SessionState>(message.value()).value());
    session.update({.clock = {.now_ms = now_ms, .format = [](std::int64_t) { return "12:00"; }},
                    .refusal = [](const services::catalog::Command&) { return ""; },
                    .request_id = [](const Command&) { return 1; }});
  }
  void answer() {
    while (true) {
      if (const auto text = session.take_scan_request()) {
        session.take_scan(*text == "T" ? scheduling::ScanMatch{*text, {}, false, false, {}}
                                       : scheduling::ScanMatch{{}, *text, false, false, {}});
      } else if (session.take_view_request()) {
        session.take_view(view());
      } else {
        return;
      }
    }
  }
  scheduling::OperateView view() const {
    scheduling::OperateView reply;
    reply.station.emplace().station = "T";
    const auto query = session.view_query().value_or(scheduling::OperateView::Question());
    for (const std::string& name : query.lots) {
      LotStep& lot = reply.lots.emplace_back();
      lot.lot = name;
      lot.recipe = name.starts_with('D') ? "DRIVE" : "OXIDE";
      lot.hold = name.starts_with('H') ? "scratch" : "";
      lot.can_track_in = lot.hold.empty();
      lot.max_batch_lots = 3;
    }
    return reply;
  }
  Message scan(const std::string& text) {
    restore();
    session.scan(text);
    answer();
    return session.screen().message;
  }
  std::string selection() const { return joined(session.state().lot_names); }

  Session session;
  std::int64_t now_ms = 0;
};

}  // namespace

class TstOperate : public QObject {
  Q_OBJECT

 private slots:
  void numbers_mayHaveADecimalComma_andNothingElse() {
    QCOMPARE(parse_typed_number(" 10,5 ").value_or(0), 10.5);
    QCOMPARE(parse_typed_number("-1.5e3").value_or(0), -1500.0);
    QCOMPARE(parse_typed_number("+.5").value_or(0), 0.5);
    for (const char* text :
         {"", "1,800.5", "1 800", "2649-01", "nan", "inf", "1e200", "10 nm", "+-1", "0x10"}) {
      QVERIFY2(!parse_typed_number(text), text);
    }
  }

  void sampledValue_needsItsWafers_andSendsOnlyThose() {
    ValueSheet sheet;
    sheet.set_plan({thickness(1, 2)}, {{1, {}}, {6, {}}});
    QVERIFY(sheet.missing().starts_with("Tap the slot"));
    sheet.set_text({"t", 1, 1}, "99");
    sheet.toggle_wafer("t", 6);
    sheet.set_text({"t", 6, 1}, "11");
    QCOMPARE(sheet.missing(), "Tap the cell of t for slot 6, site 2, and type its value.");
    QCOMPARE(sheet.count_violations(), 0);
    sheet.set_text({"t", 6, 2}, "11,01");
    QCOMPARE(sheet.missing(), "");
    QCOMPARE(sheet.count_violations(), 1);
    QCOMPARE(joined(sheet.items()), "t@6=11,11.01");
  }

  void anyNumberOfSites_growsByALine_andAllowsNoGap() {
    ValueSheet sheet;
    sheet.set_plan({thickness(1, 0)}, {{1, {}}});
    sheet.set_text({"t", 1, 1}, "1");
    QCOMPARE(joined(sheet.items()), "t@1=1");
    sheet.set_text({"t", 1, 5}, "5");
    QCOMPARE(sheet.site_count(thickness(1, 0), 1), 10);
    QVERIFY(sheet.missing().contains("t for slot 1, site 2"));
  }

  void resultFile_isLoadedWholeOrNotAtAll() {
    ValueSheet sheet;
    sheet.set_plan({thickness(1, 2)}, {{1, {}}, {6, {}}});
    QVERIFY(!sheet.load({{"t", 0, {"1", "2"}}}));
    QVERIFY(!sheet.load({{"t", 1, {"1", "2"}}, {"t", 6, {"3", "4", "5"}}}));
    QVERIFY(sheet.is_empty());
    sheet.toggle_wafer("t", 6);
    QVERIFY(sheet.load({{"t", 0, {"1", "2"}}}));
    QCOMPARE(joined(sheet.items()), "t@6=1,2");
    QVERIFY(sheet.load({{"t", 1, {"3", "4"}}}));
    QCOMPARE(joined(sheet.items()), "t@1=3,4");
  }

  void lotThatCannotJoin_isRefusedInRed_andTheBatchIsKept() {
    Furnace furnace;
    furnace.scan("A");
    for (const char* lot : {"D1", "H1"}) QCOMPARE(furnace.scan(lot).tone, Tone::kError);
    for (const char* lot : {"B", "C"}) QCOMPARE(furnace.scan(lot).tone, Tone::kPrompt);
    QVERIFY(furnace.scan("E").text.contains("takes 3 lots"));
    QCOMPARE(furnace.selection(), "A, B, C");
  }

  void oldBatch_isNeitherReplacedNorExtended_untilItIsScannedAgain() {
    Furnace furnace;
    for (const char* lot : {"A", "B"}) furnace.scan(lot);
    furnace.now_ms += 6 * kMsPerMinute;
    QCOMPARE(furnace.scan("C").tone, Tone::kError);
    QCOMPARE(furnace.selection(), "A, B");
    for (const char* lot : {"A", "C"}) furnace.scan(lot);
    QCOMPARE(furnace.selection(), "A, B, C");
  }

  void scanDuringACommand_followsItsSuccess_andDoesNotHideARefusal() {
    for (const auto outcome : {CommandReply::Outcome::kDone, CommandReply::Outcome::kRefused}) {
      Furnace furnace;
      furnace.scan("A");
      furnace.session.tap("Track in");
      QVERIFY(furnace.session.take_command_request() && !furnace.session.take_command_request());
      furnace.session.scan("B");
      furnace.answer();
      furnace.session.take_reply({outcome});
      furnace.answer();
      const bool is_done = outcome == CommandReply::Outcome::kDone;
      QCOMPARE(furnace.selection(), is_done ? "B" : "A");
      QCOMPARE(furnace.session.screen().message.text.contains("Repeat the scans"), !is_done);
    }
  }

  void token_needsItsSecretAndPurpose_andEveryDigit() {
    const services::operators::Cipher cipher(Bytes(32, 1));
    const std::string token = cipher.encrypt("cookie", Bytes{1, 2, 3});
    QVERIFY(cipher.decrypt("cookie", token) == (Bytes{1, 2, 3}));
    QVERIFY(token != cipher.encrypt("cookie", Bytes{1, 2, 3}));
    QVERIFY(!cipher.decrypt("state", token) &&
            !services::operators::Cipher(Bytes(32, 2)).decrypt("cookie", token));
    for (std::size_t index = 0; index < token.size(); ++index) {
      std::string altered = token;
      altered[index] = altered[index] == '0' ? '1' : '0';
      QVERIFY(!cipher.decrypt("cookie", altered) &&
              !cipher.decrypt("cookie", token.substr(0, index)));
    }
  }
};

QTEST_GUILESS_MAIN(TstOperate)
#include "tst_operate.moc"
