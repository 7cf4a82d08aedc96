#include "stations/integration/first_profile.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <ranges>
#include <set>
#include <tuple>

#include "stations/gem/named_values.h"
#include "stations/host/parameters.h"
#include "stations/integration/event_names.h"
#include "stations/secs/sml.h"

namespace cohort::stations {
namespace {

constexpr std::size_t kReadingsMost = 50;
constexpr std::size_t kRemarksMost = 30;  ///< of alarms, of events without a name that helps
constexpr std::size_t kNameMost = 64;
constexpr std::size_t kRemarkColumn = 60;

/// TOML's basic string.
std::string toml_string(std::string_view text) {
  std::string out = "\"";
  for (const char letter : text) {
    if (letter == '"' || letter == '\\') out += '\\';
    out += static_cast<unsigned char>(letter) < 0x20 ? ' ' : letter;
  }
  return out + '"';
}

/// Texts of a tool stand in remarks: one line, and no control characters.
std::string in_remark(std::string_view text) {
  std::string out(text.substr(0, 100));
  std::ranges::replace_if(
      out, [](char letter) { return static_cast<unsigned char>(letter) < 0x20 || letter == 0x7f; },
      ' ');
  return out;
}

std::string with_remark(std::string line, const std::string& remark) {
  if (remark.empty()) return line + "\n";
  if (line.size() < kRemarkColumn) line.resize(kRemarkColumn, ' ');
  return line + "  # " + in_remark(remark) + "\n";
}

bool is_upper(char letter) {
  return letter >= 'A' && letter <= 'Z';
}
bool is_lower_or_digit(char letter) {
  return (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9');
}

/// "ChamberPressure 1" becomes "chamber-pressure-1".
std::string sensor_name(std::string_view name, std::set<std::string>& taken) {
  std::string made;
  char before = ' ';
  for (const char letter : name) {
    const bool is_new_word = is_upper(letter) && !is_upper(before);
    const bool is_part = is_upper(letter) || is_lower_or_digit(letter);
    if ((is_new_word || !is_part) && !made.empty() && made.back() != '-') made += '-';
    if (is_part) made += is_upper(letter) ? static_cast<char>(letter - 'A' + 'a') : letter;
    before = letter;
  }
  while (made.ends_with('-')) made.pop_back();
  if (made.empty() || made.front() < 'a') made.insert(0, "sensor-");
  while (made.ends_with('-')) made.pop_back();
  made.resize(std::min(made.size(), kNameMost - 4));
  std::string unique = made;
  for (int i = 2; !taken.insert(unique).second; ++i) unique = fmt::format("{}-{}", made, i);
  return unique;
}

bool looks_like_state(const Listed& variable) {
  const auto words = words_of_name(variable.name);
  const auto has = [&](std::string_view word) { return words.contains(word); };
  const bool is_state = has("state") || has("status");
  return is_state && !has("control") && !has("clock") && !has("previous") &&
         (has("process") || has("equipment") || has("eqp") || has("tool") || has("machine") ||
          has("task") || words.size() == 1);
}

bool is_number(const secs::Item& item) {
  return item.size() == 1 && !item.is_list() && item.real().has_value();
}

/// Which keys of an event matter for its meaning.
std::vector<std::string_view> keys_for(Meaning means) {
  switch (means) {
    case Meaning::kJobStarted:
      return {"job"};
    case Meaning::kJobComplete:
    case Meaning::kJobStopped:
    case Meaning::kJobAborted:
      return {"job", "result"};
    case Meaning::kWaferDone:
      return {"wafer", "job"};
    case Meaning::kCarrierArrived:
    case Meaning::kCarrierIdRead:
    case Meaning::kSlotMapRead:
    case Meaning::kCarrierReady:
    case Meaning::kCarrierRemoved:
      return {"carrier", "port"};
    default:
      return {};
  }
}

bool selects_recipe(const HeardCommand& command) {
  const auto words = words_of_name(command.name);
  return words.contains("select") || words.contains("ppselect");
}

/// What the plant gives in place of the value that was heard.
std::string parameter_value(std::string_view name, const std::string& heard) {
  const auto words = words_of_name(name);
  const auto has = [&](std::string_view word) { return words.contains(word); };
  if (has("lot") || has("lotid")) return "{lot}";
  if (has("carrier") || has("carrierid") || has("foup") || has("cassette")) return "{carrier}";
  if (has("ppid") || has("recipe")) return "{recipe}";
  if (has("port") || has("ptn")) return "{port}";
  std::string literal = heard;
  std::erase_if(literal, [](char letter) { return letter == '{' || letter == '}'; });
  return check_parameter(literal) ? literal : std::string();
}

class ProfileWriter {
 public:
  explicit ProfileWriter(const KnownOfTool& tool) : tool_(tool) {}

  std::string write() {
    write_head();
    write_events();
    write_readings();
    write_states();
    write_alarms();
    write_tables();
    return std::move(text_);
  }

 private:
  void write_head() {
    const ToolLists& lists = tool_.lists;
    text_ += fmt::format(
        "# The first profile of {} {}, from {}.\n"
        "# A line with (?) is a guess from names: look it up in the tool's manual. Lines that "
        "begin "
        "with # have no effect.\n"
        "# All keys: docs/formats/tool-profile.md\n",
        in_remark(lists.model), in_remark(lists.software), tool_.where);
    for (const auto& [list, why] : lists.missing()) {
      if (is_of_objects(list)) continue;
      const auto question = std::ranges::find(list_questions(), list, &ListQuestion::list);
      text_ += fmt::format("# The tool does not list its {}: {}\n", question->name, in_remark(why));
    }
    text_ += '\n';
  }

  // ---- events

  void write_events() {
    std::map<Meaning, std::vector<const Listed*>> found;
    for (const Listed& event : tool_.lists.rows(ToolList::kEvents)) {
      const Meaning means = meaning_of_name(event.name);
      if (means != Meaning::kNothing) found[means].push_back(&event);
    }
    text_ += "events = [\n";
    for (auto& [means, events] : found) {
      // One that was heard counts more than a name; a short name says less besides.
      std::ranges::sort(events, {}, [&](const Listed* event) {
        return std::tuple(!tool_.recording.events.contains(event->id), words_in_name(event->name),
                          event->id);
      });
      write_event(means, events);
    }
    if (found.empty()) text_ += "  # { id = 5012, means = \"job-complete\", job = 2001 },\n";
    text_ += "]\n";
    write_heard_events();
    text_ += '\n';
  }

  void write_event(Meaning means, const std::vector<const Listed*>& events) {
    const Listed& event = *events.front();
    std::string line =
        fmt::format("  {{ id = {}, means = {}", event.id, toml_string(word_of(kMeanings, means)));
    std::string missing;
    for (const std::string_view key : keys_for(means)) {
      // Its id is read after it has come: before, the variable has that of an earlier one.
      const bool may_be_old = means == Meaning::kCarrierArrived && key == "carrier";
      if (may_be_old && !tool_.lists.says_what_events_set()) continue;
      if (const auto variable = variable_for(event, key)) {
        line += fmt::format(", {} = {}", key, *variable);
      } else if (key == "job") {
        missing = "; job = ?";
      }
    }
    std::string remark = "(?) " + event.name + missing;
    for (std::size_t i = 1; i < std::min<std::size_t>(events.size(), 3); ++i) {
      remark += fmt::format("; or {} {}", events[i]->id, events[i]->name);
    }
    text_ += with_remark(line + " },", remark);
  }

  /// Among those that the event sets; if the tool does not say which these are, among all.
  std::optional<std::uint64_t> variable_for(const Listed& event, std::string_view key) const {
    std::vector<const Listed*> fits;
    const auto look_at = [&](const Listed* variable) {
      const auto* const known = variable == nullptr ? nullptr : key_of_variable(variable->name);
      if (known != nullptr && known->first == key) fits.push_back(variable);
    };
    for (const std::uint64_t id : event.variables) look_at(tool_.lists.variable(id));
    if (!tool_.lists.says_what_events_set()) {
      for (const ToolList list : {ToolList::kDataVariables, ToolList::kVariables}) {
        for (const Listed& variable : tool_.lists.rows(list)) look_at(&variable);
      }
    }
    if (fits.empty()) return std::nullopt;
    const auto words = [](const Listed* variable) { return words_in_name(variable->name); };
    return (*std::ranges::min_element(fits, {}, words))->id;
  }

  /// Those of the recording whose names do not help, with what they said.
  void write_heard_events() {
    std::size_t told = 0;
    for (const auto& [id, heard] : tool_.recording.events) {
      const Listed* const known = tool_.lists.find(ToolList::kEvents, id);
      if (known != nullptr && meaning_of_name(known->name) != Meaning::kNothing) continue;
      if (++told > kRemarksMost) return;
      std::string said;
      for (const auto& [report, values] : heard.reports) {
        said +=
            fmt::format("; report {}{}: {}", report, variables_of(report), fmt::join(values, ", "));
      }
      text_ += in_remark(fmt::format("# heard {} times: event {}{}{}", heard.times, id,
                                     known == nullptr ? "" : " " + known->name, said)) +
               "\n";
    }
  }

  std::string variables_of(std::uint64_t report) const {
    const auto defined = tool_.recording.reports.find(report);
    if (defined == tool_.recording.reports.end()) return "";
    return fmt::format(" (variables {})", fmt::join(defined->second, ", "));
  }

  // ---- what is watched

  void write_readings() {
    std::set<std::string> names;
    text_ += "readings = [\n";
    for (const Listed& variable : tool_.lists.rows(ToolList::kVariables)) {
      const auto value = tool_.values.find(variable.id);
      if (variable.unit.empty() || value == tool_.values.end() || !is_number(value->second)) {
        continue;
      }
      if (names.size() == kReadingsMost) {
        text_ += "  # there are more\n";
        break;
      }
      const std::string line =
          fmt::format("  {{ variable = {}, sensor = {}, unit = {} }},", variable.id,
                      toml_string(sensor_name(variable.name, names)), toml_string(variable.unit));
      text_ += with_remark(line, variable.name);
    }
    text_ += "]\n\n";
  }

  void write_states() {
    for (const Listed& variable : tool_.lists.rows(ToolList::kVariables)) {
      const auto value = tool_.values.find(variable.id);
      const auto now = value == tool_.values.end() ? std::nullopt : value->second.integer();
      if (!looks_like_state(variable) || !now) continue;
      text_ += with_remark(
          fmt::format("# states = [{{ variable = {}, up = [{}] }}]", variable.id, *now),
          fmt::format("{}, now {}: which values say that it can work?", variable.name, *now));
    }
  }

  void write_alarms() {
    const std::vector<Listed>& alarms = tool_.lists.rows(ToolList::kAlarms);
    if (!alarms.empty()) {
      text_ += "# Alarms after which the tool cannot work:\n# alarms = [\n";
      for (const Listed& alarm : alarms | std::views::take(kRemarksMost)) {
        text_ +=
            with_remark(fmt::format("#   {{ id = {}, takes_down = true }},", alarm.id), alarm.name);
      }
      text_ += "# ]\n";
    }
    text_ += '\n';
  }

  // ---- tables

  void write_tables() {
    if (tool_.device != 0) text_ += fmt::format("[link]\ndevice = {}\n\n", tool_.device);
    text_ += fmt::format("[identity]\nmodel = {}\n\n", toml_string(tool_.lists.model));
    if (!tool_.goes_online) {
      text_ += "[online]\nask = false  # it did not go on-line when it was asked\n\n";
    }
    write_job();
    if (!has(ToolList::kCarriers)) text_ += "[carriers]\nnotify = false\n\n";
    write_recipes();
  }

  /// It has them, or did not say that it has none.
  bool has(ToolList list) const {
    const auto missing = tool_.lists.missing().find(list);
    return missing == tool_.lists.missing().end() || is_silence(missing->second);
  }
  static bool is_silence(const std::string& why) {
    return !why.contains("S9F") && !why.contains("of this type");
  }

  void write_job() {
    const Recording& heard = tool_.recording;
    if (heard.has_control_jobs || heard.has_process_jobs || has(ToolList::kProcessJobs)) {
      if (heard.has_control_jobs) text_ += "[job]\nby = \"control-job\"\n\n";
      return;
    }
    text_ += "[job]\nby = \"remote-command\"\n";
    if (heard.commands.empty()) {
      text_ +=
          "select = \"PP-SELECT\"                      # (?) the names of its commands and their "
          "parameters are in its manual\n"
          "start = \"START\"                           # (?)\n"
          "# parameters = { LOTID = \"{lot}\" }  # of start; select gets PPID, the recipe\n";
    }
    for (const HeardCommand& command : heard.commands) write_command(command);
    const bool has_select = std::ranges::any_of(heard.commands, selects_recipe);
    if (!heard.commands.empty() && !has_select) {
      text_ += with_remark("select = \"\"", "(?) no command that chooses a recipe was heard");
    }
    text_ += '\n';
  }

  void write_command(const HeardCommand& command) {
    const bool starts = words_of_name(command.name).contains("start");
    const char* key = selects_recipe(command) ? "select" : starts ? "start" : nullptr;
    if (key != nullptr && !written_.insert(key).second) key = nullptr;  // the first one counts
    std::string given;
    std::string parameters;
    for (const auto& [name, value] : command.parameters) {
      given += fmt::format(" {} = {}", name, value);
      parameters += fmt::format("{}{} = {}", parameters.empty() ? "" : ", ", toml_string(name),
                                toml_string(parameter_value(name, value)));
    }
    const std::string line = key == nullptr
                                 ? "# heard: " + in_remark(command.name)
                                 : fmt::format("{} = {}", key, toml_string(command.name));
    text_ += with_remark(line, given.empty() ? "" : "was given" + given);
    const bool is_start = key != nullptr && std::string_view(key) == "start";
    if (!is_start || parameters.empty()) return;
    text_ += with_remark(fmt::format("parameters = {{ {} }}", parameters), "(?) by their names");
  }

  void write_recipes() {
    const std::vector<std::string>& recipes = tool_.lists.recipes();
    if (!has(ToolList::kRecipes)) {
      text_ += "[recipes]\nmanage = \"no\"\n";
    } else if (!recipes.empty()) {
      text_ += "# Recipes that have another name in the plant file:\n# [recipes]\n# names = {\n";
      for (const std::string& recipe : recipes | std::views::take(kRemarksMost)) {
        text_ +=
            in_remark(fmt::format("#   \"NAME IN THE PLANT FILE\" = {},", toml_string(recipe))) +
            "\n";
      }
      text_ += "# }\n";
    }
  }

  const KnownOfTool& tool_;
  std::string text_;
  std::set<std::string> written_;  ///< keys of [job]
};

}  // namespace

std::vector<std::uint64_t> variables_to_ask(const ToolLists& lists) {
  constexpr std::size_t kMost = 500;
  std::vector<std::uint64_t> ids;
  for (const Listed& variable : lists.rows(ToolList::kVariables)) {
    const bool is_wanted = !variable.unit.empty() || looks_like_state(variable);
    if (is_wanted && ids.size() < kMost) ids.push_back(variable.id);
  }
  return ids;
}

std::string first_profile(const KnownOfTool& tool) {
  return ProfileWriter(tool).write();
}

}  // namespace cohort::stations
