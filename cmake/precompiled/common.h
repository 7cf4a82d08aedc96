// Precompiled header that all others with code extend: the platform's public types.
#pragma once

#include <fmt/ranges.h>

#include <cmath>
#include <fstream>
#include <numeric>
#include <sstream>

#include "groups.h"
#include "platform/config/plant_file.h"
#include "platform/task/event.h"
#include "platform/task/one_shot.h"
#include "platform/task/timeout.h"
#include "platform/tools/group_rpc.h"
#include "platform/wire/byte_fields.h"
#include "sensors/api.h"
#include "sensors/runs/queries.h"
#include "services/catalog/command.h"
#include "values.h"

#ifdef __clang__
namespace cohort::precompiled {

/// Exists only to instantiate templates and is never called. See standard.h.
inline void instantiate_common() {
  instantiate_vectors<std::string, std::string_view, std::uint8_t, std::uint16_t, std::uint32_t,
                      std::size_t, std::int64_t, double, wire::Message, ProcessId, SiteId, Bytes,
                      std::pair<std::string, std::string>, sensors::Reading, sensors::SensorInfo,
                      sensors::Run>();
  instantiate_optionals<std::string, std::string_view, std::size_t, std::uint32_t, std::int64_t,
                        double, WallTime, MonotonicTime, ProcessId, wire::Message,
                        std::vector<std::string>>();
  instantiate_results<void, bool, std::string, std::int64_t, Bytes, wire::Message,
                      client::GroupView, std::vector<tools::Reply>>();
  instantiate_tasks<void, int, bool, Result<void>, Result<wire::Message>, Result<client::GroupView>,
                    Result<std::vector<tools::Reply>>>();
  instantiate_values<config::PlantFile, client::Delivery, tools::CallOptions,
                     std::filesystem::path>();
  instantiate_maps<std::map<std::string, std::string>,
                   std::map<std::string, std::string, std::less<>>,
                   std::map<std::string, std::size_t>, std::map<std::string, std::uint32_t>,
                   std::map<std::string, MonotonicTime>, std::map<std::size_t, Bytes>,
                   std::map<std::size_t, std::size_t>>();
  instantiate_sets<std::set<std::string>, std::set<std::string, std::less<>>, std::set<std::size_t>,
                   std::set<SiteId>>();
  instantiate_values<std::function<void()>, std::function<bool()>, std::shared_ptr<void>,
                     std::deque<std::string>>();
}

/// Does the same for the usual operations on texts and bytes.
inline bool instantiate_texts(std::string& text, std::string_view view, Bytes& bytes) {
  std::vector<std::string> texts{fmt::format("{}", fmt::join(std::vector{text}, ""))};
  std::ranges::sort(texts);
  texts.erase(std::ranges::find(texts, std::to_string(text.find(text) + text.rfind(' '))));
  text = view.substr(view.find(' ') + view.find(view) + text.find(' '));
  text = "";
  text += view;
  bytes.insert(bytes.end(), ByteView(bytes).begin(), ByteView(std::as_const(bytes)).end());
  for (const char letter : view) text += letter;
  return text == "" || text == view || text != texts[0] || text < texts[0] || view.empty() ||
         view.starts_with(view) || view.starts_with(' ') || view.ends_with(view) ||
         view.contains(view) || view.contains(' ') || text.starts_with(view) || view == "";
}

}  // namespace cohort::precompiled
#endif
