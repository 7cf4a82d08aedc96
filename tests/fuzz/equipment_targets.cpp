// What stations and sensors say, and what a station remembers.
#include "fuzz/target.h"
#include "sensors/api.h"
#include "sensors/intake/catalogue_book.h"
#include "sensors/intake/intake.h"
#include "sensors/protocol/copies.h"
#include "sensors/runs/queries.h"
#include "sensors/runs/run_pages.h"
#include "sensors/runs/stored_statistics.h"
#include "sensors/store/memory_store.h"
#include "stations/model/recipe_text.h"
#include "stations/simulated/machine.h"
#include "stations/simulated/memory_log.h"
#include "stations/station_words.h"
#include "unit/stations/mini_fab.h"

namespace cohort::fuzz {

namespace {

using namespace stations;

/// What a host may put into a process job, and what a station keeps of it.
Target process_job() {
  Job job;
  job.key = "1-1";
  job.step = 3;
  job.lots = {"L1"};
  return {"process_job",
          [](ByteView bytes) {
            const auto item = secs::decode(bytes);
            if (!item) return;
            gem::ProcessJobs jobs;
            jobs.create = [](const gem::JobRequest& request) {
              const auto read = job_of(request, "Me");
              if (!read) return gem::Outcome{gem::ObjectError::kBadParameters, read.error().text};
              const auto again = job_of(to_request(*read), "Me");
              require(again && *again == *read, "a job changes on its way");
              return gem::Outcome{};
            };
            const gem::Answer answer = jobs.s16f11(&*item);
            require((answer.error == 0) == answer.item.has_value(), "neither answered nor refused");
          },
          {encode(gem::to_item(to_request(job)))}};
}

Target station_memory() {
  JobRecord record;
  record.job.key = "1-1";
  record.job.station = "Me";
  record.job.step = 3;
  record.job.lots = {"L1"};
  return {"station_memory",
          [](ByteView bytes) {
            Machine machine(test::mini_fab_station("Me"));
            const std::string text = to_text(bytes);
            const auto restored = memory_log::restore(text, machine);
            if (restored) require(restored->kept <= text.size(), "more kept than there was");
          },
          {to_bytes(memory_log::started_line(record)), to_bytes(memory_log::refused_line("1-1"))}};
}

/// What a host may give a station as a recipe.
Target recipe_text() {
  Recipe recipe;
  recipe.name = "coat-1";
  recipe.process_ms = 90'000;
  recipe.parameters = {{"spin", 3000}, {"temperature", 110.5}};
  Family family;
  family.name = "litho";
  return {"recipe_text",
          [](ByteView bytes) {
            const auto parse = [](ByteView text) { return parse_recipe_text(to_text(text)); };
            const auto print = [](const RecipeText& read) {
              Family named;
              named.name = read.family;
              return to_bytes(stations::recipe_text(named, read.recipe));
            };
            round_trip(bytes, parse, print);
          },
          {to_bytes(stations::recipe_text(family, recipe))}};
}

template <typename Value>
void same_again(const wire::Message& message) {
  const auto value = wire::from_message<Value>(message);
  if (!value) return;
  const wire::Message once = wire::to_message(*value);
  const auto again = wire::from_message<Value>(once);
  require(again.has_value(), "a sensor question cannot be read again");
  require(wire::to_message(*again).encode() == once.encode(),
          "a sensor question changes on its way");
}

sensors::Batch some_batch() {
  sensors::Batch batch{WallTime{9}, {{"Ma", true}}, {{"Ma.flow", "Ma", "flow", "l/min"}}};
  batch.readings.push_back({"Ma.flow", {{}, {}}});
  batch.marks.push_back({"Ma", {}});
  batch.events.emplace_back();
  return batch;
}

template <typename... Value>
Target sensor_messages(const Value&... samples) {
  return {"sensor_protocol",
          [](ByteView bytes) {
            const auto message = wire::Message::decode(bytes);
            if (message) (same_again<Value>(*message), ...);
          },
          {wire::to_message(samples).encode()...}};
}

Target sensor_protocol() {
  using namespace sensors;
  return sensor_messages(
      ListingQuery{}, ListAnswer{}, WindowQuery{}, WindowAnswer{}, IntervalQuery{},
      IntervalAnswer{}, ReadingsQuery{}, ReadingsAnswer{{}, {{}, {}}, false},
      AggregateQuery{{"a"}, {aggregate::Function::kCount}, {}, {}}, AggregateAnswer{{{}}, {{}, {}}},
      EventsQuery{}, EventsAnswer{{{}, {}}}, DigestQuery{},
      MemberDigest{{}, true, {"Ma"}, {}, {{1, {2, 3, 4}}}, true}, PageQuery{},
      PageAnswer{some_batch(), PageQuery{}}, ChangeRequest{.change = "set-limits"},
      LimitsAnswer{{{"a", {}, "low"}}}, RegisterAnswer{{ChangedSensor()}}, RunsQuery{},
      RunsAnswer{{sensors::Run()}}, RunBatch{{sensors::Run()}}, RunSummaryQuery{},
      RunSummaryAnswer{{}, {RunSummary()}}, RunPage{{sensors::Event()}});
}

/// What members send each other from level 5. Copied chunks also go into a store.
Target sensor_copies() {
  using namespace sensors;
  const SensorInfo flow{"Ma.flow", "Ma", "flow", "l/min"};
  const std::vector<sensors::Reading> readings{{.time = {5}, .value = 1.5},
                                               {.time = {kHourNs}, .value = 2}};
  const sensors::Event record = statistics_record({"run", "Ma"}, flow.name, {1, {}});
  const CopyPage page{
      {{flow, make_chunks(digest_seed(flow.name), readings)}}, {record}, CopyQuery{}};
  MemberDigest digest;
  digest.classes = ClassDigests{{}, {{1, {2, 3, 4}}}, WallTime{5}};
  return {
      "sensor_copies",
      [](ByteView bytes) {
        const auto message = wire::Message::decode(bytes);
        if (!message) return;
        same_again<CopyQuery>(*message);
        same_again<CopyPage>(*message);
        same_again<StatisticsBatch>(*message);
        same_again<MemberDigest>(*message);
        MemoryStore store;
        const CopyPage copied = wire::from_message<CopyPage>(*message).value_or(CopyPage());
        for (const auto& [info, chunks] : copied.sensors) {
          for (const Chunk& chunk : chunks) {
            static_cast<void>(verify_chunk(digest_seed(info.name), chunk));
          }
          const auto sensor = store.declare(info);
          if (sensor) static_cast<void>(store.append_chunks({{*sensor, chunks}}));
        }
      },
      {wire::to_message(CopyQuery{}).encode(), wire::to_message(page).encode(),
       wire::to_message(StatisticsBatch{{record}}).encode(), wire::to_message(digest).encode()}};
}

Target sensor_batch() {
  return {"sensor_batch",
          [](ByteView bytes) {
            round_trip(bytes, wire::unpack<sensors::Batch>, wire::pack<sensors::Batch>);
          },
          {wire::pack(some_batch())}};
}

/// What a member that joins is given, and then a batch.
Target sensor_intake() {
  sensors::MemoryStore store;
  sensors::Intake intake(store);
  const ProcessId member = ProcessId::make({SiteId{1}, Incarnation{1}}, 1);
  intake.add_stations({"Ma"});
  static_cast<void>(intake.take_view({member}));
  static_cast<void>(intake.take(member, some_batch()));
  return {"sensor_intake",
          [member](ByteView bytes) {
            sensors::MemoryStore own;
            sensors::Intake joiner(own);
            if (!joiner.decode_state(bytes)) return;
            static_cast<void>(joiner.take(member, some_batch()));
            static_cast<void>(joiner.take_view({member}));
            const Bytes once = joiner.encode_state();
            require(joiner.decode_state(once).has_value(), "a member's state cannot be read");
            require(joiner.encode_state() == once, "a member's state changes on its way");
          },
          {intake.encode_state()}};
}

/// What outlives all members of the sensor store, and then a change.
Target sensor_catalogue() {
  using namespace sensors;
  const auto encode = [](const CatalogueBook& book) {
    wire::Encoder out;
    book.encode(out);
    return out.take();
  };
  const auto ignore = [](const Error&) {};
  wire::Message described;
  described.set("station", "Ma").set("quantity", "flow").set("unit", "l/min");
  wire::Message change;
  change.set("change", "rescale-sensor").set("sensor", "Ma.flow").set("text", "why");
  change.set("described", std::move(described)).set("unit", "l/h").set("factor", 60.0);
  MemoryStore store;
  Intake intake(store);
  CatalogueBook book(store, intake, ignore);
  require(book.change(change).flag("ok"), "a sensor cannot be rescaled");
  wire::Message derive = change;
  wire::Message::List parts(2);
  parts[0].set("sensor", "Ma.flow");
  parts[1].set("sensor", "Mb.flow");
  derive.set("change", "derive-sensor").set("sensor", "Lab.flow").set("function", "mean");
  require(book.change(derive.set("parts", std::move(parts))).flag("ok"),
          "a sensor cannot be derived");
  return {"sensor_catalogue",
          [change, encode, ignore](ByteView bytes) {
            MemoryStore own;
            Intake its_intake(own);
            CatalogueBook read(own, its_intake, ignore);
            wire::Decoder in(bytes);
            if (!read.decode(in)) return;
            static_cast<void>(read.change(change));
            const Bytes once = encode(read);
            wire::Decoder again(once);
            require(read.decode(again).has_value(), "a catalogue cannot be read again");
            require(encode(read) == once, "a catalogue changes on its way");
          },
          {encode(book)}};
}

}  // namespace

void add_equipment_targets(std::vector<Target>& all) {
  all.push_back(process_job());
  all.push_back(station_memory());
  all.push_back(recipe_text());
  all.push_back(sensor_protocol());
  all.push_back(sensor_copies());
  all.push_back(sensor_batch());
  all.push_back(sensor_intake());
  all.push_back(sensor_catalogue());
}

}  // namespace cohort::fuzz
