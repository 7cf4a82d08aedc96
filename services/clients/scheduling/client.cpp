#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "platform/base/feature_table.h"
#include "platform/task/timeout.h"
#include "platform/tools/plant_level.h"
#include "services/catalog/causes.h"
#include "services/clients/operators/roles.h"
#include "services/clients/operators/service_call.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/scheduling/records/api.h"
#include "services/clients/scheduling/trace/api.h"
#include "services/plant_book/state/book_codec.h"
#include "services/plant_book/types/limits.h"
#include "services/plant_book/types/replicated_texts.h"
#include "stations/model/limits.h"

namespace cohort::services::scheduling {

namespace {

using client::Message;
using dispatch::Command;
using stations::PlantModel;

/// A basis is outdated if any record changes before the command arrives.
constexpr int kMaxBasisAttempts = 5;

/// Writes a command's fields (dispatch::Command) for services of every version: empty texts, zeros
/// and empty lists are left out.
struct CommandWriter {
  Message& to;

  template <typename T>
  void operator()(std::string_view name, const T& value) {
    if constexpr (std::same_as<T, PlantModel>) {
      to.set(name, dispatch::encode_model(value));
    } else if constexpr (dispatch::NamedEnum<T>) {
      to.set(name, dispatch::to_string(value));
    } else if constexpr (std::same_as<T, Bytes>) {
      if (!value.empty()) wire::FieldWriter{to}.each(name, "slot", value);
    } else if constexpr (std::same_as<T, std::vector<dispatch::ImportedLot>>) {
      Message::List rows;
      for (const dispatch::ImportedLot& row : value) {
        CommandWriter io{rows.emplace_back()};
        dispatch::ImportedLot::fields(io, row);
      }
      to.set(name, std::move(rows));
    } else if (std::same_as<T, bool> || value != T{}) {
      wire::FieldWriter{to}(name, value);
    }
  }
  template <typename T>
  void operator()(std::string_view name, const std::optional<T>& value) {
    if (!value) return;
    if constexpr (std::integral<T>) {
      wire::FieldWriter{to}(name, *value);  // Zero differs from an absent value.
    } else {
      (*this)(name, *value);
    }
  }
  template <typename T>
  void unless_default(std::string_view name, const T& value) {
    if (value != T{}) (*this)(name, value);
  }
  void thousandths(std::string_view name, std::int64_t value) {
    to.set(name, static_cast<double>(value) / 1000);
  }
  void own(const auto&...) {}
  void own_text(const auto&) {}
};

/// Members of every version have to refuse the same, with the same words.
struct CommandReader {
  const Message& from;
  std::uint32_t level;
  std::optional<Error> fault = std::nullopt;

  template <typename T>
  void operator()(std::string_view name, T& value) {
    if constexpr (std::same_as<T, PlantModel>) {
      auto model = dispatch::decode_model(from.bytes(name));
      if (!model) fault = model.error();
      if (model) value = std::move(*model);
    } else if constexpr (dispatch::NamedEnum<T>) {
      take_word(name, value);
    } else if constexpr (std::same_as<T, Bytes>) {
      for (const Message& row : from.list(name)) {
        value.push_back(
            static_cast<std::uint8_t>(std::clamp<std::int64_t>(row.integer("slot"), 0, 255)));
      }
    } else if constexpr (std::same_as<T, std::vector<dispatch::ImportedLot>>) {
      for (const Message& row : from.list(name)) {
        CommandReader io{row, level};
        dispatch::ImportedLot::fields(io, value.emplace_back());
        if (!fault) fault = io.fault;
      }
    } else if constexpr (std::same_as<T, std::string>) {
      value = from.text(name, value);
    } else if constexpr (std::same_as<T, bool>) {
      value = from.flag(name);
    } else if constexpr (std::same_as<T, std::uint16_t>) {
      take_number(
          name, value, 1,
          static_cast<std::int64_t>(dispatch::limits::size_limits(level).steps_per_route) + 1);
    } else if constexpr (std::same_as<T, std::uint32_t>) {
      take_number(name, value, 0, 1'000'000);
    } else {
      value = static_cast<T>(std::is_signed_v<T> ? from.integer(name)
                                                 : std::max<std::int64_t>(0, from.integer(name)));
    }
  }
  template <typename T>
  void operator()(std::string_view name, std::optional<T>& value) {
    if (from.has(name)) (*this)(name, value.emplace());
  }
  void unless_default(std::string_view name, auto& value) {
    // Below this level, all members must ignore what the older ones do not read.
    const bool is_ignored = !FeatureSet(level).has(feature::kProcessRules) && name != "priority" &&
                            from.text("command") == dispatch::ReleaseLots::kCommand;
    if (from.has(name) && !is_ignored) (*this)(name, value);
  }
  void thousandths(std::string_view name, std::int64_t& value) {
    constexpr double kMost = 1e9;
    value = std::llround(std::clamp(from.real(name), 0.0, kMost) * 1000);
  }
  void own(const auto&...) {}
  void own_text(const auto&) {}

 private:
  void refuse(std::string text) {
    if (!fault) fault = Error{Errc::kInvalidArgument, std::move(text)};
  }
  /// Absent: the default stays. 0 stands for it too.
  template <typename T>
  void take_number(std::string_view name, T& value, std::int64_t least, std::int64_t most) {
    const std::int64_t given = from.integer(name, value);
    if (given >= 0 && given <= most) {
      value = static_cast<T>(given);
    } else {
      refuse(fmt::format("'{}' is {}; allowed: {} to {}", name, given, least, most));
    }
  }
  template <typename T>
  void take_word(std::string_view name, T& value) {
    const std::string word = from.text(name);
    const auto known = dispatch::parse<T>(word);
    if (known) value = *known;
    if (known) return;
    // A station is productive while it works, not because a person says so.
    const std::string allowed =
        std::same_as<T, dispatch::EquipmentState>
            ? "standby, engineering, scheduled-down, unscheduled-down, non-scheduled"
            : dispatch::all_words<T>();
    refuse(dispatch::format_text<dispatch::texts::kUnknownValue>(level, name, word, allowed));
  }
};

/// Returns the first level at which the members answer a request correctly. Releases 0.1 and 0.2
/// ignore the parameters that they do not know.
std::uint32_t required_level(const Message& request) {
  const std::string query = request.text("question");
  const bool is_start = request.text("command") == dispatch::ReleaseLots::kCommand ||
                        request.text("command") == kStartCommand;
  if (query == RecordPage::kQuestion || request.has("attributes") || request.has("unshipped") ||
      request.has("source") || (is_start && (request.has("at_ms") || request.has("reason"))))
    return feature::kLotRecords.level;
  if (request.has("due_ms")) return feature::kDerivedRules.level;
  if (request.has("box") || request.has("wafer_ids")) return feature::kLotImport.level;
  if (query.empty()) {
    const std::uint32_t level = operators::first_level_of(kGroup, request.text("command"));
    return request.has(kOperationField) ? std::max(level, feature::kOperations.level) : level;
  }
  if (query == Foresight::kQuestion) return required_level(request.message("change"));
  if (query == OperateView::kQuestion || query == ScanMatch::kQuestion) {
    return feature::kManualJobs.level;
  }
  if (query == Trace::kQuestion || query == LotLocation::kQuestion) {
    return feature::kCompleteHistory.level;
  }
  if (query == LotDetail::kQuestion && wire::from_message<HistoryPage>(request) != HistoryPage()) {
    return feature::kCompleteHistory.level;
  }
  bool is_new = query == StationDetail::kQuestion || query == WaitingLots::kQuestion;
  if (query == Stations::kQuestion || query == Orders::kQuestion) is_new = request.size() > 1;
  if (query == Lots::kQuestion) is_new = wire::from_message<WipFilter>(request) != WipFilter();
  return is_new ? feature::kLargePlants.level : kFirstLevel;
}

/// Returns true if a refusal names a limit that feature::kLargeLines raises. The members cannot say
/// so themselves, because they must refuse in the words of release 0.4.
bool may_hit_level5_limit(const Message& request, const Error& refusal) {
  return refusal.text.contains("the comment has ") ||
         refusal.text.contains("a step can have at most ") ||
         (request.text("command") == dispatch::EditRoute::kCommand &&
          refusal.cause == catalog::cause::kLimitExceeded);
}

}  // namespace

Message message_of(const Command& command) {
  Message message;
  std::visit(
      [&message]<typename Part>(const Part& part) {
        if constexpr (requires { Part::kCommand; }) {
          message.set("command", Part::kCommand);
          CommandWriter io{message};
          Part::fields(io, part);
        }
      },
      command);
  const auto* const start = std::get_if<dispatch::ReleaseLots>(&command);
  if (start != nullptr && start->options != dispatch::ReleaseLots::Options()) {
    message.set("command", kStartCommand);
  }
  return message;
}

Result<Command> command_of(const Message& message, std::uint32_t level) {
  const std::string name = message.text("command");
  std::optional<Result<Command>> read;
  std::string names;
  const auto consider_as = [&]<typename Part>(std::type_identity<Part>, const char* known) {
    if (level < operators::first_level_of(kGroup, known)) return;
    names += fmt::format("{}{}", names.empty() ? "" : ", ", known);
    if (name != known) return;
    Part part;
    CommandReader io{message, level};
    Part::fields(io, part);
    read = io.fault ? Result<Command>(std::unexpected(*io.fault)) : Command(std::move(part));
  };
  const auto consider = [&]<typename Part>(std::type_identity<Part> type) {
    if constexpr (requires { Part::kCommand; }) consider_as(type, Part::kCommand);
  };
  [&]<typename... Parts>(std::type_identity<std::variant<Parts...>>) {
    (consider(std::type_identity<Parts>{}), ...);
  }(std::type_identity<dispatch::CommandVariant>{});
  consider_as(std::type_identity<dispatch::ReleaseLots>{}, kStartCommand);
  if (read) return std::move(*read);
  return make_error(Errc::kInvalidArgument,
                    dispatch::format_text<dispatch::texts::kUnknownCommand>(level, name, names),
                    catalog::cause::kCommandUnknown);
}

task::Task<std::vector<catalog::LostPeriod>> ask_lost_periods(client::Process& process) {
  auto query = task::within(process.scheduler(), ask<State>(process), seconds(2));
  auto state = co_await query;
  co_return state && *state ? std::move((*state)->lost_periods)
                            : std::vector<catalog::LostPeriod>();
}

Result<void> check_reason(const Command& command) {
  const auto check = []<typename Part>(const Part& part) -> Result<void> {
    if constexpr (requires { part.reason; }) {
      Result<void> valid = operators::check_characters("the reason", part.reason,
                                                       dispatch::limits::kReasonCharacters);
      if (!valid) valid.error().cause = catalog::cause::kReasonInvalid;
      return valid;
    }
    return {};
  };
  return std::visit(check, command);
}

task::Task<Result<void>> check_supported(client::Process& process, Message request) {
  const std::uint32_t required = required_level(request);
  if (required == kFirstLevel) co_return Result<void>();
  const std::uint32_t level = co_await tools::plant_level(process);
  if (level >= required) co_return Result<void>();
  co_return make_error(Errc::kRefused,
                       fmt::format("this command or option needs level {}, but the plant is at "
                                   "level {}; upgrade every host first (see cohort sites)",
                                   required, level),
                       catalog::cause::kUpgradeRequired);
}

task::Task<Result<Message>> command(client::Process& process, Command given,
                                    operators::Person person,
                                    std::optional<std::int64_t> request_id) {
  if (const Result<void> sound = check_reason(given); !sound) {
    co_return std::unexpected(sound.error());
  }
  co_return co_await send_message(process, message_of(given), std::move(person), request_id);
}

task::Task<Result<Message>> send_message(client::Process& process, Message message,
                                         operators::Person person,
                                         std::optional<std::int64_t> request_id) {
  const Result<void> supported = co_await check_supported(process, message);
  if (!supported) co_return std::unexpected(supported.error());
  if (request_id) message.set(dispatch::kRequestIdField, *request_id);
  bool needs_basis = may_need_basis(message);
  if (needs_basis)
    needs_basis = FeatureSet(co_await tools::plant_level(process)).has(feature::kLotRecords);
  CommandBasis::Question question;
  if (needs_basis) question.change = message;
  for (int attempt = 1;; ++attempt) {
    if (needs_basis) {
      const Result<CommandBasis> basis = co_await ask<CommandBasis>(process, question);
      if (!basis) co_return std::unexpected(basis.error());
      if (!basis->lot.empty())
        message.set("lot", basis->lot).set(CommandBasis::kField, basis->basis);
    }
    Result<Message> reply =
        co_await operators::command_service(process, kGroup, kUpdateEntry, message, person);
    if (!reply && may_hit_level5_limit(message, reply.error())) {
      const FeatureSet features = co_await tools::plant_features(process);
      if (!features.has(feature::kLargeLines))
        reply.error().text +=
            " (the limit is higher once every host is upgraded; see cohort sites)";
    }
    if (reply || reply.error().cause != catalog::cause::kRecordNotLoaded ||
        attempt == kMaxBasisAttempts)
      co_return reply;
  }
}

bool may_need_basis(const Message& message) {
  using namespace dispatch;
  const std::string name = message.text("command");
  return std::ranges::count(
             std::array{CorrectStep::kCommand, ShipLot::kCommand, SetAttributes::kCommand,
                        CommentLot::kCommand, HoldLot::kCommand, ReleaseHold::kCommand,
                        ScrapWafers::kCommand},
             name) > 0;
}

task::Task<Result<Message>> read(client::Process& process, Message question) {
  const Result<void> supported = co_await check_supported(process, question);
  if (!supported) co_return std::unexpected(supported.error());
  co_return co_await operators::read_service(process, kGroup, kReadEntry, std::move(question));
}

task::Task<Result<Lots>> ask_all_lots(client::Process& process, Lots::Question question) {
  std::vector<LotRow> lots;
  question.limit = Lots::kMaxLots;
  while (true) {
    Result<Lots> page = co_await ask<Lots>(process, question);
    if (!page) co_return page;
    question.offset += std::ssize(page->lots);
    const bool is_last = page->lots.empty();
    std::ranges::move(page->lots, std::back_inserter(lots));
    if (is_last || question.offset >= page->total) {
      page->lots = std::move(lots);
      co_return page;
    }
  }
}

}  // namespace cohort::services::scheduling
