#include "services/running/gateways/adapters/http_target.h"

#include <boost/url/parse.hpp>
#include <boost/url/url_view.hpp>
#include <boost/version.hpp>

// Later versions are linked as a library.
#if BOOST_VERSION < 108300
#include <boost/url/src.hpp>
#endif

namespace cohort::services::gateways {

bool read_target(std::string_view target, HttpRequest& request) {
  const auto parsed = boost::urls::parse_origin_form({target.data(), target.size()});
  if (!parsed) return false;
  for (const std::string segment : parsed->segments()) request.path.push_back(segment);
  for (const auto& parameter : parsed->params()) {
    request.query[std::string(parameter.key)] = std::string(parameter.value);
  }
  return true;
}

}  // namespace cohort::services::gateways
