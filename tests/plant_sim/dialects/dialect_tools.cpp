#include "tests/plant_sim/dialects/dialect_tools.h"

#include "stations/adapters/station_client.h"
#include "stations/config/profile_file.h"

namespace cohort::plant_sim {

namespace {

/// A StationClient that also tells the tool which wafers the operators place on it.
class LoadingClient final : public DialectClient {
 public:
  template <typename T>
  using Done = std::function<void(Result<T>)>;
  using Job = stations::Job;

  LoadingClient(std::shared_ptr<hsms::Io> io, stations::ClientOptions options,
                std::function<JobSetup&(const Job&)> on_prepare,
                std::function<void(const Job&)> on_start)
      : client_(std::move(io), std::move(options)),
        on_prepare_(std::move(on_prepare)),
        on_start_(std::move(on_start)) {}

  bool prepare(const Job& job, bool is_resumed, Done<void> done) override {
    return client_.prepare(job, is_resumed,
                           [&setup = on_prepare_(job), done](const Result<void>& result) {
                             setup.is_complete |= result.has_value();
                             done(result);
                           });
  }
  void start(const Job& job, Done<stations::StartReply> done) override {
    on_start_(job);
    client_.start(job, done);
  }

  void abandon(const std::string& key) override { client_.abandon(key); }
  void hold_recipe(const std::string& name, const std::string& body, Done<void> done) override {
    client_.hold_recipe(name, body, done);
  }
  void read_recipe(const std::string& name, Done<std::optional<std::string>> done) override {
    client_.read_recipe(name, done);
  }
  void query(const std::string& key, Done<stations::JobStatus> done) override {
    client_.query(key, done);
  }
  std::uint64_t await_completion(const std::string& key,
                                 std::function<void(stations::JobStatus)> done) override {
    return client_.await_completion(key, done);
  }
  void stop_waiting(std::uint64_t id) override { client_.stop_waiting(id); }
  bool read_records(Done<stations::StationRecords> done) override {
    return client_.read_records(done);
  }
  bool send_request(const stations::ManualRequest& request,
                    Done<stations::ToolReply> done) override {
    return client_.send_request(request, done);
  }
  bool abort_job(const std::string& key, Done<void> done) override {
    return client_.abort_job(key, done);
  }
  void keep_link(bool is_kept) override {
    owns_link_ = is_kept;
    client_.keep_link(is_kept);
  }
  void set_suspended(bool is_suspended) override { client_.set_suspended(is_suspended); }
  bool owns_link() const override { return owns_link_; }
  void listen(stations::StationHandlers handlers) override { client_.listen(handlers); }
  const stations::ToolProfile* profile() const override { return client_.profile(); }
  void look_at_materials(const Job& job, Done<stations::Materials> done) override {
    client_.look_at_materials(job, done);
  }
  void take_over(const Job& job) override { client_.take_over(job); }
  void announce(const stations::LotCarrier& carrier, bool comes, Done<void> done) override {
    client_.announce(carrier, comes, done);
  }
  void decide(const std::string& carrier, bool is_accepted, Done<void> done) override {
    client_.decide(carrier, is_accepted, done);
  }
  void locate(Done<std::string> done) override { client_.locate(done); }
  void withdraw(const std::string& key, Done<void> done) override { client_.withdraw(key, done); }
  std::uint64_t follow(const std::string& key,
                       std::function<void(const std::vector<std::string>&)> on_area) override {
    return client_.follow(key, on_area);
  }
  void set_note_handlers(stations::NoteHandlers handlers) override {
    client_.set_note_handlers(handlers);
  }

 private:
  stations::StationClient client_;
  std::function<JobSetup&(const Job&)> on_prepare_;
  std::function<void(const Job&)> on_start_;
  bool owns_link_ = false;
};

}  // namespace

DialectTool& DialectTools::tool(const std::string& name) {
  return tools_.try_emplace(name, context_, floor_, network_, name, tools_.size()).first->second;
}

std::shared_ptr<DialectClient> DialectTools::connect(std::shared_ptr<hsms::Io> io,
                                                     const std::string& name, PrepareJob prepare) {
  DialectTool& target = tool(name);
  auto file = stations::parse_profile_file(target.dialect().profile(), name + ".toml");
  COHORT_ASSERT(file.has_value(), file.error().text.c_str());
  stations::ClientOptions options{name, target.address(), target.port()};
  options.profile = std::move(file->profile);
  const auto on_prepare = [this, &target](const stations::Job& job) -> JobSetup& {
    target.load(job);
    return setups_.try_emplace(job.key, job.station, context_.now()).first->second;
  };
  const auto on_start = [&target, prepare = std::move(prepare)](const stations::Job& job) {
    target.expect_start(prepare(job));
  };
  return std::make_shared<LoadingClient>(std::move(io), std::move(options), on_prepare, on_start);
}

void DialectTools::poll() {
  for (auto& [name, each] : tools_) each.poll();
}

}  // namespace cohort::plant_sim
