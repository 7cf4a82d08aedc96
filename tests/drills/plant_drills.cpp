// The whole plant loses its power.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "tests/drills/drill.h"
#include "tests/drills/fake_clock.h"
#include "tests/drills/large_book.h"
#include "tests/drills/stored_books.h"

namespace cohort::drills {
namespace {

task::Task<Result<void>> lots_on_their_way(Bench* bench) {
  if (Result<void> released = co_await bench->observer.release_now("A", 20); !released) {
    co_return released;
  }
  co_return co_await bench->until_finished(4);
}

task::Task<Result<void>> more_of_them(Bench* bench) {
  co_return co_await bench->until_finished(10);
}

task::Task<Result<void>> the_rest(Bench* bench) {
  co_return co_await bench->until_finished(20);
}

/// In the plant file that `cohort plant apply` reads.
Result<void> replace_in_file(const std::filesystem::path& file, std::string_view old_text,
                             std::string_view new_text) {
  std::ostringstream read;
  read << std::ifstream(file).rdbuf();
  std::string text = read.str();
  const auto place = text.find(old_text);
  if (place == std::string::npos) {
    return make_error(Errc::kIo, file.string() + " has no " + std::string(old_text));
  }
  text.replace(place, old_text.size(), new_text);
  std::ofstream(file) << text;
  return {};
}

/// Errors: a lot was etched or implanted twice, or never.
task::Task<Result<void>> each_is_etched_once(Bench* bench, std::int64_t lots) {
  for (std::int64_t number = 1; number <= lots; ++number) {
    std::string name = fmt::format("A-{:03}", number);
    const auto lot = co_await bench->ask_lot(std::move(name));
    if (!lot) co_return std::unexpected(lot.error());
    for (const std::string_view machine : {"ETC", "IMP"}) {
      const auto times = std::ranges::count_if(
          lot->history, [machine](const auto& step) { return step.station.starts_with(machine); });
      if (times == 1) continue;
      co_return make_error(Errc::kRefused,
                           fmt::format("lot {} was at {} {} times", lot->lot, machine, times));
    }
  }
  co_return Result<void>();
}

/// A step is put in before the etch, and taken out again, while lots are at every step.
task::Task<Result<void>> routes_are_edited(Bench* bench) {
  constexpr std::string_view kFirst = "\"etch-oxide\", \"implant-well\"";
  constexpr std::string_view kEdited = "\"measure-9\", \"etch-oxide\", \"implant-well\"";
  constexpr std::string_view kFirstLimit = "from = 3, to = 4";
  constexpr std::string_view kEditedLimit = "from = 4, to = 5";
  const std::filesystem::path file = bench->runner().plant().path;
  for (int round = 1; round <= 4; ++round) {
    if (Result<void> more = co_await bench->observer.release_now("A", 5); !more) co_return more;
    if (Result<void> out = co_await bench->until_finished(round * 2); !out) co_return out;
    const bool is_edited = round % 2 == 0;
    Result<void> edited =
        replace_in_file(file, is_edited ? kEdited : kFirst, is_edited ? kFirst : kEdited);
    if (!edited) co_return edited;
    edited = replace_in_file(file, is_edited ? kEditedLimit : kFirstLimit,
                             is_edited ? kFirstLimit : kEditedLimit);
    if (!edited) co_return edited;
    std::vector<std::string> apply{"plant", "apply", "--yes"};
    if (Result<void> done = co_await bench->run_command(std::move(apply)); !done) co_return done;
  }
  if (Result<void> out = co_await bench->until_finished(20); !out) co_return out;
  co_return co_await each_is_etched_once(bench, 20);
}

constexpr std::size_t kLargeBook = std::size_t{100} * 1024 * 1024;

/// The first restart has to bring a large book back. Its lots are held: before the last act they
/// are taken out, so that all lots can finish.
Result<void> change_books(const config::PlantFile& plant, std::size_t act) {
  if (act == 1) {
    return change_stored_books(
        plant, [](services::dispatch::Book& book) { test::add_held_lots(book, kLargeBook); });
  }
  return change_stored_books(plant, test::remove_held_lots);
}

task::Task<Result<void>> some_on_their_way(Bench* bench) {
  if (Result<void> released = co_await bench->observer.release_now("Pa", 6); !released) {
    co_return released;
  }
  co_return co_await bench->until_finished(1);
}

/// With all its lots, and able to work.
task::Task<Result<void>> the_large_book_is_back(Bench* bench) {
  std::vector<std::string> question{"--timeout", "120", "lots", "show",
                                    std::string(test::kHeldPrefix) + "1"};
  if (Result<void> there = co_await bench->run_command(std::move(question)); !there) {
    co_return there;
  }
  co_return co_await bench->until_finished(2);
}

task::Task<Result<void>> all_six(Bench* bench) {
  co_return co_await bench->until_finished(6);
}

/// One host can be spared, a second one cannot.
task::Task<Result<void>> hosts_are_drained(Bench* bench) {
  if (Result<void> released = co_await bench->observer.release_now("A", 20); !released) {
    co_return released;
  }
  std::vector<std::string> first{"services", "drain", "beta"};
  std::vector<std::string> second{"services", "drain", "gamma"};
  std::vector<std::string> back{"services", "resume", "beta"};
  if (Result<void> drained = co_await bench->run_command(std::move(first)); !drained) {
    co_return drained;
  }
  const Result<void> refused = co_await bench->run_command(std::move(second));
  if (refused) co_return make_error(Errc::kRefused, "a required host was drained");
  if (Result<void> out = co_await bench->until_finished(4); !out) co_return out;
  co_return co_await bench->run_command(std::move(back));
}

task::Task<Result<void>> four_get_new_disks(Bench* bench) {
  if (Result<void> released = co_await bench->observer.release_now("Pa", 20); !released) {
    co_return released;
  }
  for (std::uint16_t number = 2; number <= 5; ++number) {
    const SiteId site{number};
    if (Result<void> back = co_await bench->replace_disk(site); !back) co_return back;
  }
  co_return Result<void>();
}

task::Task<Result<void>> the_last_one_too(Bench* bench) {
  const SiteId first{1};
  if (Result<void> back = co_await bench->replace_disk(first); !back) co_return back;
  co_return co_await bench->until_finished(20);
}

/// A limit far below what the furnace reads raises its alarm, and ends it again.
task::Task<Result<void>> a_limit_is_watched(Bench* bench) {
  std::vector<std::string> set{"history", "limits", "FUR1.temperature", "--high", "100"};
  std::vector<std::string> end{"history", "limits", "FUR1.temperature", "--none"};
  if (Result<void> done = co_await bench->run_command(std::move(set)); !done) co_return done;
  const std::string alarm = "sensor.FUR1.temperature.high";
  if (Result<void> told = co_await bench->until_alarm(alarm, "unacknowledged"); !told) {
    co_return told;
  }
  if (Result<void> done = co_await bench->run_command(std::move(end)); !done) co_return done;
  if (Result<void> over = co_await bench->until_alarm(alarm, "returned"); !over) co_return over;
  std::vector<std::string> seen{"alarms", "acknowledge", alarm};
  co_return co_await bench->run_command(std::move(seen));
}

/// All hosts have booted two hours ahead; then their clocks are set right.
task::Task<Result<void>> clocks_are_set_right(Bench* bench) {
  if (Result<void> released = co_await bench->observer.release_now("A", 8); !released) {
    co_return released;
  }
  if (Result<void> out = co_await bench->until_finished(2); !out) co_return out;
  if (Result<void> watched = co_await a_limit_is_watched(bench); !watched) co_return watched;
  set_fake_clock(Duration(0));
  if (Result<void> watched = co_await a_limit_is_watched(bench); !watched) co_return watched;
  co_return co_await bench->until_finished(4);
}

task::Task<Result<void>> the_others_of_eight(Bench* bench) {
  co_return co_await bench->until_finished(8);
}

}  // namespace

void add_plant_drills(std::vector<Drill>& all) {
  all.push_back({"power-off",
                 "the power fails twice while lots run; sites come back in any order",
                 3'000,
                 {lots_on_their_way, more_of_them, the_rest}});
  all.push_back({"edited-routes",
                 "a route step is repeatedly added and removed while lots run",
                 3'000,
                 {routes_are_edited}});
  // The Mini-Fab has no queue times, which would run out while the plant starts.
  all.push_back({.name = "power-off-large-book",
                 .about = "the power fails, and scheduling must recover a 100 MiB book",
                 .clock_factor = 3'000,
                 .acts = {some_on_their_way, the_large_book_is_back, all_six},
                 .plant = "deploy/config/minifab.toml",
                 .without_power = change_books,
                 .overflows_news = true});
  all.push_back({.name = "clock-ahead",
                 .about = "all hosts boot two hours ahead and their clocks are corrected while "
                          "lots run; then the power fails",
                 .clock_factor = 1'000,
                 .acts = {clocks_are_set_right, the_others_of_eight},
                 .clock_ahead = std::chrono::hours(2)});
  all.push_back({"drain",
                 "a host is drained while lots run; draining a second is refused because too few "
                 "would remain",
                 3'000,
                 {hosts_are_drained}});
  all.push_back({.name = "new-disks",
                 .about = "the disks of all five hosts are replaced, one after the other",
                 .clock_factor = 1'500,
                 .acts = {four_get_new_disks, the_last_one_too},
                 .plant = "tests/drills/five_sites.toml",
                 .keeps_power = true});
}

}  // namespace cohort::drills
