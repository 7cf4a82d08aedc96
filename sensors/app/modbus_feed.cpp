#include "sensors/app/modbus_feed.h"

#include <modbus.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

#include "sensors/clock/adapters/clock_page.h"
#include "sensors/clock/adapters/host_clock.h"

namespace cohort::sensors {
namespace {

struct Free {
  void operator()(modbus_t* link) const {
    modbus_close(link);
    modbus_free(link);
  }
};
using Link = std::unique_ptr<modbus_t, Free>;

/// The device has answered that it will not, some with a code of their own. If a gateway answers
/// that it cannot reach the device, that is no answer of the device's.
bool is_refusal(int error) {
  const bool is_of_the_gateway = error == EMBXGPATH || error == EMBXGTAR;
  return error == EMBBADEXC || (error > MODBUS_ENOBASE && error <= EMBXGTAR && !is_of_the_gateway);
}

}  // namespace

clock::TimeInterval host_clock_time() {
  const std::int64_t now = clock::wall_ns();
  return {now, now};
}

SiteTime site_time(std::filesystem::path page) {
  std::optional<clock::ClockReader> reader;
  return [page = std::move(page), reader]() mutable {
    if (!reader) {  // it may be started later
      if (auto opened = clock::ClockReader::open(page)) reader = std::move(*opened);
    }
    const clock::Now now = reader ? reader->now() : clock::Now{};
    return now.has_time() ? now.bounds.time : host_clock_time();
  };
}

struct ModbusFeed::State : std::enable_shared_from_this<ModbusFeed::State> {
  State(net::Runtime& the_runtime, modbus::Device the_device, ModbusHandlers the_handlers)
      : runtime(the_runtime), device(std::move(the_device)), handlers(std::move(the_handlers)) {}

  template <typename Call>
  void tell(Call call) {
    runtime.post([self = shared_from_this(), call = std::move(call)] {
      if (!self->closed) call(self->handlers);
    });
  }

  /// False: the feed is to end.
  bool pause(Duration duration) {
    std::unique_lock lock(mutex);
    return !wake.wait_for(lock, duration, [this] { return stopping; });
  }

  void run() {
    do {
      const std::string reason = poll();
      tell([reason](const ModbusHandlers& to) { to.on_down(reason); });
    } while (pause(kRetry));
  }

  /// One connection, from its beginning to its end: returns why it ended.
  std::string poll() {
    const std::string port = std::to_string(device.port);
    const Link link(modbus_new_tcp_pi(device.address.c_str(), port.c_str()));
    if (!link) return "out of memory";
    modbus_set_response_timeout(link.get(), static_cast<std::uint32_t>(kPatience / seconds(1)), 0);
    modbus_set_slave(link.get(), device.unit_id);
    if (modbus_connect(link.get()) != 0) return modbus_strerror(errno);
    bool is_up = false;
    MonotonicTime next = net::Runtime::now();
    do {
      std::vector<Reading> readings;
      for (const modbus::Register& place : device.registers) {
        const auto reading = read(link.get(), place, handlers.now);
        if (!reading) return reading.error().text;
        readings.push_back(*reading);
      }
      if (!std::exchange(is_up, true)) tell([](const ModbusHandlers& to) { to.on_up(); });
      tell(
          [readings = std::move(readings)](const ModbusHandlers& to) { to.on_readings(readings); });
      // A device slower than its period is read without a pause, not more and more behind.
      next = std::max(next + device.period, net::Runtime::now());
    } while (pause(next - net::Runtime::now()));
    return "collection stopped";
  }

  /// Errors: kIo: the link is no good any more.
  static Result<Reading> read(modbus_t* link, const modbus::Register& place, const SiteTime& now) {
    std::array<std::uint16_t, modbus::kMaxWords> words{};
    const std::size_t count = modbus::words_of(place.type);
    const std::int64_t earliest = now().low;
    const auto ask =
        place.table == modbus::Table::kInput ? modbus_read_input_registers : modbus_read_registers;
    const int got = ask(link, place.address, static_cast<int>(count), words.data());
    const int error = errno;
    const std::int64_t latest = now().high;
    if (got < 0 && !is_refusal(error)) return make_error(Errc::kIo, modbus_strerror(error));
    Reading reading;  // taken at some moment between question and answer
    reading.time_error_ns = std::max<std::int64_t>(0, (latest - earliest + 1) / 2);
    reading.time = WallTime{earliest + reading.time_error_ns};
    const auto value =
        got < 0 ? std::nullopt : modbus::value_of(place, std::span(words).first(count));
    if (!value) {
      reading.quality = Quality::kBad;
      return reading;
    }
    reading.value = *value;
    reading.value_error = place.error;
    return reading;
  }

  net::Runtime& runtime;
  const modbus::Device device;
  const ModbusHandlers handlers;
  bool closed = false;  ///< of the loop's thread
  std::mutex mutex;
  std::condition_variable wake;
  bool stopping = false;
  std::thread thread;  ///< of the loop's thread
};

ModbusFeed::ModbusFeed(net::Runtime& runtime, modbus::Device device, ModbusHandlers handlers)
    : state_(std::make_shared<State>(runtime, std::move(device), std::move(handlers))) {
  state_->thread = std::thread([state = state_] { state->run(); });
}

ModbusFeed::~ModbusFeed() {
  state_->closed = true;
  {
    const std::scoped_lock lock(state_->mutex);
    state_->stopping = true;
  }
  state_->wake.notify_all();
  state_->thread.join();
}

}  // namespace cohort::sensors
