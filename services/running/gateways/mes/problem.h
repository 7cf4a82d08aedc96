/// Errors as the interface reports them: application/problem+json (RFC 9457).
#pragma once

#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "services/running/gateways/mes/http_message.h"

namespace cohort::services::gateways {

/// `title` and the more specific `cause` are stable and meant for programs; `detail` is for people.
/// The cause defaults to the title.
HttpResponse problem(int status, const std::string& title, const std::string& detail,
                     std::string_view cause = {});

/// An error of the plant's services as the client sees it: 404, 409, 422, 503 (not carried out: try
/// again) or 504 (unknown: repeat the same request).
HttpResponse problem(const Error& error);

}  // namespace cohort::services::gateways
