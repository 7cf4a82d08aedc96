/// Shared main() for the programs that run a service member:
///
///     int main(int argc, char** argv) {
///       return run_member<NewsService>(
///           argc, argv, "news", "What it is for.", [](client::Host& host, MemberOptions member) {
///             return std::make_unique<NewsService>(host.process(), std::move(member));
///           });
///     }
///
/// To keep a resource such as a store alive for the service, return both:
/// `return Member(std::move(service), std::move(store));`
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "platform/client/adapters/service_main.h"
#include "services/programs/app/member_options.h"

namespace cohort::services::app {

/// Owns a service and its host resources, which are destroyed after the service.
template <typename Service>
class Member {
 public:
  Member(std::unique_ptr<Service> service, std::shared_ptr<void> resources = nullptr)
      : resources_(std::move(resources)), service_(std::move(service)) {}
  auto start() { return service_->start(); }

 private:
  std::shared_ptr<void> resources_;
  std::unique_ptr<Service> service_;
};

/// Runs a service member. `make` returns the service, a Member, or an error that ends the program.
template <typename Service>
int run_member(int argc, char** argv, client::Application application,
               std::function<Result<Member<Service>>(client::Host&, MemberOptions)> make) {
  const std::string name = application.program;
  return client::run_service<Member<Service>>(
      argc, argv, std::move(application),
      [make, name](client::Host& host) -> client::Made<Member<Service>> {
        Result<Member<Service>> made = make(host, member_options(host, name));
        if (!made) return std::unexpected(made.error());
        return std::make_unique<Member<Service>>(std::move(*made));
      });
}
template <typename Service>
int run_member(int argc, char** argv, const char* service, const char* description,
               std::function<Result<Member<Service>>(client::Host&, MemberOptions)> make) {
  return run_member<Service>(argc, argv, member_application(service, description), std::move(make));
}

}  // namespace cohort::services::app
