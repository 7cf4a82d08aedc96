// Goal: any past moment is read from the record as it was; what grows is bounded; what is damaged
// is named, and the rest is read. Method: random commands to a plant book, told as news and folded;
// random entries into files in memory, asked for every moment.
#include <QtTest>

#include "memory_shelf.h"
#include "platform/base/dated.h"
#include "platform/base/limits.h"
#include "platform/base/rng.h"
#include "platform/tools/news.h"
#include "random_commands.h"
#include "services/clients/news/api.h"
#include "services/clients/recorder/api.h"
#include "services/clients/recorder/limits.h"
#include "services/running/recorder/record_files.h"
#include "services/running/scheduling/news/news.h"
#include "services/running/scheduling/queries/answers.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services;
using namespace cohort::services::recorder;
using wire::Message;

namespace {

constexpr std::int64_t kSecond = 1'000'000'000;

/// A plant book whose news are recorded.
class RecordedBook {
 public:
  void apply(const dispatch::Command& command, dispatch::PlantTime at_ms) {
    const auto order = scheduling::order_named(book_.book(), command);
    const dispatch::Applied applied = book_.apply(command, at_ms);
    auto items = scheduling::news_of(book_.book(), command, order ? &*order : nullptr, applied);
    posted_.add_changes(book_.book(), applied.changed, items);
    record(items);
  }
  void tell_all() { record(posted_.all(book_.book())); }
  bool post_next_part() {
    if (!posted_.has_next_part()) return false;
    record(posted_.next_part(book_.book()));
    return true;
  }

  const dispatch::Book& book() const { return book_.book(); }
  const Moment& moment() const { return state_.moment(); }

  /// Lots in the plant, and stations, are as scheduling answers now; none is there that is not.
  bool is_right() const {
    Moment::Rows in_plant = moment().lots();
    std::erase_if(in_plant, [](const auto& lot) { return is_past(lot.second.text("state")); });
    Moment::Rows live;
    for (const auto& [name, lot] : book().active) {
      live[name] = wire::to_message(scheduling::row_of(book(), lot));
    }
    Moment::Rows stations;
    for (const auto& station : book().stations) {
      stations[station.name] = wire::to_message(scheduling::row_of(book(), station));
    }
    return in_plant == live && moment().stations() == stations;
  }

 private:
  void record(std::vector<scheduling::NewsItem>& items) {
    for (auto& item : items) {
      QVERIFY(item.body.encoded_size() < 8 * 1024);
      state_.add(item.subject, std::move(item.body), {}, {}, 1);
    }
  }
  void record(std::vector<scheduling::NewsItem>&& items) { record(items); }

  dispatch::PlantBook book_{test::bay(), dispatch::Policy::kFifo};
  scheduling::PostedRows posted_;
  RecordState state_;
};

Message entry_about(std::uint64_t number) {
  Message row;
  row.set("lot", "L" + std::to_string(number % 7)).set("state", "waiting").set("since_ms", number);
  Message body;
  return body.set("changed", Message::List{row});
}

struct Record {
  test::MemoryShelf shelf;
  std::vector<std::string> said;
  RecordState state;
  RecordFiles files{shelf, [this](std::string_view text) { said.emplace_back(text); },
                    [](const Error&) { QFAIL("the disk does not fail"); }};

  void add(std::string subject, Message body, std::int64_t at_s) {
    const Added added = state.add(std::move(subject), std::move(body), WallTime{at_s * kSecond},
                                  WallTime{at_s * kSecond}, 60);
    if (added.chapter) files.begin(*added.chapter);
    files.add(added.entry);
  }
};

Message ask(RecordFiles& files, std::string_view question, std::string_view field,
            std::int64_t value) {
  Message message;
  return answer_from(files, message.set("question", question).set(field, value));
}

}  // namespace

class TstRecord : public QObject {
  Q_OBJECT
 private slots:
  void lotsAndStations_afterEveryCommand_areInTheRecordAsSchedulingHasThem() {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      Rng random(seed);
      RecordedBook plant;
      plant.tell_all();
      for (int i = 0; i < 400; ++i) {
        const dispatch::PlantTime at =
            plant.book().now_ms + dispatch::PlantTime(random.below(600'000));
        plant.apply(test::some_command(plant.book(), random), at);
        if (random.below(50) == 0) plant.tell_all();
        QVERIFY2(plant.is_right(), qPrintable(QString("seed %1, command %2").arg(seed).arg(i)));
      }
    }
  }

  void largeSnapshot_comesInParts_andIncludesTheChangesInBetween() {
    Rng random(1);
    RecordedBook plant;
    for (int i = 0; i < 12; ++i) plant.apply(dispatch::ReleaseLots{"A", 100, ""}, 0);
    plant.tell_all();
    QCOMPARE(plant.moment().lots().size(), scheduling::PostedRows::kRowsPerPart);
    plant.apply(dispatch::CancelLot{"A-999", "not posted yet"}, 0);
    QCOMPARE(plant.moment().lots().at("A-999").text("state"), "cancelled");
    while (plant.moment().stations().empty()) {
      for (int i = 0; i < 30; ++i) plant.apply(test::some_command(plant.book(), random), i);
      QVERIFY(plant.post_next_part());
    }
    QVERIFY(!plant.post_next_part());
    QVERIFY(plant.is_right());
  }

  void everyMoment_isReadAsItWas_overTheBordersOfFiles() {
    Record record;
    std::vector<Message> moments{record.state.moment().to_message()};
    const auto entries = static_cast<std::int64_t>(2 * recorder::limits::kChapterEntries + 50);
    for (std::int64_t number = 1; number <= entries; ++number) {
      record.add(news::kLotChanged, entry_about(static_cast<std::uint64_t>(number)), number);
      moments.push_back(record.state.moment().to_message());
    }
    QCOMPARE(record.files.chapters().size(), std::size_t{3});
    Rng random(1);
    for (int i = 0; i < 100; ++i) {
      const auto at = static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(entries)));
      const Message& then = moments[static_cast<std::size_t>(at)];
      QVERIFY(ask(record.files, "at", "number", at) == then);
      if (at > 0) QVERIFY(ask(record.files, "at", "at_ns", at * kSecond) == then);
    }
  }

  void list_omitsEventsOfOtherLotsAndStations() {
    const Message::List rows{Message().set("lot", "L1"),
                             Message().set("lot", "L2").set("station", "MET1")};
    Message track_out = Message().set("station", "MET2").set("changed", rows);
    Record record;
    record.add(news::kLotStepFinished,
               track_out.set("lots", Message::List{Message().set("name", "L1")}), 1);
    record.add(news::kLotHeld,
               Message().set("lot", "L1").set("station", "MET2").set("changed", rows), 2);
    const auto list = [&](const ListingQuery& query) {
      return answer_from(record.files, operators::to_question(query)).list("entries");
    };
    QVERIFY(list({.lot = "L1"}).at(0).message("body") == track_out);
    QVERIFY(list({.subject = news::kLotHeld, .lot = "L2"}).empty());
    for (const auto& entries : {list({.lot = "L2"}), list({.station = "MET1"})}) {
      QCOMPARE(entries.size(), std::size_t{2});
      for (const Message& entry : entries) {
        QCOMPARE(entry.text("subject"), std::string(news::kLotChanged));
        QVERIFY(entry.to_json().contains("L2") && !entry.to_json().contains("L1"));
      }
    }
  }

  void list_goesBackThroughAllFiles_andTakesWhatMatches() {
    Record record;
    const auto entries = static_cast<std::int64_t>(recorder::limits::kChapterEntries + 700);
    for (std::int64_t number = 1; number <= entries; ++number) {
      record.add(number % 100 == 0 ? "lot.held" : "lot.changed",
                 entry_about(static_cast<std::uint64_t>(number)), number);
    }
    Message question;
    question.set("question", "list").set("subject", "*.held").set("lot", "L0");
    std::vector<std::int64_t> found;
    bool more = true;
    while (more) {
      const Message answer = answer_from(record.files, question);
      const Message::List page = answer.list("entries");
      for (auto entry = page.rbegin(); entry != page.rend(); ++entry) {
        found.push_back(entry->integer("number"));
      }
      more = answer.flag("more");
      question.set("before", answer.integer("before"));
    }
    std::vector<std::int64_t> expected;
    for (std::int64_t number = entries; number > 0; --number) {
      if (number % 100 == 0 && number % 7 == 0) expected.push_back(number);
    }
    QVERIFY(found == expected);
  }

  void time_neverGoesBack_whateverTheClocksSay() {
    RecordState state;
    const auto at = [&state](std::int64_t posted_s, std::int64_t taken_s) {
      state.add("a", {}, WallTime{posted_s * kSecond}, WallTime{taken_s * kSecond}, 60);
      return state.moment().at().ns / kSecond;
    };
    QCOMPARE(at(10, 11), 10);
    QCOMPARE(at(5, 12), 10);      // posted by a clock that is behind
    QCOMPARE(at(9'999, 13), 13);  // ... or far ahead
    Message body;
    state.add("b", body.set("plant_time_ms", 600'000), WallTime{20 * kSecond},
              WallTime{20 * kSecond}, 60);
    QCOMPARE(at(21, 21), 21);
    QCOMPARE(state.moment().plant_ms(), std::int64_t{660'000});
  }

  /// Clocks that jump by up to years; entries are asked for by the time that they have.
  void clockThatWasAhead_isFollowedBack_andEveryMomentIsFound() {
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
      Rng random(seed);
      Record record;
      std::vector<std::pair<std::int64_t, Message>> moments;  // as they were told, with their times
      std::int64_t true_s = 1'000'000;
      std::int64_t ahead_s = 0;
      for (int i = 0; i < 300; ++i) {
        true_s += 1 + static_cast<std::int64_t>(random.below(60));
        if (random.chance(0.02)) {
          ahead_s = random.chance(0.5) ? 0 : static_cast<std::int64_t>(random.below(900'000));
        }
        record.add(news::kLotChanged, entry_about(static_cast<std::uint64_t>(i)), true_s + ahead_s);
        const std::int64_t at_s = record.state.moment().at().ns / kSecond;
        QVERIFY(std::abs(at_s - true_s - ahead_s) <= kClocksDiffer / seconds(1));
        moments.emplace_back(at_s, record.state.moment().to_message());
      }
      for (int i = 0; i < 50; ++i) {
        const std::int64_t at_s = moments[random.below(moments.size())].first;
        const auto then = std::find_if(moments.rbegin(), moments.rend(),
                                       [at_s](const auto& each) { return each.first <= at_s; });
        Message expected = then->second;  // the last that is dated no later
        const Message found = ask(record.files, "at", "at_ns", at_s * kSecond);
        QCOMPARE(found.integer("number"), expected.integer("number"));
      }
      const Message now = answer_from(record.files, Message().set("question", "list"));
      QCOMPARE(now.list("entries").back().integer("number"), std::int64_t{300});
    }
  }

  void damagedFile_isNamedAndSetAside_andTheOthersAreRead() {
    Record record;
    const auto entries = static_cast<std::int64_t>(2 * recorder::limits::kChapterEntries + 10);
    for (std::int64_t number = 1; number <= entries; ++number) {
      record.add("a", {}, number);
    }
    const auto names = record.files.chapters();
    record.files.load();  // Drops the cached chapter.
    record.shelf.damage(names[1].name);
    Message question;
    question.set("question", "list").set("before", std::int64_t(names[2].name.first));
    const Message answer = answer_from(record.files, question);
    QCOMPARE(answer.list("entries").front().text("subject"), std::string(kHole));
    QVERIFY(answer.list("entries").front().to_json().find("000000005001-") != std::string::npos);
    QVERIFY(answer.flag("more"));
    QCOMPARE(ask(record.files, "at", "number", 17).integer("number"), std::int64_t{17});

    record.shelf.damage(names[2].name);
    RecordFiles again(
        record.shelf, [&](std::string_view text) { record.said.emplace_back(text); },
        [](const Error&) {});
    again.load();
    QCOMPARE(again.last(), recorder::limits::kChapterEntries);
    QVERIFY(record.said.back().find("000000010001-") != std::string::npos);
  }

  void oversizedSnapshot_omitsTheLots_andRecordingContinues() {
    Record record;
    record.add(news::kLotsSnapshot, Message().set("first", true), 1);
    std::int64_t number = 1;
    const auto post_lots = [&](int count, std::size_t reason_bytes) {
      for (int lot = 0; lot < count; ++lot) {
        Message row;
        row.set("lot", "L" + std::to_string(lot)).set("state", "held");
        row.set("hold_reason", std::string(reason_bytes, 'x'));
        record.add(news::kLotChanged, Message().set("changed", Message::List{row}), ++number);
      }
    };
    post_lots(400, 64 * 1024);
    const std::int64_t oversized = number;
    QVERIFY(record.state.encode().size() > store::kRecordBytes);
    QVERIFY(!record.said.empty() && record.said.back().contains("omits the lots and stations"));
    for (std::int64_t entry = 220; entry <= oversized; entry += 6) {
      const Message state = ask(record.files, "at", "number", entry);
      QCOMPARE(state.integer("number"), entry);
      QVERIFY(state.encoded_size() <= cohort::limits::kPayloadBytes);
      QVERIFY(state.flag("lots_unknown") || std::ssize(state.list_ref("lots")) == entry - 1);
    }

    // The next chapter is complete again once the rows are short.
    post_lots(400, 10);
    const std::size_t chapters = record.files.chapters().size();
    while (record.files.chapters().size() == chapters) post_lots(400, 10);
    const Message state = ask(record.files, "at", "number", number);
    QVERIFY(!state.flag("lots_unknown"));
    QCOMPARE(state.list_ref("lots").size(), std::size_t{400});
  }

  void lostPostings_makeTheStateUnknown_untilTheNextSnapshot() {
    Record record;
    const Message snapshot = Message().set("first", true);
    record.add(news::kLotsSnapshot, snapshot, 1);
    record.add(tools::kNewsLost, {}, 2);
    record.add(news::kLotsSnapshot, snapshot, 3);
    QVERIFY(!ask(record.files, "at", "number", 1).flag("lots_unknown"));
    QVERIFY(ask(record.files, "at", "number", 2).flag("lots_unknown"));
    QVERIFY(!ask(record.files, "at", "number", 3).flag("lots_unknown"));
  }

  void momentAndState_comeBackFromTheirBytes_andNonsenseIsRefused() {
    Record record;
    for (int number = 1; number < 30; ++number) {
      record.add(news::kLotChanged, entry_about(static_cast<std::uint64_t>(number)), number);
    }
    const Bytes bytes = record.state.encode();
    const Result<RecordState> back = RecordState::decode(bytes);
    QVERIFY(back.has_value() && *back == record.state);
    for (std::size_t size = 0; size < bytes.size(); ++size) {
      QVERIFY(!RecordState::decode(ByteView(bytes).first(size)).has_value());
    }
  }
};

QTEST_GUILESS_MAIN(TstRecord)
#include "tst_record.moc"
