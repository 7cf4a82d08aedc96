/// Programs as children of this process, on a POSIX host. They are killed when this process dies,
/// stay in its process group, and write what they print to a file of their own.
#pragma once

#include <array>
#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "platform/net/certificate_loader.h"
#include "platform/store/space_page.h"
#include "services/programs/app/process_activity.h"
#include "services/running/remote_execution/service.h"

namespace cohort::services::app {

class PosixRunner : public remote_execution::ProgramRunner {
 public:
  /// What SERVICE prints goes to `output_directory`/SERVICE.out. `space`: config::space_path.
  PosixRunner(std::filesystem::path output_directory, std::filesystem::path space);

  /// Adds files to those that certificates() reports.
  void watch_certificate(std::string use, net::CertificateFiles files);

  Result<std::uint64_t> start(const remote_execution::Registered& program) override;
  Result<void> signal(std::uint64_t unix_pid, const std::string& name) override;
  std::vector<remote_execution::Ended> collect_ended() override;
  Result<std::string> output(const remote_execution::Registered& program,
                             std::size_t most) override;
  double load() override;
  Activity activity(std::uint64_t unix_pid) override { return process_activity(unix_pid); }
  std::optional<store::Outlook> outlook() override { return space_.read(); }
  std::optional<store::Room> memory() override;
  std::string version() override;
  std::vector<remote_execution::CertificateRow> certificates() override;
  std::optional<WallTime> last_backup() override;
  std::uint32_t processors() override;
  Result<std::uint64_t> compute(const remote_execution::Registered& program,
                                ByteView question) override;
  Result<Bytes> take_answer(std::uint64_t unix_pid) override;

 private:
  /// A program's standard input, output and errors; -1: this process's.
  using Files = std::array<int, 3>;
  Result<int> open_output(const remote_execution::Registered& program);
  /// `idles`: it runs only while no other program needs the processor.
  Result<std::uint64_t> spawn(const remote_execution::Registered& program, const Files& files,
                              bool idles);
  std::filesystem::path output_of(const remote_execution::Registered& program) const;

  std::filesystem::path output_directory_;
  std::filesystem::path backup_status_;
  store::SpaceReader space_;
  std::vector<std::pair<std::string, net::CertificateLoader>> certificates_;
  std::set<std::uint64_t> running_;
  std::map<std::uint64_t, int> answers_;  ///< files, by the Unix pid
};

}  // namespace cohort::services::app
