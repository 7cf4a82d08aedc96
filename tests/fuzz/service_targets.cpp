// The services' replicated states and commands as bytes.
#include "fuzz/target.h"
#include "platform/tools/news_board.h"
#include "services/clients/authorization/gate.h"
#include "services/clients/operators/api.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/types/command.h"
#include "services/running/alarms/alarm_table.h"
#include "services/running/clock/ntp.h"
#include "services/running/clock/packet.h"
#include "services/running/operators/state.h"
#include "services/running/recorder/packed_chapter.h"
#include "services/running/recorder/record_state.h"
#include "services/running/scheduling/state/state.h"
#include "services/running/station_service/order_table.h"
#include "unit/dispatch/manual_line.h"
#include "unit/stations/mini_fab.h"

namespace cohort::fuzz {

namespace {

using services::dispatch::PlantBook;

PlantBook empty_book() {
  return PlantBook(test::mini_fab(), services::dispatch::Policy{});
}

PlantBook busy_book() {
  PlantBook book = empty_book();
  services::dispatch::ReleaseLots release;
  release.product = "Pa";
  release.count = 3;
  book.apply(release, 60'000);
  return book;
}

Target plant_book() {
  const auto encode = [](const PlantBook& book) { return book.encode(); };
  return {"plant_book",
          [=](ByteView bytes) {
            round_trip(bytes, PlantBook::decode, encode);
            auto book = PlantBook::decode(bytes);
            if (book) book->apply(services::dispatch::Tick{}, 120'000);
          },
          {empty_book().encode(), busy_book().encode()}};
}

std::vector<Bytes> each_command() {
  std::vector<Bytes> encoded(services::dispatch::kCommandKinds);
  for (std::size_t kind = 0; kind < encoded.size(); ++kind) {
    encoded[kind] = services::dispatch::encode_command(services::dispatch::Command(kind));
  }
  return encoded;
}

Target command() {
  using services::dispatch::Command;
  const auto encode = [](const Command& c) { return services::dispatch::encode_command(c); };
  return {"plant_command",
          [=](ByteView bytes) {
            round_trip(bytes, services::dispatch::decode_command, encode);
            const auto one = services::dispatch::decode_command(bytes);
            if (!one) return;
            PlantBook book = busy_book();
            book.apply(*one, 90'000);
            const auto again = PlantBook::decode(book.encode());
            require(again.has_value(), "a command led to a book that breaks its own rules");
          },
          each_command()};
}

/// Uses the text as the lists of a track-in, a track-out and a route edit.
Target typed_entry() {
  namespace dispatch = services::dispatch;
  return {"typed_entry",
          [](ByteView bytes) {
            const std::string text = to_text(bytes);
            dispatch::manual_line::ManualLine line;
            line.start("L", 2);
            line.start("M", 4);
            line.track_in("L", "OVEN", "20");
            const std::vector<dispatch::Command> commands{
                dispatch::TrackIn{.lot = "M", .station = "LITHO", .steps = text, .more_lots = text},
                dispatch::TrackIn{.lot = "M", .station = "LITHO", .steps = "4", .materials = text},
                dispatch::TrackOut{.lot = "L", .step = 2, .values = text},
                dispatch::EditRoute{.lot = "L", .step = 4, .reason = "x", .copies = text},
                dispatch::EditRoute{.lot = "L", .step = 5, .reason = "x", .measures = text}};
            for (const dispatch::Command& each : commands) {
              require(line.apply(each) == "ok" || line.last.refused, "an entry damaged the book");
            }
          },
          {to_bytes("thickness@2=9.5,10.5"), to_bytes("resist=B-1207"), to_bytes("S2"),
           to_bytes("depth=1.8..2.2,unit=um,target=2,wafers=all,sites=3")}};
}

/// For states that are decoded into an object made before.
template <typename State, typename Make>
Target state(const char* name, const Make& make, std::vector<Bytes> seeds) {
  const auto decode = [make](ByteView bytes) -> Result<State> {
    State made = make();
    if (auto done = made.decode(bytes); !done) return std::unexpected(done.error());
    return made;
  };
  const auto encode = [](const State& made) { return made.encode(); };
  return {name, [=](ByteView bytes) { round_trip(bytes, decode, encode); }, std::move(seeds)};
}

Target scheduling_state() {
  using services::scheduling::SchedulingState;
  const auto make = [] { return SchedulingState(empty_book()); };
  return state<SchedulingState>("scheduling_state", make, {make().encode()});
}

Target scheduling_snapshot() {
  using services::scheduling::SchedulingState;
  return {"scheduling_snapshot",
          [](ByteView bytes) {
            SchedulingState made(empty_book());
            if (!made.decode_snapshot(bytes)) return;
            const Bytes once = made.encode_snapshot();
            SchedulingState again(empty_book());
            require(again.decode_snapshot(once).has_value(), "a snapshot cannot be read again");
            require(again.encode_snapshot() == once, "a snapshot changes on its way");
          },
          {SchedulingState(busy_book()).encode_snapshot()}};
}

Target order_table() {
  using services::station_service::OrderTable;
  const auto make = [] { return OrderTable(); };
  return state<OrderTable>("order_table", make, {make().encode()});
}

Target alarm_table() {
  using services::alarms::AlarmTable;
  const auto make = [] { return AlarmTable(); };
  AlarmTable one;
  static_cast<void>(one.apply({"lot.L.held", "L", "is held: dust", 3, true}, WallTime{5}));
  static_cast<void>(one.apply({"station.S.1", "S", "is hot", 2, true}, WallTime{6}));
  static_cast<void>(one.take_news(GroupId{7}, 9));
  return state<AlarmTable>("alarm_table", make, {make().encode(), one.encode()});
}

Target operators_state() {
  using services::operators::OperatorsState;
  const auto make = [] { return OperatorsState(); };
  const Bytes key(services::operators::Seal::kKeyBytes, 1);
  OperatorsState one;
  one.begin(ProcessId{7}, key);
  wire::Message user;
  user.set("command", "add-user").set("user", "anna").set("roles", "admin");
  user.set("salt", Bytes(16, 2)).set("key", key);
  wire::Message release;
  release.set("command", "release");
  for (const auto& [service, change] : {std::pair("scheduling", release), {"operators", user}}) {
    wire::Message ask;
    ask.set("change", "ask").set("request", service);
    one.apply(ask.set("envelope", services::operators::Person().close(service, change)));
  }
  return state<OperatorsState>("operators_state", make, {make().encode(), one.encode()});
}

Target gate() {
  using services::operators::Gate;
  const auto make = [] { return Gate(); };
  Gate one;
  wire::Message command;
  command.set("body", services::operators::passed_on({}, ProcessId{7}, 5).encode()).set("seal", "");
  one.pass(command, [](const wire::Message& change) { return change; });
  return state<Gate>("gate", make, {make().encode(), one.encode()});
}

Target audit_line() {
  services::operators::Trail trail;
  services::operators::Event event;
  event.event = "asked";
  trail.append(event, WallTime{5});
  return {"audit_line",
          [](ByteView bytes) {
            services::operators::ChainCheck check;
            for (int i = 0; i < 2; ++i) static_cast<void>(check.next(to_text(bytes)));
          },
          {to_bytes(services::operators::line_of(trail.records().front()))}};
}

Target news_board() {
  using tools::NewsBoard;
  const auto make = [] { return NewsBoard(); };
  NewsBoard one;
  NewsBoard::Posting posting;
  posting.subject = "lots.finished";
  static_cast<void>(one.post(posting));
  static_cast<void>(one.subscribe({}, "lots.*", 5));
  return state<NewsBoard>("news_board", make, {make().encode(), one.encode()});
}

/// What a member reads from its files, and from others.
Target record_state() {
  using services::recorder::RecordState;
  wire::Message lot;
  lot.set("lot", "A-001").set("state", "finished");
  wire::Message alarm;
  alarm.set("alarm", "lot.A-001.held").set("state", "returned");
  wire::Message body;
  body.set("changed", wire::Message::List{lot}).set("plant_time_ms", 60'000);
  RecordState one;
  one.add("lot.finished", body, WallTime{5}, WallTime{6}, 60);
  wire::Message alarms;
  one.add("alarm.changed", alarms.set("alarms", wire::Message::List{alarm}), {}, {}, 60);
  const auto encode = [](const RecordState& made) { return made.encode(); };
  return {"record_state",
          [=](ByteView bytes) {
            round_trip(bytes, RecordState::decode, encode);
            auto state = RecordState::decode(bytes);
            if (state) state->add("lot.changed", body, WallTime{9}, WallTime{9}, 60);
          },
          {RecordState().encode(), one.encode()}};
}

Target record_entry() {
  using services::recorder::Entry;
  const auto decode = [](ByteView bytes) -> Result<Entry> {
    const auto message = wire::Message::decode(bytes);
    if (!message) return std::unexpected(message.error());
    return services::recorder::entry_of(*message);
  };
  const auto encode = [](const Entry& entry) { return wire::to_message(entry).encode(); };
  Entry one;
  one.number = 7;
  one.subject = "site.view";
  return {"record_entry",
          [=](ByteView bytes) {
            round_trip(bytes, decode, encode);
            if (const auto entry = decode(bytes)) services::recorder::Moment().apply(*entry);
          },
          {encode(one)}};
}

/// A packed chapter. Checksums would stop nearly every mutation, so the input is also used as the
/// summary and as the index of a file with valid checksums.
Target record_pack() {
  namespace recorder = services::recorder;
  recorder::RecordState state;
  recorder::Chapter chapter{state, {}};
  chapter.entries.push_back(
      state.add("lot.held", wire::Message().set("lot", "A"), {5}, {5}, 1).entry.bytes);
  const Bytes valid = recorder::pack_chapter(chapter).value();
  std::uint64_t offset = 0;
  const Bytes summary = recorder::read_section(recorder::memory_reader(valid), offset)->front();
  const Bytes index = recorder::read_section(recorder::memory_reader(valid), offset)->front();
  const Bytes body(valid.begin() + static_cast<std::ptrdiff_t>(offset), valid.end());
  const auto read = [](ByteView file) {
    const auto packed = recorder::PackedChapter::open(recorder::memory_reader(file));
    if (!packed) return;
    require(!packed->unpack() || packed->verify(), "a readable chapter fails its check");
    static_cast<void>(packed->scan({.lot = "A"}, [](const auto&) { return true; }));
  };
  return {"record_pack",
          [=](ByteView bytes) {
            read(bytes);
            const Bytes input(bytes.begin(), bytes.end());
            for (const bool is_summary : {true, false}) {
              Bytes file;
              if (!recorder::append_section(file, {is_summary ? &input : &summary, 1}) ||
                  !recorder::append_section(file, {is_summary ? &index : &input, 1})) {
                return;
              }
              file.insert(file.end(), body.begin(), body.end());
              read(file);
            }
          },
          {valid, summary, index}};
}

Target clock_packet() {
  namespace clock = services::clock;
  const cohort::clock::Answer answer{7, true, {1, 2}, 3};
  return {"clock_packet",
          [](ByteView bytes) { round_trip(bytes, clock::decode_packet, clock::encode); },
          {clock::encode({SiteId{1}, cohort::clock::Question{7, 1}}),
           clock::encode({SiteId{1}, answer})}};
}

Target ntp_answer() {
  Bytes seed = services::clock::encode_ntp_question(7);
  seed[0] = 0x24;
  seed[1] = 1;
  return {"ntp_answer",
          [](ByteView bytes) {
            const auto answer = services::clock::decode_ntp_answer(bytes);
            require(!answer || answer->time.low <= answer->time.high,
                    "an interval is turned round");
          },
          {seed}};
}

}  // namespace

void add_service_targets(std::vector<Target>& all) {
  all.push_back(plant_book());
  all.push_back(command());
  all.push_back(typed_entry());
  all.push_back(scheduling_state());
  all.push_back(scheduling_snapshot());
  all.push_back(order_table());
  all.push_back(alarm_table());
  all.push_back(operators_state());
  all.push_back(gate());
  all.push_back(audit_line());
  all.push_back(news_board());
  all.push_back(record_state());
  all.push_back(record_entry());
  all.push_back(record_pack());
  all.push_back(clock_packet());
  all.push_back(ntp_answer());
}

}  // namespace cohort::fuzz
