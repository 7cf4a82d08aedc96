#include "services/running/operators/legacy_texts.h"

namespace cohort::services::operators {

namespace {

constexpr wire::ReplicatedText kRewordings[] = {
    {"a user must have at least one role", "a user has at least one role"},
    {"'{} is not a user command", "'{} is no command of people"},
    {"the signature is invalid", "it does not bear the seal that it should"},
    {"approval by a second person is required", "it needs a second person's approval"},
    {"no approval request with number {} is pending",
     "no command waits for an approval as number {}"},
    {"you cannot approve your own request", "who asked for it cannot be the second person"},
    {"the password's salt or key is invalid", "a password comes as its salt and its key"},
    {"'{}' is the last administrator; give another user the admin role first",
     "'{}' is the last administrator: nobody could care for the users any more"},
    {"invalid user name '{}': use 1 to 64 letters, digits, '.', '-', '_' or '@'",
     "'{}' is no user's name: 1 to 64 letters, digits, '.', '-', '_' or '@'"},
    {"user '{}' already exists", "there is a user '{}' already"},
    {"too many users; the maximum is {}", "there are {} users already"},
    {"the first user must be an admin, because adding a user makes login mandatory",
     "the first user closes the plant to everybody else: make it an admin"},
    {"the session key is invalid or already in use", "a session has a key of its own"},
    {"duplicate login request, or the clock was set back; log in again",
     "this log-in has been seen before, or the clock was set back: log in again"},
    {"you are no longer logged in; run cohort login USER",
     "you are not logged in any more: cohort login USER"},
    {"your session has expired; run cohort login USER", "your session is over: cohort login USER"},
    {"duplicate command, or the clock was set back; log in again",
     "this command has been seen before, or the clock was set back: log in again"},
    {"login required; run cohort login USER",
     "this plant has users: say who you are with cohort login USER"},
    {"too many commands in progress ({}); try again later", "{} commands are under way already"},
};

}  // namespace

std::string refusal_at_level(const std::string& text, std::int64_t level) {
  return wire::reword_for_level(text, level, kRewordings);
}

}  // namespace cohort::services::operators
