#include "tests/plant_sim/users.h"

#include "services/clients/authorization/password.h"

namespace cohort::plant_sim {

namespace {

namespace operators = services::operators;

constexpr const char* kPassword = "simulated password";

task::Task<Result<operators::Person>> add_user(Context* context, client::Process* process,
                                               std::string name, operators::Person admin) {
  operators::AccountCommand add{"add-user", name, "admin"};
  // The salt and the session key are fixed, so that runs are reproducible.
  add.salt.assign(operators::kSaltBytes, static_cast<std::uint8_t>(name.front()));
  add.key = operators::password_seal(kPassword, add.salt).value().key();
  const auto added = co_await operators::give(*process, add, admin);
  if (!added) co_return std::unexpected(added.error());
  const operators::Seal session = operators::Seal::hashed(add.salt);
  const auto login =
      co_await operators::log_in(*process, name, kPassword, session, context->wall_now());
  if (!login) co_return std::unexpected(login.error());
  co_return operators::Person(session, [context] { return context->wall_now(); });
}

}  // namespace

task::Task<Result<Users>> add_users(Context* context, client::Process* process) {
  const operators::Person anonymous;
  const auto engineer = co_await add_user(context, process, Users::kEngineerName, anonymous);
  if (!engineer) co_return std::unexpected(engineer.error());
  const auto approver = co_await add_user(context, process, "bob", *engineer);
  if (!approver) co_return std::unexpected(approver.error());
  co_return Users{*engineer, *approver};
}

}  // namespace cohort::plant_sim
