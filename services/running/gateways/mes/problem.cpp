#include "services/running/gateways/mes/problem.h"

#include "platform/wire/message.h"

namespace cohort::services::gateways {

HttpResponse problem(int status, const std::string& title, const std::string& detail,
                     std::string_view cause) {
  wire::Message body;
  body.set("status", status).set("title", title).set("detail", detail);
  body.set("cause", cause.empty() ? title : cause);
  HttpResponse response{status, "application/problem+json", body.to_json()};
  if (status == 429 || status == 503) response.headers["Retry-After"] = "1";
  if (status == 401) response.headers["WWW-Authenticate"] = "Bearer";
  return response;
}

HttpResponse problem(const Error& error) {
  switch (error.code) {
    case Errc::kRefused:
    case Errc::kAlreadyExists:
      return problem(409, "refused", error.text, error.cause);
    case Errc::kInvalidArgument:
    case Errc::kLimit:
      return problem(422, "invalid", error.text, cause_of(error));
    case Errc::kTimedOut:
    case Errc::kOutcomeUnknown:
    case Errc::kNoReplyPossible:
      return problem(504, "outcome-unknown",
                     error.text + "; it is safe to repeat the same request");
    case Errc::kUnknownGroup:
    case Errc::kNotServing:
    case Errc::kTotalFailure:
    case Errc::kClosed:
      return problem(503, "unavailable", error.text);
    case Errc::kOk:
    case Errc::kMalformed:
    case Errc::kNotMember:
    case Errc::kIo:
    case Errc::kCorrupt:
    case Errc::kVersion:
    case Errc::kDeadlock:
      break;
  }
  return problem(500, "failed", error.text);
}

}  // namespace cohort::services::gateways
