/// A whole plant in one function: the book, its machines and its transporter on virtual plant time,
/// with the same dispatching that decides in the live plant. For planning and for tests.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/result.h"
#include "services/clients/transport/blocks/right_of_way.h"
#include "services/planning/forecast/agenda.h"
#include "services/planning/forecast/simulated_operators.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/report.h"
#include "stations/simulated/fleet.h"
#include "stations/simulated/machine.h"

namespace cohort::services::planning {

struct PlanOptions {
  stations::PlantModel model;   ///< sound
  std::uint32_t weeks = 1;      ///< of releases
  std::uint32_t lots_most = 0;  ///< only the first so many of each week; 0: all
  dispatch::Policy policy = dispatch::Policy::kFifo;
  std::uint64_t seed = 0;  ///< 0: releases evenly spread; other: each at random around its moment
};

/// A station's busy share while lots keep coming: from the first quarter of the releases to the
/// last one; zero for transporters, whose moves no history keeps.
struct SteadyShare {
  std::string station;
  double utilisation = 0;
};

struct PlanResult {
  dispatch::PlantReport report;
  std::vector<dispatch::ShortBatch> short_batches;
  std::vector<SteadyShare> steady;
  std::uint64_t digest = 0;
};

/// Runs a plant until every lot is out.
/// Errors: kInvalidArgument (no weeks, no lots in one), kRefused (a station would not
/// start what the book ordered: a bug), kLimit (too many lots; lots that never get out).
Result<PlanResult> run_plan(const PlanOptions& options);

/// A running plant at one moment: scheduling's answer `Cut` holds one.
struct PlantCut {
  dispatch::PlantBook book;
  stations::PlantTime now_ms = 0;

  /// Returns the time at which a station that is down is expected to be up again.
  stations::PlantTime expected_up_ms(const dispatch::BookStation& station) const;
  /// Returns a station's tooling before its current jobs, as far as the book still shows it.
  stations::Tooling tooling_before_jobs(const dispatch::BookStation& station) const;
};

/// The plant of run_plan(), step by step. PMs are signed off after their planned length, and manual
/// tools run like connected ones during working hours (simulated_operators.h).
class OfflinePlant {
 public:
  explicit OfflinePlant(const PlanOptions& options);

  /// Goes on from the state of a running plant: its jobs end when their stations should have done
  /// them, and stations that are down come back after their usual time. The seed decides what fails
  /// later. Errors: kRefused: a simulated station cannot do what a real one does.
  static Result<OfflinePlant> go_on(const PlantCut& cut, std::uint64_t seed);

  /// Gives the book a command now and the stations what follows. Errors: kRefused if a station
  /// would not start an order. A command that the book refuses is in `applied.refused`.
  Result<dispatch::Applied> command(const dispatch::Command& command);

  /// Advances to the next event, or to `until_ms` if that is earlier. Returns false if there is
  /// neither.
  Result<bool> next(std::optional<stations::PlantTime> until_ms = std::nullopt);

  /// From now on the station is down for so long; what is on it goes on afterwards.
  /// Errors: kInvalidArgument: the plant has no such station, or it sends vehicles of its own.
  Result<void> take_down(const std::string& station, stations::PlantTime length_ms);

  using Watcher = std::function<void(const dispatch::PlantBook&, const dispatch::Applied&)>;
  /// Called after each command to the book, before its orders are carried out.
  void watch(Watcher watcher) { watcher_ = std::move(watcher); }

  stations::PlantTime now_ms() const { return now_ms_; }

  /// No job runs, no lot is planned, and the lots in the plant wait for others that the plan does
  /// not bring.
  bool stands() const;

  const dispatch::PlantBook& book() const { return book_; }
  const std::map<std::string, stations::Machine>& machines() const { return machines_; }

 private:
  explicit OfflinePlant(const PlantCut& cut);
  void take_station(const dispatch::BookStation& station, stations::Tooling tooling,
                    std::uint64_t seed);
  Result<void> take_order(const dispatch::Order& order);
  /// Schedules the end of a job that only a track-out can complete.
  void plan_track_outs(const dispatch::Order& order);

  Result<void> carry_out(const std::vector<dispatch::Order>& orders);
  Result<void> complete(const stations::EquipmentEvent& event);
  static std::string key_of(std::uint64_t order);
  bool runs(std::uint64_t order) const;
  /// False: the station is busy, or down.
  Result<bool> start(const dispatch::Order& order);
  stations::StartReply start_job(const dispatch::Order& order, stations::PlantTime at_ms);
  /// Advances the stations whose events are due. Returns their completed jobs, and adds their
  /// other reports to `changes`.
  std::vector<stations::EquipmentEvent> advance_stations(std::vector<dispatch::Command>& changes);
  /// Returns the completed jobs that are out of their tools by now, and keeps the others.
  std::vector<stations::EquipmentEvent> unload(std::vector<stations::EquipmentEvent> completed);
  void plan_sign_offs(const dispatch::ChangedRows& changed);
  /// The move that runs at a vehicle; null: none, or one over no blocks.
  const dispatch::Order* move_of(const stations::Machine& vehicle) const;
  /// What vehicles have left is free for others.
  void free_blocks();
  /// The vehicles whose way has become free.
  Result<void> let_depart();

  dispatch::PlantBook book_;
  std::map<std::string, stations::Machine> machines_;
  std::map<std::string, stations::Fleet> fleets_;  ///< of transfer controllers
  std::map<std::string, std::uint64_t> running_;   ///< order of a job, by key
  transport::RightOfWay way_;                      ///< of the vehicles
  std::vector<std::uint64_t> departing_;           ///< orders that have their whole way
  std::set<std::string> on_blocks_;  ///< Vehicles whose current transfer uses track blocks.
  Agenda machine_events_;
  Agenda fleet_events_;
  Agenda sign_offs_;
  Agenda track_outs_;  ///< Keyed by lot.
  SimulatedOperators operators_;
  /// Completed jobs, by the time at which they are unloaded.
  std::multimap<stations::PlantTime, stations::EquipmentEvent> unloads_;
  stations::PlantTime now_ms_ = 0;
  stations::PlantTime worked_ms_ = 0;  ///< when a job completed last
  Watcher watcher_;
};

}  // namespace cohort::services::planning
