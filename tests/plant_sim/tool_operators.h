/// The operators of a plant with manual tools or manual transport (tests/plant_sim/README.md). They
/// see the plant book as their screen, but process a box only after a confirmed track-in or on
/// paper, and write each job on the box's traveler.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tests/plant_sim/faults.h"
#include "tests/plant_sim/people.h"

namespace cohort::plant_sim {

class ToolOperators {
 public:
  ToolOperators(Context& context, Floor& floor, Cluster& cluster, Judge& judge, People& people,
                const Faults& faults);

  static std::vector<std::string> mistake_names();
  /// Makes an operator commit a mistake at the next opportunity.
  /// Requires: the name is in mistake_names().
  void plan_mistake(const std::string& name);
  /// Takes the next action for every box.
  void poll();

 private:
  using Lot = dispatch::Lot;
  using Lots = std::vector<const Lot*>;
  using OnAnswer = std::function<void(const Result<wire::Message>&)>;
  /// A pass and a step. A lot's position only grows, unless data is lost.
  using Position = std::pair<std::uint16_t, std::uint16_t>;

  /// A line of a traveler: a job that an operator has started at a manual tool.
  struct Entry {
    PhysicalJob* job = nullptr;
    bool is_on_paper = false;         ///< True if the job started without a track-in.
    bool leaves_to_engineer = false;  ///< True if `lots resolve` must end a doubt about the job.
    Duration track_out_delay{0};

    Position position() const { return {job->job.pass_of(0), job->job.step}; }
  };
  /// A confirmed track-in whose job has not started yet.
  struct Permission {
    Position position;
    Duration requested_at{0};
    std::optional<Duration> missing_since = std::nullopt;  ///< Set while the book lacks it.
  };
  /// A track-out that the operator knows to be wrong.
  struct WrongTrackOut {
    PhysicalJob* job = nullptr;
    std::uint64_t life = 0;  ///< Changes at a total restart.
  };
  struct Box {
    std::vector<std::string> wafers;
    bool may_be_sorted = true;  ///< True if a command may have told somebody to move wafers.
    std::vector<Entry> traveler;
    bool is_traveler_open = false;  ///< True once the plant has asked for a traveler check.
    std::optional<Permission> permission;
    std::optional<WrongTrackOut> wrong_track_out;
    Duration idle_until{0};
  };
  /// A command that is repeated under one request ID until its outcome is known.
  struct Request {
    std::uint64_t id = 0;
    dispatch::Command command;
    OnAnswer on_answer;
    Duration sent_at{0};
    std::optional<PlantTime> real_end_ms = std::nullopt;  ///< Makes a repeated track-out late.
    int attempt = 0;
    bool is_answered = false;
  };

  static Position position_of(const Lot& lot) { return {lot.pass, lot.step}; }
  const dispatch::Book& book() const { return cluster_.book(); }
  /// Converts a reference time to the plant time that a clock on the wall showed.
  PlantTime plant_time(Duration at) const;
  /// Returns true if the screen shows the lot in a manual job, or awaiting values.
  bool is_open(const Lot& lot) const { return book().manual.open_steps.contains(lot.id); }
  /// Returns true if no command can still change the lot or the model.
  bool is_settled(const Lot& lot) const;

  // ---- tool_operators.cpp: the routine
  void attend(Box& box, const Lot& lot);
  bool use_permission(Box& box, const Lot& lot);
  void attend_open_step(Box& box, const Lot& lot, Entry* entry);
  void start_job(Box& box, const dispatch::Book& screen, const Lot& lot, const std::string& station,
                 Duration requested_at);
  /// Lists the working, empty tools of the lot's next step that need a track-in.
  std::vector<const dispatch::BookStation*> free_tools(const Lot& lot);
  bool is_allowed(const dispatch::BookStation& tool, const Lot& lot) const;
  Lots choose_batch(const dispatch::BookStation& tool, const Lot& first);
  dispatch::TrackIn make_track_in(const dispatch::BookStation& tool, const Lots& lots);
  void track_in(const Lot& lot);
  void send_track_in(const dispatch::TrackIn& command, const Lots& lots);
  dispatch::TrackOut make_track_out(const Lot& lot, PhysicalJob* job);
  void track_out(Box& box, const Lot& lot, PhysicalJob* job);
  void note_record(PhysicalJob& job, bool has_end_time);
  void abort(const Lot& lot, bool is_not_started);
  void log_dead_tools();
  void send(GeneratedCommand generated, OnAnswer on_answer = nullptr,
            std::optional<PlantTime> real_end_ms = std::nullopt);
  void attempt(const std::shared_ptr<Request>& request);
  void finish(Request& request, const Result<wire::Message>& answer);

  // ---- travelers.cpp: outages, data loss and late entries
  static Entry* find_entry(Box& box, const Lot& lot);
  /// Returns true if the traveler has jobs that the screen does not show.
  bool is_ahead(const Box& box, const Lot& lot) const;
  /// Returns true if an engineer who looks at the boxes would send the command now.
  bool permits(const dispatch::Command& command);
  /// Starts a step without a track-in if `screen` allows it, unless the plant would have chosen a
  /// material. Returns true if it did.
  bool start_on_paper(Box& box, const dispatch::Book& screen, const Lot& lot);
  bool may_continue_on_paper(const Lot& lot, const PhysicalJob& job) const;
  void work_in_outage(Box& box, const Lot& lot);
  void enter_late(Box& box, const Lot& lot, const PhysicalJob& job);
  void on_data_loss();
  /// Discards a traveler, and exempts its wafers from the checkers.
  void give_up(Box& box, const char* reason);

  // ---- operator_mistakes.cpp
  /// Returns true if the mistake is planned, and counts it as made.
  bool makes(const std::string& mistake);
  /// Sends a wrong track-in in place of the right one. Returns false if none is planned.
  bool try_wrong_track_in(const Lot& lot, dispatch::TrackIn command);
  bool try_forbidden_start(const Lot& lot);
  bool try_unscanned_job(Box& box, const Lot& lot);
  void try_second_track_in(const Lots& lots, const dispatch::TrackIn& command);
  bool try_typo(Box& box, const Lot& lot, PhysicalJob& job, dispatch::TrackOut command);
  void try_early_track_out(Box& box, const Lot& lot, PhysicalJob& job);
  void try_stale_screen();
  /// Ends the correction of a wrong track-out if the screen shows that it is undone, or never was.
  void notice_undo(Box& box, const Lot& lot);
  void undo(Box& box, const Lot& lot);

  Context& context_;
  Floor& floor_;
  Cluster& cluster_;
  Judge& judge_;
  People& people_;
  const Faults& faults_;
  Random random_{context_.scenario.seed, "tool operators"};
  std::map<std::string, Box> boxes_;  ///< Keyed by lot.
  std::map<std::string, int> planned_mistakes_;
  /// Recently confirmed commands, with the position of their first lot at the time.
  std::deque<std::pair<dispatch::Command, Position>> old_screens_;
  Duration last_served_at_{0};
  Duration known_data_loss_ = Duration::min();
};

}  // namespace cohort::plant_sim
