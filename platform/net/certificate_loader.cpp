#include "platform/net/certificate_loader.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <openssl/ssl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <mutex>
#include <tuple>
#include <utility>

#include "platform/net/credentials.h"

namespace cohort::net {

namespace {

/// Returns a string that changes whenever a file is written, replaced or given other permissions.
std::string stamp_files(const CertificateFiles& files) {
  std::string stamp;
  for (const auto* path : {&files.authority, &files.certificate, &files.key, &files.revoked}) {
    struct stat found{};
    const bool exists = !path->empty() && ::stat(path->c_str(), &found) == 0;
    stamp += exists ? fmt::format("{}.{}.{}.{} ", found.st_ctim.tv_sec, found.st_ctim.tv_nsec,
                                  found.st_size, found.st_ino)
                    : "absent ";
  }
  return stamp;
}

/// Returns why `next` may not replace `current`, or an empty string.
std::string find_objection(const Credentials& current, const Credentials& next, WallTime now) {
  // A change of trust must apply even if the endpoint's own certificate has expired or is revoked.
  const bool keeps_certificate =
      !next.pem.certificate.empty() && next.pem.certificate == current.pem.certificate;
  return keeps_certificate ? next.chain_problem : next.find_problem(now);
}

/// A private file in memory, with a path that stays valid when its contents are replaced.
class MemoryFile {
 public:
  MemoryFile() = default;
  MemoryFile(const MemoryFile&) = delete;
  MemoryFile& operator=(const MemoryFile&) = delete;
  ~MemoryFile() {
    if (descriptor_ >= 0) ::close(descriptor_);
  }

  bool replace(const std::string& text) {
    const int next = ::memfd_create("certificate", MFD_CLOEXEC);
    if (next < 0) return false;
    // libpq refuses a key that other users can read.
    bool is_written = ::fchmod(next, S_IRUSR | S_IWUSR) == 0 &&
                      std::cmp_equal(::write(next, text.data(), text.size()), text.size());
    if (is_written && descriptor_ < 0) {
      descriptor_ = next;
      return true;
    }
    is_written = is_written && ::dup3(next, descriptor_, O_CLOEXEC) >= 0;
    ::close(next);
    return is_written;
  }
  std::string path() const { return fmt::format("/proc/self/fd/{}", descriptor_); }

 private:
  int descriptor_ = -1;
};

struct VerifiedCopy {
  explicit VerifiedCopy(const CertificateFiles& files) : loader(files) {}

  CertificateLoader loader;
  std::shared_ptr<const Credentials> copied;
  MemoryFile authority;
  MemoryFile identity;  ///< The certificate and its key.
};

}  // namespace

std::string certificate_name(const std::string& plant, SiteId site) {
  return fmt::format("cohort:{}/site/{}", plant, site.value);
}

std::optional<std::string> parse_workstation_name(const std::string& plant,
                                                  const std::string& certificate_name) {
  constexpr std::size_t kMaxNameBytes = 48;
  const std::string prefix = fmt::format("cohort:{}/workstation/", plant);
  if (!certificate_name.starts_with(prefix)) return std::nullopt;
  std::string name = certificate_name.substr(prefix.size());
  const bool is_plain = std::ranges::all_of(
      name, [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; });
  if (!is_plain || name.empty() || name.size() > kMaxNameBytes) return std::nullopt;
  return name;
}

CertificateFiles plant_certificate_files(const std::filesystem::path& folder,
                                         const std::string& plant, std::optional<SiteId> site) {
  const std::string stem = site ? fmt::format("site-{}", site->value) : "workstation";
  return {.authority = folder / "authority.pem",
          .certificate = folder / (stem + ".pem"),
          .key = folder / (stem + ".key"),
          .revoked = folder / "revoked.pem",
          .plant = plant,
          .site = site};
}

std::string format_certificate_warning(const CertificateStatus& status) {
  if (!status.problem.empty() || !status.expires_soon || !status.expires) return status.problem;
  return fmt::format("{}: the certificate file is valid only until {}", status.file.native(),
                     format_certificate_time(*status.expires));
}

CertificateLoader::CertificateLoader(CertificateFiles files, WallTime now)
    : files_(std::move(files)) {
  update(now);
}

Result<void> CertificateLoader::check_loaded() const {
  if (!current_ && error_) return std::unexpected(*error_);
  return {};
}

CertificateLoader::Update CertificateLoader::update(WallTime now) {
  std::string stamp = stamp_files(files_);
  const bool has_new_files = stamp != stamp_;
  stamp_ = std::move(stamp);
  // Retry after an error, which may have been temporary.
  if (has_new_files || (error_ && !pending_)) read_files();
  if (pending_) {
    std::string objection = current_ ? find_objection(*current_, *pending_, now) : std::string();
    if (objection.empty()) {
      current_ = std::exchange(pending_, nullptr);
      error_.reset();
      return {.has_changed = true};
    }
    error_ = Error{Errc::kRefused, std::move(objection)};
  }
  if (!has_new_files || !error_) return {};
  std::string rejection = error_->text;
  return {.has_changed = apply_revocations(), .rejection = std::move(rejection)};
}

void CertificateLoader::read_files() {
  pending_.reset();
  error_.reset();
  auto next = read_credentials(files_);
  if (!next) {
    error_ = next.error();
  } else if (!current_ || (*next)->pem != current_->pem) {
    pending_ = std::move(*next);
  }
}

bool CertificateLoader::apply_revocations() {
  // A missing list is ignored here, because the whole folder may be gone.
  if (!current_ || files_.revoked.empty()) return false;
  auto next = reread_revocations(files_, *current_);
  if (!next || !(*next)->pem.revoked || (*next)->pem == current_->pem) return false;
  current_ = std::move(*next);
  return true;
}

CertificateStatus CertificateLoader::status(WallTime now) const {
  CertificateStatus status;
  status.file = files_.certificate.empty() ? files_.authority : files_.certificate;
  if (error_) status.problem = error_->text;
  if (!current_) return status;
  if (std::string problem = current_->find_problem(now); !problem.empty()) {
    status.problem = error_ ? problem + "; replacement rejected: " + error_->text : problem;
  } else if (error_) {
    status.problem += "; the previous files stay in use until a restart";
  }
  for (const auto& date : {current_->valid_until, current_->list_due}) {
    if (!date || (status.expires && *status.expires <= date->time)) continue;
    status.expires = date->time;
    status.file = date->file;
    status.expires_soon = Duration(date->time.ns - now.ns) <= kCertificateWarningPeriod;
  }
  return status;
}

boost::asio::ssl::context& CertificateLoader::context() const {
  return *current_->context;
}

WallTime CertificateLoader::current_time() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<Duration>(now).count()};
}

CertificateFiles verified_copies(const CertificateFiles& files) {
  if (files.authority.empty() && files.certificate.empty()) return files;
  // One entry per gateway, sink or rule in the plant file. The entries are never destroyed, because
  // connection threads may still be running at exit.
  static std::mutex mutex;
  static auto* const copies =
      new std::map<std::tuple<std::string, std::string, std::string>, VerifiedCopy>();
  const std::scoped_lock lock(mutex);
  const std::tuple key(files.authority.string(), files.certificate.string(), files.key.string());
  VerifiedCopy& copy = copies->try_emplace(key, files).first->second;
  copy.loader.update();
  const std::shared_ptr<const Credentials>& current = copy.loader.credentials();
  if (!current) return files;
  if (copy.copied != current) {
    if (!copy.authority.replace(current->pem.authority) ||
        !copy.identity.replace(current->pem.certificate + "\n" + current->pem.key)) {
      return files;
    }
    copy.copied = current;
  }
  CertificateFiles result = files;
  if (!files.authority.empty()) result.authority = copy.authority.path();
  if (!files.certificate.empty()) result.certificate = result.key = copy.identity.path();
  return result;
}

std::string explain_rejected_certificate(const void* ssl) {
  if (ssl == nullptr) return {};
  const long verdict = SSL_get_verify_result(static_cast<const SSL*>(ssl));
  return verdict == X509_V_OK ? "" : X509_verify_cert_error_string(verdict);
}

}  // namespace cohort::net
