/// A plant in memory for tests of the client library and the tools: real protocols processes of a
/// few sites, links of one millisecond without loss, and real client processes with schedulers of
/// their own, all under virtual time. Loss and delay are the simulator's business.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "platform/base/limits.h"
#include "platform/client/process.h"
#include "platform/client/tooling.h"
#include "platform/core/protocols_process.h"
#include "platform/wire/record_stream.h"

namespace cohort::test {

class Plant;

/// One client process: dies when kill() is called or its site dies.
class App {
 public:
  App(Plant& plant, SiteId site, core::ClientHandle handle, std::string program);

  client::Process& process() { return *process_; }
  task::Scheduler& scheduler() { return scheduler_; }
  ProcessId id() const { return id_; }
  bool alive() const { return process_ != nullptr; }
  /// As SIGSTOP does: nothing runs and nothing is read until it goes on.
  void stop(bool stopped) { stopped_ = stopped; }
  /// False: as if the lease of its site had ended, until it is true again.
  void set_leased(bool leased) { link_.leased = leased; }
  const std::vector<wire::HistoryRecord>& history() const { return history_; }
  void spawn(task::Task<void> root) { scheduler_.spawn(std::move(root)); }
  /// Keeps what the program is made of as long as the process lives.
  template <typename T>
  std::shared_ptr<T> keep(std::shared_ptr<T> part) {
    parts_.push_back(part);
    return part;
  }
  std::vector<std::string> notes(const std::string& text) const {
    std::vector<std::string> found;
    for (const auto& record : history_) {
      if (record.text.starts_with(text)) found.push_back(wire::to_line(record));
    }
    return found;
  }

 private:
  friend class Plant;
  struct Link : wire::ClientLink {
    App* app = nullptr;
    void send(Bytes record) override;
    MonotonicTime now() const override;
    MonotonicTime lease_until() const override { return leased ? lease : MonotonicTime{}; }
    MonotonicTime lease{};  ///< as its daemon has said last
    bool leased = true;
  };
  void die();

  Plant& plant_;
  SiteId site_;
  core::ClientHandle handle_;
  Link link_;
  task::Scheduler scheduler_;
  std::unique_ptr<client::Process> process_;
  std::vector<std::shared_ptr<void>> parts_;
  ProcessId id_;
  std::vector<wire::HistoryRecord> history_;
  bool stopped_ = false;
};

class Plant {
 public:
  /// `newest_level`: that its hosts know (platform/base/levels.h).
  explicit Plant(std::uint16_t sites, std::uint32_t newest_level = kNewestLevel)
      : newest_level_(newest_level) {
    for (std::uint16_t i = 1; i <= sites; ++i) ids_.push_back(SiteId{i});
    for (std::uint16_t i = 1; i <= sites; ++i) start(i);
    run(seconds(2));
  }
  ~Plant() {
    for (auto& app : apps_) app->die();
  }

  void start(std::uint16_t number) {
    Site& site = sites_[SiteId{number}];
    core::Settings settings;
    settings.self = {SiteId{number}, Incarnation{++site.incarnation}};
    settings.sites = ids_;
    settings.plant = "test";
    settings.seed = number;
    settings.log = site.log;
    settings.markers = wire::newest_markers(site.group_logs);
    settings.operators = {0};
    settings.newest_level = site.newest_level = newest_level_;
    site.core = std::make_unique<core::ProtocolsProcess>(std::move(settings));
    site.running = true;
    give(SiteId{number}, core::Start{});
    for (auto& [other, peer] : sites_) {
      if (other == SiteId{number} || !peer.running) continue;
      for (const auto channel :
           {core::Channel::kControl, core::Channel::kData, core::Channel::kTransfer}) {
        const std::uint32_t level = std::min(site.newest_level, peer.newest_level);
        give(SiteId{number}, core::LinkUp{other, channel, level});
        give(other, core::LinkUp{SiteId{number}, channel, level});
      }
    }
  }

  /// Sets the newest level of the daemons that start from now on, as an upgrade does.
  void set_newest_level(std::uint32_t level) { newest_level_ = level; }

  /// The daemon is killed, and its clients with it.
  void kill_site(std::uint16_t number) {
    Site& site = sites_[SiteId{number}];
    site.running = false;
    site.core.reset();
    for (auto& app : apps_) {
      if (app->site_ == SiteId{number}) app->die();
    }
    std::erase_if(flights_, [&](const Flight& f) { return f.to == SiteId{number}; });
    for (auto& [other, peer] : sites_) {
      if (!peer.running) continue;
      for (const auto channel :
           {core::Channel::kControl, core::Channel::kData, core::Channel::kTransfer}) {
        give(other, core::LinkDown{SiteId{number}, channel, true});
      }
    }
  }

  /// Kills all sites at once. Writes to group logs that are still in progress are lost.
  void cut_power() {
    for (const SiteId id : ids_) kill_site(id.value);
    for (auto& [id, site] : sites_) {
      for (const auto& [group, writes] : site.log_writes) {
        site.group_logs[group].records = group_log(id.value, group, false);
      }
      site.log_writes.clear();
    }
  }

  /// What the site had on its disk is lost, but for the count of its lives. Requires: it is down.
  void replace_disk(std::uint16_t number) {
    Site& site = sites_[SiteId{number}];
    site.log.clear();
    site.group_logs.clear();
    site.log_writes.clear();
  }

  /// The daemon goes on; its clients' links close, as if it had ended them.
  void cut(std::uint16_t number) {
    for (auto& app : apps_) {
      if (app->site_ != SiteId{number}) continue;
      records_.push_back({now_ + millis(1), app.get(), {}, true});
      give(app->site_, core::ClientGone{app->handle_});
    }
  }

  /// Hands the process a record as if its daemon had sent it.
  void give_record(App& app, Bytes record) {
    records_.push_back({now_ + millis(1), &app, std::move(record), false});
  }

  /// Opens a process at the site; `main` may bind entries and connects.
  App& open(std::uint16_t site, std::string program = "test") {
    const core::ClientHandle handle{next_client_++};
    apps_.push_back(std::make_unique<App>(*this, SiteId{site}, handle, std::move(program)));
    apps_.back()->link_.lease = sites_[SiteId{site}].lease;
    give(SiteId{site}, core::ClientOpened{handle, 0});
    return *apps_.back();
  }
  void kill(App& app) {
    if (!app.alive()) return;
    app.die();
    give(app.site_, core::ClientGone{app.handle_});
  }

  void run(Duration duration) {
    const MonotonicTime end = now_ + duration;
    while (now_ < end) {
      now_ += millis(1);
      step();
    }
  }
  /// Runs until the condition holds; false where it does not within the time.
  template <typename Condition>
  bool run_until(Condition condition, Duration patience = seconds(20)) {
    const MonotonicTime end = now_ + patience;
    while (!condition()) {
      if (now_ >= end) return false;
      now_ += millis(1);
      step();
    }
    return true;
  }
  MonotonicTime now() const { return now_; }
  const std::vector<std::string>& traces() const { return traces_; }
  /// What the site's disk holds of a group's durable updates.
  wire::KeptLog& group_log(std::uint16_t number, const std::string& group) {
    return sites_[SiteId{number}].group_logs[group];
  }

  /// What a site's disk has of a group's log once its power has gone: what was reported written,
  /// and, with `all`, what was on its way there too.
  std::vector<Bytes> group_log(std::uint16_t site, const std::string& group, bool all) const {
    const Site& there = sites_.at(SiteId{site});
    const auto log = there.group_logs.find(group);
    if (log == there.group_logs.end()) return {};
    std::vector<Bytes> found = log->second.records;
    const std::vector<MonotonicTime>& writes = there.log_writes.at(group);
    const auto under_way =
        std::count_if(writes.begin(), writes.end(),
                      [this](MonotonicTime durable_at) { return durable_at > now_; });
    if (!all) found.erase(found.end() - under_way, found.end());
    return found;
  }
  /// Called at each write to a group's log, before anybody hears of it.
  std::function<void()> on_log_write;
  /// Duration of a write to a group's log. Lower it only while no write is in progress.
  Duration log_write_time = millis(1);

 private:
  friend class App;
  struct Site {
    std::unique_ptr<core::ProtocolsProcess> core;
    std::uint16_t incarnation = 0;
    std::uint32_t newest_level = kNewestLevel;
    MonotonicTime lease{};
    bool running = false;
    std::vector<Bytes> log;
    std::map<std::string, wire::KeptLog> group_logs;
    std::map<std::string, std::vector<MonotonicTime>> log_writes;  ///< from when each is durable
  };
  struct Flight {
    MonotonicTime at;
    SiteId to;
    std::uint16_t life = 0;
    core::Input input;
  };
  struct Record {
    MonotonicTime at;
    App* app;
    Bytes record;
    bool closes = false;
  };

  void step() {
    deliver_frames();
    for (const SiteId id : ids_) {
      Site& site = sites_[id];
      if (site.running && site.core->next_deadline() <= now_) give(id, core::Tick{});
    }
    deliver_records();
    for (std::size_t i = 0; i < apps_.size(); ++i) {
      if (apps_[i]->alive() && !apps_[i]->stopped_) apps_[i]->scheduler_.run(now_);
    }
  }

  void deliver_frames() {
    std::vector<Flight> flights = std::move(flights_);
    flights_.clear();
    for (Flight& flight : flights) {
      const Site& site = sites_[flight.to];
      if (flight.at > now_) {
        flights_.push_back(std::move(flight));
      } else if (site.running && site.incarnation == flight.life) {
        give(flight.to, flight.input);
      }
    }
  }

  void deliver_records() {
    std::deque<Record> records = std::move(records_);
    records_.clear();
    for (Record& record : records) {
      if (record.at > now_ || record.app->stopped_) {
        records_.push_back(std::move(record));
      } else if (record.app->alive() && record.closes) {
        if (record.app->link_.on_closed) record.app->link_.on_closed("closed by the daemon");
      } else if (record.app->alive() && record.app->link_.on_record) {
        record.app->link_.on_record(record.record);
      }
    }
  }

  void give(SiteId id, const core::Input& input) {
    Site& site = sites_[id];
    if (!site.running) return;
    for (core::Effect& effect : site.core->step(input, now_)) carry_out(id, site, effect);
  }

  App* app_of(core::ClientHandle handle) {
    const auto found = std::find_if(apps_.begin(), apps_.end(),
                                    [&](const auto& app) { return app->handle_ == handle; });
    return found == apps_.end() ? nullptr : found->get();
  }

  void carry_out(SiteId id, Site& site, core::Effect& effect) {
    const MonotonicTime later = now_ + millis(1);
    if (auto* frame = std::get_if<core::SendFrame>(&effect)) {
      flights_.push_back({later, frame->site, sites_[frame->site].incarnation,
                          core::FrameReceived{id, frame->channel, std::move(*frame).whole()}});
    } else if (auto* record = std::get_if<core::SendClient>(&effect)) {
      App* const app = app_of(record->client);
      ByteView stream = record->records;
      while (const auto each = wire::take_record(stream)) {
        if (app) records_.push_back({later, app, Bytes(each->begin(), each->end()), false});
      }
    } else if (auto* close = std::get_if<core::CloseClient>(&effect)) {
      if (App* app = app_of(close->client)) records_.push_back({later, app, {}, true});
      flights_.push_back({later, id, site.incarnation, core::ClientGone{close->client}});
    } else if (auto* write = std::get_if<core::StoreWrite>(&effect)) {
      site.log.push_back(std::move(write->record));
      flights_.push_back({later, id, site.incarnation, core::StoreDone{write->token}});
    } else if (auto* logged = std::get_if<core::LogWrite>(&effect)) {
      site.group_logs[logged->log].records.push_back(std::move(logged->record));
      const MonotonicTime written = now_ + log_write_time;
      site.log_writes[logged->log].push_back(written);
      flights_.push_back({written, id, site.incarnation, core::LogDone{logged->token}});
      if (on_log_write) on_log_write();
    } else if (const auto* read = std::get_if<core::LogRead>(&effect)) {
      wire::LogPart part = site.group_logs[read->log].part(read->from, read->bytes);
      flights_.push_back(
          {later, id, site.incarnation, core::LogRecords{read->token, std::move(part), {}}});
    } else if (const auto* shorter = std::get_if<core::LogShorten>(&effect)) {
      site.group_logs[shorter->log].shorten();
      flights_.push_back({later, id, site.incarnation, core::LogRecords{shorter->token, {}, {}}});
    } else if (const auto* lease = std::get_if<core::SetLease>(&effect)) {
      site.lease = lease->until;
      for (auto& app : apps_) {
        if (app->site_ == id) app->link_.lease = lease->until;
      }
    } else if (auto* trace = std::get_if<core::Trace>(&effect)) {
      traces_.push_back(std::to_string(id.value) + " " + trace->text);
    } else if (std::get_if<core::FailStop>(&effect) != nullptr) {
      site.running = false;
    }
  }

  std::uint32_t newest_level_;
  std::vector<SiteId> ids_;
  std::map<SiteId, Site> sites_;
  std::vector<Flight> flights_;
  std::deque<Record> records_;
  std::vector<std::unique_ptr<App>> apps_;
  std::vector<std::string> traces_;
  MonotonicTime now_{seconds(1)};
  std::uint64_t next_client_ = 1;
};

inline App::App(Plant& plant, SiteId site, core::ClientHandle handle, std::string program)
    : plant_(plant), site_(site), handle_(handle) {
  link_.app = this;
  scheduler_.run(plant.now());
  process_ = std::make_unique<client::Process>(link_, scheduler_, std::move(program), 1);
  client::Tooling(*process_).record_history([this](const wire::HistoryRecord& record) {
    id_ = record.process;
    history_.push_back(record);
  });
}

inline void App::Link::send(Bytes record) {
  app->plant_.flights_.push_back({app->plant_.now_, app->site_,
                                  app->plant_.sites_[app->site_].incarnation,
                                  core::ClientFrame{app->handle_, wire::framed(record)}});
}

inline MonotonicTime App::Link::now() const {
  return app->plant_.now();
}

inline void App::die() {
  parts_.clear();
  process_.reset();
}

}  // namespace cohort::test
