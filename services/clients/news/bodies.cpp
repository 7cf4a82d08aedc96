#include "services/clients/news/bodies.h"

#include <fmt/format.h>

#include <string>
#include <variant>

#include "platform/base/text.h"
#include "platform/tools/news_protocol.h"
#include "services/clients/news/api.h"

namespace cohort::services::news {

namespace {

constexpr std::size_t kWordsMost = 256;
constexpr std::size_t kFieldsMost = 16;
constexpr std::size_t kRowsSaid = 5;

std::string cut(const std::string& text) {
  return cut_text(text, kWordsMost);
}

/// What a body, and all messages in it, may have.
struct Room {
  std::size_t text = 0;
  std::size_t rows = 0;
};

client::Message cut_to(const client::Message& message, Room room) {
  client::Message cut;
  for (const auto& [name, value] : message.fields()) {
    if (const auto* text = std::get_if<std::string>(&value)) {
      cut.set(name, cut_text(*text, room.text));
    } else if (const auto* inner = std::get_if<client::Message>(&value)) {
      cut.set(name, cut_to(*inner, room));
    } else if (const auto* list = std::get_if<client::Message::List>(&value)) {
      client::Message::List rows;
      for (const client::Message& row : *list) {
        if (rows.size() < room.rows) rows.push_back(cut_to(row, room));
      }
      cut.set(name, std::move(rows));
    } else {
      std::visit([&](const auto& same) { cut.set(name, same); }, value);
    }
  }
  return cut;
}

/// A table with a row's words as its name, for the first few of them.
template <typename Words>
client::Message::List said(const client::Message::List& table, Words words_of) {
  client::Message::List names;
  for (const client::Message& row : table) {
    if (names.size() == kRowsSaid) {
      names.push_back(
          client::Message().set("name", fmt::format("{} more", table.size() - kRowsSaid)));
      break;
    }
    names.push_back(client::Message().set("name", words_of(row)));
  }
  return names;
}

/// The members that joined and left, by name; the group's number adds no information to the
/// service's name.
void say_members(client::Message& body) {
  if (body.has("service")) body.erase("group");
  for (const char* which : {"joined", "departed"}) {
    const auto members = body.list(which);
    if (members.empty()) {
      body.erase(which);
      continue;
    }
    body.set(which, said(members, [](const client::Message& member) {
               return member.has("process") ? to_string(member.process("process"))
                                            : fmt::format("site {}", member.integer("site"));
             }));
  }
}

}  // namespace

client::Message command_done(std::string_view service, const client::Message& command,
                             const client::Message& answer) {
  client::Message body;
  const bool is_named = command.has("command");  // the others call it a change
  body.set("service", service).set("command", command.text(is_named ? "command" : "change"));
  body.set("ok", answer.flag("ok"));
  const std::string error = answer.text("error");
  if (!error.empty()) body.set("error", cut(error));
  if (answer.has("cause")) body.set("cause", answer.text("cause"));
  for (const auto& [name, value] : command.fields()) {
    if (body.size() >= kFieldsMost || body.has(name) || name == "change") continue;
    if (const auto* text = std::get_if<std::string>(&value)) {
      body.set(name, cut(*text));
    } else if (const auto* number = std::get_if<std::int64_t>(&value)) {
      body.set(name, *number);
    } else if (const auto* flag = std::get_if<bool>(&value)) {
      body.set(name, *flag);
    }
  }
  return body;
}

client::Message fitting(client::Message body) {
  constexpr std::size_t kBytes = tools::news_protocol::kBodyBytes;
  if (body.encoded_size() <= kBytes) return body;
  client::Message cut = body;
  for (std::size_t text = kBytes / 2; text >= kWordsMost && cut.encoded_size() > kBytes;
       text /= 2) {
    cut = cut_to(body, {text, body.encoded_size()});
  }
  for (std::size_t rows = kBytes / 2; rows > 0 && cut.encoded_size() > kBytes; rows /= 2) {
    cut = cut_to(body, {kWordsMost, rows});
  }
  return cut;
}

client::Message for_people(const client::Message& body) {
  client::Message rest = body;
  for (const char* table :
       {"changed", "changed_stations", "processes", "services", "alarms", "first", kEventIdField}) {
    rest.erase(table);
  }
  // The text of a hold or an alarm already states what these fields tell programs.
  for (const char* fact : {"origin", "holds", "hold_origin", "hold_station", "recommended"}) {
    rest.erase(fact);
  }
  say_members(rest);
  const bool has_time = rest.has("plant_time_ms");
  if (rest.size() > (has_time ? 1U : 0U)) return rest;
  client::Message words;
  const auto say = [&](const char* name, const char* table, const auto& words_of) {
    const auto rows = body.list(table);
    if (!rows.empty()) words.set(name, said(rows, words_of));
  };
  say("alarms", "alarms", [](const client::Message& row) {
    return fmt::format("{} {} ({})", row.text("source"), row.text("text"), row.text("state"));
  });
  say("lots", "changed",
      [](const client::Message& row) { return row.text("lot") + " " + row.text("state"); });
  say("stations", "changed_stations", [](const client::Message& row) {
    const std::string reason = row.text("state_reason");
    return row.text("station") + " " + row.text("state") + (reason.empty() ? "" : ": " + reason);
  });
  if (has_time) words.set("plant_time_ms", rest.integer("plant_time_ms"));
  return words;
}

std::vector<std::pair<std::string, std::string>> changed_alarms(const client::Message& body) {
  std::vector<std::pair<std::string, std::string>> alarms;
  for (const client::Message& row : body.list("alarms")) {
    if (row.text("state") == "gone") continue;
    alarms.emplace_back(row.text("source") + " " + row.text("text"), row.text("state"));
  }
  return alarms;
}

}  // namespace cohort::services::news
