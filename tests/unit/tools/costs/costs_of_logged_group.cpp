#include "cost_house.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/replicated_data.h"

using namespace cohort;

namespace {

constexpr std::uint8_t kEntry = 20;

/// Keeps the last number, durably.
struct Member {
  Member(test::App& owner, bool manual)
      : app(owner),
        data(owner.process(), data_options()),
        logged(owner.process(), options(manual)) {}

  tools::ReplicatedData::Options data_options() {
    tools::ReplicatedData::Options options;
    options.update_entry = kEntry;
    options.mode = tools::UpdateMode::kDurable;
    options.apply = [](const client::Delivery&) { return test::number(1); };
    return options;
  }
  tools::LoggedGroup::Options options(bool manual) {
    tools::Domain state;
    state.name = "number";
    state.encode = [] { return Bytes{1}; };
    state.decode = [](ByteView) { return Result<void>{}; };
    state.attach = [this](GroupId group) { data.attach(group); };
    tools::LoggedGroup::Options options;
    options.logged.push_back(std::move(state));
    options.entries.push_back(kEntry);
    options.manual = manual;
    return options;
  }
  test::App& app;
  tools::ReplicatedData data;
  tools::LoggedGroup logged;
};

class House {
 public:
  explicit House(std::uint16_t sites) : plant(sites) {
    for (std::uint16_t site = 1; site <= sites; ++site) join(connect(site));
  }
  std::shared_ptr<Member> connect(std::uint16_t site, bool manual = false) {
    test::App& app = plant.open(site);
    member = app.keep(std::make_shared<Member>(app, manual));
    const auto connected = await(app.process().connect());
    COHORT_ASSERT(connected.has_value(), "the daemon welcomes it");
    return member;
  }
  void join(const std::shared_ptr<Member>& joiner) {
    const auto view = await(joiner->logged.join("numbers"));
    COHORT_ASSERT(view.has_value(), "nothing is in the way");
  }
  template <typename T>
  T await(task::Task<T> work) {
    const auto outcome = test::begin(member->app, std::move(work));
    const bool done = plant.run_until([&] { return outcome->has_value(); });
    COHORT_ASSERT(done, "the call returns");
    return std::move(**outcome);
  }

  test::Plant plant;
  std::shared_ptr<Member> member;  ///< the youngest
};

void measure(test::CostBook& book) {
  House house(book.members());
  test::Meter meter(house.plant, book);
  const tools::LoggedGroup& logged = house.member->logged;
  meter.measure("ReplicatedData::update (durable)", [&] {
    const auto updated = house.await(house.member->data.update(test::number(1)));
    COHORT_ASSERT(updated.has_value(), "it is durable");
  });
  meter.measure("LoggedGroup::version", [&] { static_cast<void>(logged.version()); });
  meter.measure("LoggedGroup::overrides", [&] { static_cast<void>(logged.overrides()); });
  meter.measure("LoggedGroup::as_of", [&] {
    const auto found = house.await(logged.as_of(1));
    COHORT_ASSERT(found.has_value(), "the log has it");
  });
  const auto joiner = house.connect(1);
  meter.measure("LoggedGroup::go_on_without", [&] { joiner->logged.go_on_without("a trial"); });
  meter.measure("LoggedGroup::join", [&] { house.join(joiner); });
  const auto manual = house.connect(1, true);
  const auto view = house.await(manual->logged.join("manual numbers"));
  COHORT_ASSERT(view.has_value(), "the group is created");
  meter.measure("LoggedGroup::checkpoint", [&] {
    const auto written = house.await(manual->logged.checkpoint());
    COHORT_ASSERT(written.has_value(), "the checkpoint is written");
  });
}

const test::CostsOf registered{"logged groups", measure};

}  // namespace
