// mosquitto_connect_async() tries only the first address, and passing it a numeric address would
// break TLS host name verification. mosquitto_connect() tries every address but has no timeout.
// A signal supplies the timeout: connect(2) fails with EINTR, and the library tries the next
// address.
#include "sensors/forward/adapters/mqtt_connect.h"

#include <pthread.h>
#include <signal.h>

#include <cerrno>
#include <future>
#include <thread>

#include "platform/net/runtime.h"

namespace cohort::sensors {
namespace {

constexpr Duration kCancelPollInterval = millis(20);

/// Makes SIGURG, which is ignored by default, interrupt the calling thread's system calls.
void enable_interrupts() {
  struct sigaction action = {};
  action.sa_handler = [](int) {};
  sigaction(SIGURG, &action, nullptr);
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGURG);
  pthread_sigmask(SIG_UNBLOCK, &signals, nullptr);
}

}  // namespace

int connect_to_broker(mosquitto* client, const std::string& host, int port, int keep_alive_s,
                      const std::function<bool()>& is_cancelled) {
  enable_interrupts();
  std::promise<void> done;
  std::thread timer([&is_cancelled, caller = pthread_self(), finished = done.get_future()] {
    MonotonicTime deadline = net::Runtime::now() + kMqttAddressTimeout;
    while (finished.wait_for(kCancelPollInterval) != std::future_status::ready) {
      if (net::Runtime::now() < deadline && !is_cancelled()) continue;
      pthread_kill(caller, SIGURG);
      deadline = net::Runtime::now() + kMqttAddressTimeout;
    }
  });
  const int code = mosquitto_connect(client, host.c_str(), port, keep_alive_s);
  const int error = errno;
  done.set_value();
  timer.join();
  errno = error == EINTR ? ETIMEDOUT : error;
  return code;
}

}  // namespace cohort::sensors
