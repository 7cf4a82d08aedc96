// Generates and replays scheduling logs for the release guard (tests/release/README.md).
//
// A log is text. Its first line is the initial book in hexadecimal. Each further line has a plant
// time and a command in hexadecimal; a replay appends the book's digest, the time of the next tick
// (-1: none) and the refusal, if there is one.
#include <fmt/format.h>

#include <boost/algorithm/hex.hpp>
#include <iostream>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

#include "release/scheduling/workload.h"
#include "stations/config/fab_file.h"

namespace {

using namespace cohort;
using namespace cohort::services::dispatch;

constexpr int kCommandsPerLog = 2400;
/// Number of commands after which a replay reloads the book, as a member does when it joins.
constexpr int kReloadInterval = 97;

template <typename Value>
Value value_or_throw(Result<Value> result) {
  if (!result) throw std::runtime_error(result.error().text);
  return std::move(*result);
}

std::string format_hex(const Bytes& bytes) {
  return fmt::format("{:02x}", fmt::join(bytes, ""));
}

Bytes parse_hex(const std::string& text) {
  Bytes bytes;
  boost::algorithm::unhex(text, std::back_inserter(bytes));
  return bytes;
}

/// Generates and prints a log whose commands are divided equally among `levels`.
void generate_log(const std::string& plant_file, const std::string& policy, std::uint64_t seed,
                  const std::vector<std::string>& levels) {
  test::Workload workload(value_or_throw(stations::read_plant_model(plant_file)), policy, seed);
  const auto log = [&workload](const Command& command) {
    if (!workload.apply(command)) return;
    fmt::print("{} {}\n", workload.now(), format_hex(encode_command(command)));
  };
  fmt::print("{}\n", format_hex(workload.book().encode()));
  for (const std::string& text : levels) {
    if (const auto level = static_cast<std::uint32_t>(std::stoul(text)); level > kFirstLevel) {
      log(UseLevel{level});
      log(KeepArchive{{6, 4, stations::kPlantWeek}});
    }
    if (!policy.empty()) log(SetPolicy{policy});
    for (std::size_t i = 0; i < kCommandsPerLog / levels.size(); ++i) log(workload.next());
  }
}

/// Replays the log on standard input, and prints it with this version's results.
void replay_log() {
  std::string line;
  std::getline(std::cin, line);
  PlantBook book = value_or_throw(PlantBook::decode(parse_hex(line)));
  std::cout << format_hex(book.encode()) << '\n';
  for (int number = 1; std::getline(std::cin, line); ++number) {
    PlantTime at_ms = 0;
    std::string hex;
    std::istringstream(line) >> at_ms >> hex;
    const Command command = value_or_throw(decode_command(parse_hex(hex)));
    const Applied applied = book.apply(command, at_ms);
    std::cout << fmt::format("{} {} {:016x} {} {}\n", at_ms, format_hex(encode_command(command)),
                             book.digest(), book.next_tick().value_or(-1),
                             applied.refused ? applied.refused->text : "");
    if (number % kReloadInterval == 0) book = value_or_throw(PlantBook::decode(book.encode()));
  }
}

}  // namespace

int main(int argc, char** argv) try {
  const std::vector<std::string> words(argv + 1, argv + argc);
  if (words.size() == 1 && words[0] == "replay") {
    replay_log();
  } else if (words.size() >= 5 && words[0] == "generate") {
    generate_log(words[1], words[2], std::stoull(words[3]), {words.begin() + 4, words.end()});
  } else {
    std::cerr << "usage: scheduling-log generate PLANT-FILE POLICY SEED LEVEL...\n"
                 "       scheduling-log replay <LOG\n";
    return 2;
  }
  return 0;
} catch (const std::exception& error) {
  std::cerr << "scheduling-log: " << error.what() << '\n';
  return 1;
}
