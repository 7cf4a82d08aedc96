#include "tests/drills/own_network.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <string>

namespace cohort::drills {
namespace {

/// `cut` holds the ports of stations whose bytes are dropped; a rule can put them there.
constexpr const char* kEmptyTable =
    "table ip drills {\n"
    " set cut { type inet_service; size 64; flags dynamic; }\n"
    " chain chosen { }\n"
    " chain arriving {\n"
    "  type filter hook input priority 0; policy accept;\n"
    "  jump chosen\n"
    "  tcp sport @cut drop\n"
    "  tcp dport @cut drop\n"
    " }\n"
    "}\n";

/// Where stream and function are in a packet: behind TCP's 32 bytes (20, and its time stamps), the
/// length of the message and the session.
constexpr int kStreamBit = (32 + 4 + 2) * 8;

/// What the shell command prints. Errors: kIo with that, where it does not end with 0.
Result<std::string> run(const std::string& command) {
  const std::string whole = "PATH=$PATH:/usr/sbin:/sbin; { " + command + "\n} 2>&1";
  std::FILE* const output = popen(whole.c_str(), "r");
  if (output == nullptr) return make_error(Errc::kIo, "cannot start a shell: " + command);
  std::string text;
  std::array<char, 4'096> part{};
  for (std::size_t size = 0; (size = std::fread(part.data(), 1, part.size(), output)) > 0;) {
    text.append(part.data(), size);
  }
  if (pclose(output) == 0) return text;
  return make_error(Errc::kIo, command + ": " + text);
}

Result<void> change(const std::string& rules) {
  const Result<std::string> done = run("nft -f - <<'END'\n" + rules + "\nEND");
  if (!done) return std::unexpected(done.error());
  return {};
}

/// Outside of the namespace the user stays the same.
bool write_file(const char* path, const std::string& text) {
  std::ofstream file(path);
  file << text;
  return static_cast<bool>(file.flush());
}

}  // namespace

Result<void> enter_own_network() {
  const uid_t user = geteuid();
  const gid_t group = getegid();
  const int spaces = user == 0 ? CLONE_NEWNET : CLONE_NEWNET | CLONE_NEWUSER;
  if (unshare(spaces) != 0) {
    return make_error(Errc::kIo, fmt::format("cannot create a network namespace: {}; run as root",
                                             std::strerror(errno)));
  }
  const bool is_mapped =
      user == 0 || (write_file("/proc/self/setgroups", "deny") &&
                    write_file("/proc/self/uid_map", fmt::format("0 {} 1", user)) &&
                    write_file("/proc/self/gid_map", fmt::format("0 {} 1", group)));
  if (!is_mapped) return make_error(Errc::kIo, "cannot set up the user namespace");
  if (const auto up = run("ip link set lo up"); !up) return std::unexpected(up.error());
  return change(kEmptyTable);
}

Result<void> cut_off(const config::PlantFile& plant, SiteId site) {
  // A site's links leave from its own address, its services' links to stations do not.
  const std::string& address = plant.site(site)->address;
  std::string rules;
  for (const config::Site& other : plant.sites) {
    if (other.number == site) continue;
    rules += fmt::format(
        "add rule ip drills chosen ip saddr {0} ip daddr {1} drop\n"
        "add rule ip drills chosen ip saddr {1} ip daddr {0} drop\n",
        address, other.address);
  }
  return change(rules);
}

Result<void> close_to_newcomers(const config::Station& station) {
  return change(fmt::format("add rule ip drills chosen tcp dport {} tcp flags syn / syn,ack drop",
                            station.port));
}

Result<void> cut_from(const config::Station& station, SecsMessage first_lost) {
  // With the bit that asks for an answer, and without.
  const int plain = first_lost.stream << 8 | first_lost.function;
  const std::string message =
      fmt::format("@th,{},16 {{ {}, {} }}", kStreamBit, plain, plain | 0x8000);
  return change(
      fmt::format("add rule ip drills chosen tcp sport {0} {1} add @cut {{ tcp sport }}\n"
                  "add rule ip drills chosen tcp dport {0} {1} add @cut {{ tcp dport }}\n",
                  station.port, message));
}

Result<bool> is_any_cut() {
  const Result<std::string> set = run("nft list set ip drills cut");
  if (!set) return std::unexpected(set.error());
  return set->find("elements") != std::string::npos;
}

Result<void> heal() {
  return change("flush chain ip drills chosen\nflush set ip drills cut");
}

}  // namespace cohort::drills
