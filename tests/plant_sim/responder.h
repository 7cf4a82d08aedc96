/// The operator on duty once the faults have ended. The operator acts only on active alarms, and
/// only as they advise, so a lot that is stuck without a useful alarm stays stuck.
#pragma once

#include "tests/plant_sim/people.h"

namespace cohort::plant_sim {

class Responder {
 public:
  Responder(Context& context, Floor& floor, Cluster& cluster, People& people)
      : context_(context), floor_(floor), cluster_(cluster), people_(people) {}

  void respond_to_alarms();

 private:
  void release(const std::string& lot);
  void restart_member(const services::alarms::AlarmRow& alarm);
  void follow_advice(const std::string& text);
  void send(dispatch::Command command);

  Context& context_;
  Floor& floor_;
  Cluster& cluster_;
  People& people_;
  std::map<std::string, Duration> next_response_;  ///< by the alarm's text
  std::uint64_t commands_sent_ = 0;
};

}  // namespace cohort::plant_sim
