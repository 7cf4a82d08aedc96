/// A simulated plant of three sites with the scheduling service and two MES gateways, and helpers
/// that check every response against the OpenAPI document.
#pragma once

#include <QtTest>

#include "platform/store/memory_store.h"
#include "services/running/gateways/mes/api_document.h"
#include "services/running/gateways/mes/gateway.h"
#include "services/running/operators/service.h"
#include "services/running/scheduling/member/service.h"
#include "unit/services/service_plant.h"

namespace cohort::test {

class MesGatewayFixture {
 protected:
  using json = nlohmann::json;
  using Accounts = services::gateways::Accounts;
  using ApiDocument = services::gateways::ApiDocument;
  using HttpRequest = services::gateways::HttpRequest;
  using HttpResponse = services::gateways::HttpResponse;
  using MesGateway = services::gateways::MesGateway;
  using GatewayMember = Member<MesGateway>;
  using SchedulingMember = Member<services::scheduling::SchedulingService>;
  using OperatorsMember = Member<services::operators::OperatorsService>;

  static constexpr const char* kPassword = "correct horse";

  /// Derives 64 hexadecimal digits from a token. Not a cryptographic hash.
  static std::string hash(std::string_view text) {
    std::string digits;
    for (const char c : text) digits += "0123456789abcdef"[static_cast<unsigned char>(c) % 16];
    digits.resize(64, 'a');
    return digits;
  }

  static task::Task<void> ask(MesGateway* gateway, HttpRequest request,
                              std::shared_ptr<std::optional<HttpResponse>> response) {
    *response = co_await gateway->answer(std::move(request));
  }

  /// Starts a scheduling member. `places` lists the sites that are expected to have one.
  void add_scheduler(std::uint16_t site, std::vector<SiteId> places = {}) {
    const auto member = std::make_shared<SchedulingMember>();
    member->app = &plant_->open(site, "scheduling");
    App* const app = member->app;
    const auto log = app->keep(std::make_shared<store::MemoryStore>(
        std::make_shared<store::MemoryStore::Disk>(),
        [app](std::function<void()> function) { app->scheduler().post(function); }));
    services::scheduling::SchedulingService::Options options;
    options.member = options_of(member, *plant_, "scheduling", site);
    options.member.closed = has_operators_;
    options.member.sites = std::move(places);
    options.model = model_;
    member->service = app->keep(std::make_shared<services::scheduling::SchedulingService>(
        app->process(), std::move(options), *log));
    app->spawn(start_member(member));
    schedulers_.push_back(member);
  }

  void add_operators(std::uint16_t site) {
    const auto member = std::make_shared<OperatorsMember>();
    member->app = &plant_->open(site, "operators");
    services::operators::OperatorsService::Options options;
    options.member = options_of(member, *plant_, services::operators::kGroup, site);
    member->service = member->app->keep(std::make_shared<services::operators::OperatorsService>(
        member->app->process(), std::move(options)));
    member->app->spawn(start_member(member));
    operators_.push_back(member);
  }

  void add_gateway(std::uint16_t site, double requests_per_second) {
    const auto member = std::make_shared<GatewayMember>();
    member->app = &plant_->open(site, "mes-gateway");
    MesGateway::Options options;
    options.member = options_of(member, *plant_, "mes-gateway", site);
    options.minimums = {{"scheduling", 2}};
    options.requests_per_second = requests_per_second;
    options.accounts = [this]() -> const Accounts& { return accounts_; };
    options.hash = hash;
    if (has_operators_ && site == 1) options.user = "mes";
    options.password = kPassword;
    options.calendar = services::catalog::Calendar::in_zone(site == 1 ? "Asia/Taipei" : "Mars");
    member->service =
        member->app->keep(std::make_shared<MesGateway>(member->app->process(), std::move(options)));
    member->app->spawn(start_member(member));
    gateways_.push_back(member);
  }

  void set_up(bool with_scheduling = true, double requests_per_second = 1000,
              std::uint32_t level = kNewestLevel) {
    gateways_.clear();
    schedulers_.clear();
    operators_.clear();
    plant_ = std::make_unique<Plant>(std::uint16_t{3}, level);
    for (std::uint16_t site = 1; has_operators_ && site <= 3; ++site) add_operators(site);
    for (std::uint16_t site = 1; with_scheduling && site <= 3; ++site) add_scheduler(site);
    add_gateway(1, requests_per_second);
    add_gateway(2, requests_per_second);
    QVERIFY(plant_->run_until(
        [this] {
          return std::ranges::all_of(gateways_, [](auto& m) { return m->up(); }) &&
                 std::ranges::all_of(
                     schedulers_, [](auto& m) { return m->up() && m->service->state().is_open(); });
        },
        seconds(60)));
  }

  HttpResponse send(std::size_t gateway, HttpRequest request) {
    const auto response = std::make_shared<std::optional<HttpResponse>>();
    gateways_[gateway]->app->spawn(
        ask(gateways_[gateway]->service.get(), std::move(request), response));
    if (!plant_->run_until([&] { return response->has_value(); }, seconds(60))) return {0, "", ""};
    return **response;
  }

  static HttpRequest request(const std::string& method, std::vector<std::string> path,
                             std::string body = {}) {
    HttpRequest made;
    made.method = method;
    made.path = std::move(path);
    made.token = "host";
    made.body = std::move(body);
    return made;
  }

  /// Sends a request and returns the response body. Fails the test unless the response has the
  /// given status and matches the OpenAPI document.
  json expect(std::size_t gateway, const HttpRequest& asked, int status) {
    const HttpResponse response = send(gateway, asked);
    const json body = json::parse(response.body, nullptr, false);
    const auto report = [&](const std::string& why) {
      QTest::qFail((why + ": " + std::to_string(response.status) + " " + response.body).c_str(),
                   __FILE__, __LINE__);
      return json::object();
    };
    if (response.status != status) return report("expected status " + std::to_string(status));
    const ApiDocument& document = ApiDocument::get();
    json schema = document.content().at("/components/schemas/Problem"_json_pointer);
    if (status < 400) {
      const auto operation = document.find(asked.method, asked.path);
      schema = operation->described->at("responses").at(std::to_string(status));
      if (schema.contains("$ref"))
        schema = document.content().at(
            json::json_pointer(schema.at("$ref").get<std::string>().substr(1)));
      schema = schema.at("content").at("application/json").at("schema");
    }
    const auto sound = document.check(schema, body, "the response");
    return sound ? body : report(sound.error().text);
  }

  json change(const std::string& lot, const std::string& what, const json& body, int status) {
    return expect(0, request("POST", {"v1", "lots", lot, what}, body.dump()), status);
  }

  json post(std::size_t gateway, const std::string& key, const std::vector<std::string>& path,
            const json& body, int status) {
    HttpRequest keyed = request("POST", {"v1", "lots"}, body.dump());
    keyed.path.insert(keyed.path.end(), path.begin(), path.end());
    keyed.key = key;
    return expect(gateway, keyed, status);
  }

  /// Starts a plant at the newest level in which new lots stay where they are.
  void set_up_with_busy_vehicle() {
    set_up();
    const auto& book = schedulers_.front()->service->state().book().book();
    QVERIFY(plant_->run_until([&book] { return book.level == kNewestLevel; }, seconds(60)));
    post(0, "", {}, {{"product", "Pa"}, {"lot", "on-vehicle"}}, 201);
  }

  json list(std::vector<std::string> path, const decltype(HttpRequest::query)& query,
            int status = 200) {
    path.insert(path.begin(), "v1");
    HttpRequest asked = request("GET", std::move(path));
    asked.query = query;
    return expect(0, asked, status);
  }

  /// Posts with a key to a path below /v1, given with slashes.
  json keyed(const std::string& key, const QString& path, const json& body, int status) {
    HttpRequest asked = request("POST", {"v1"}, body.dump());
    for (const QString& part : path.split('/')) asked.path.push_back(part.toStdString());
    asked.key = key;
    return expect(0, asked, status);
  }

  std::unique_ptr<Machines> machines_;  ///< Must outlive the plant.
  std::unique_ptr<Plant> plant_;
  std::vector<std::shared_ptr<GatewayMember>> gateways_;
  std::vector<std::shared_ptr<SchedulingMember>> schedulers_;
  std::vector<std::shared_ptr<OperatorsMember>> operators_;
  bool has_operators_ = false;
  stations::PlantModel model_;
  Accounts accounts_ = *Accounts::parse(
      "# ours\nhost operator " + hash("host") + "\nwatch reader " + hash("watch") + "\n", "test");
};

}  // namespace cohort::test
