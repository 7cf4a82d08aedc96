#include "services/programs/app/process_activity.h"

#include <filesystem>
#include <fstream>
#include <string>
#include <system_error>

namespace cohort::services::app {

Activity process_activity(std::uint64_t unix_pid) {
  Activity activity = Activity::kIdle;
  std::error_code error;
  std::filesystem::directory_iterator thread("/proc/" + std::to_string(unix_pid) + "/task", error);
  for (; !error && thread != std::filesystem::directory_iterator(); thread.increment(error)) {
    std::ifstream file(thread->path() / "stat");
    std::string line;
    std::getline(file, line);
    // The format is "PID (NAME) STATE ...", and NAME may contain parentheses.
    const std::size_t name_end = line.rfind(") ");
    if (name_end == std::string::npos) continue;
    const char state = line[name_end + 2];
    if (state == 'T' || state == 't') return Activity::kStopped;
    if (state == 'R' || state == 'D') activity = Activity::kBusy;
  }
  return activity;
}

}  // namespace cohort::services::app
