#include "cost_house.h"
#include "platform/tools/news.h"
#include "platform/tools/news_desk.h"
#include "platform/tools/plant_level.h"
#include "services/running/news/service.h"

using namespace cohort;
using services::news::NewsService;

namespace {

struct Server {
  Server(test::App& owner, SiteId site) : app(owner), service(owner.process(), options(site)) {}
  static services::MemberOptions options(SiteId site) {
    services::MemberOptions options;
    options.service = "news";
    options.site = site;
    options.wall_now = [] { return WallTime{1}; };
    return options;
  }
  static task::Task<void> start(std::shared_ptr<Server> server) {
    const auto connected = co_await server->app.process().connect();
    if (!connected) co_return;
    const auto started = co_await server->service.start();
    server->up = started.has_value();
  }
  test::App& app;
  NewsService service;
  bool up = false;
};

void measure(test::CostBook& book) {
  test::Plant plant(book.members());
  for (std::uint16_t site = 1; site <= book.members(); ++site) {
    test::App& app = plant.open(site, "news");
    const auto server = app.keep(std::make_shared<Server>(app, SiteId{site}));
    app.spawn(Server::start(server));
    const bool up = plant.run_until([&server] { return server->up; });
    COHORT_ASSERT(up, "the news service has a member at each site");
  }
  test::App& reader = plant.open(1, "reader");
  int items = 0;
  tools::NewsSubscription subscription(reader.process(), "lots.*", 0,
                                       [&items](const tools::NewsItem&) { ++items; });
  const auto connected = test::begin(reader, reader.process().connect());
  const bool welcome = plant.run_until([&connected] { return connected->has_value(); });
  COHORT_ASSERT(welcome, "the reader is connected");

  test::Meter meter(plant, book);
  meter.measure("NewsSubscription::enrol", [&] {
    const auto enrolled = test::begin(reader, subscription.enrol());
    const bool done = plant.run_until([&enrolled] { return enrolled->has_value(); });
    COHORT_ASSERT(done, "the subscription begins");
  });
  meter.measure("plant_level", [&] {
    const auto level = test::begin(reader, tools::plant_level(reader.process()));
    const bool done = plant.run_until([&level] { return level->has_value(); });
    COHORT_ASSERT(done, "the daemon answers");
  });
  meter.measure("plant_features", [&] {
    const auto features = test::begin(reader, tools::plant_features(reader.process()));
    const bool done = plant.run_until([&features] { return features->has_value(); });
    COHORT_ASSERT(done, "the features are known");
  });
  meter.measure("until_plant_has", [&] {
    const auto has = test::begin(reader, tools::until_plant_has(reader.process(), {kNewestLevel}));
    const bool done = plant.run_until([&has] { return has->has_value(); });
    COHORT_ASSERT(done, "the plant has the newest level");
  });
  meter.measure("NewsSubscription::last", [&] { static_cast<void>(subscription.last()); });
  meter.measure("queued_postings", [&] { tools::queued_postings(reader.process()); });
  meter.measure("use_news_of",
                [&] { tools::use_news_of(plant.open(1, "another").process(), "other news"); });
  meter.measure("post_news", [&] {
    const auto posted =
        tools::post_news(reader.process(), "lots.new", test::number(1), WallTime{1});
    COHORT_ASSERT(posted.has_value(), "there is room for the posting");
    const bool came = plant.run_until([&items] { return items == 1; });
    COHORT_ASSERT(came, "the subscriber gets it");
  });
}

struct Desk : tools::NewsDesk {
  explicit Desk(client::Process& process) : NewsDesk(process) {}
};

void measure_desk(test::CostBook& book) {
  test::CostHouse<Desk> house(book);
  house.measure("NewsDesk::board", [&] { static_cast<void>(house.tool().board()); });
  house.measure_state("NewsDesk", house.tool());
}

const test::CostsOf registered{"news", measure};
const test::CostsOf registered_desk{"news desk", measure_desk};

}  // namespace
