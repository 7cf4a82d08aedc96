/// The systems that readings are handed on to, each a private instance in a folder that goes with
/// it, on a free port of 127.0.0.1. Fails the test program where a server is not installed.
#pragma once

#include <QProcess>
#include <QTemporaryDir>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "lab/until.h"
#include "sensors/store/reading.h"

namespace cohort::lab {

/// What a system has, by sensor and time.
using Stored = std::map<std::pair<std::string, std::int64_t>, sensors::Reading>;

/// One server, which can be killed and started again with what it had on its disk.
class Server {
 public:
  Server();
  virtual ~Server();
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  /// Returns once it answers.
  void start();
  void kill();  ///< SIGKILL
  void stand_still(bool so);

  std::uint16_t port() const { return port_; }

 protected:
  virtual QStringList command() = 0;
  /// Returns true if the server is ready; by default, if it accepts connections.
  virtual bool answers();
  QString path(const char* name) const { return folder_.filePath(name); }

 private:
  QTemporaryDir folder_;
  std::uint16_t port_;
  QProcess process_;
};

class PostgresServer final : public Server {
 public:
  PostgresServer();
  /// Runs SQL as psql does; what it prints, its columns separated by '|'.
  QByteArray sql(const QString& statement, const QString& database = "plant");
  /// Fails the test where a key is there twice.
  Stored stored();

 protected:
  QStringList command() override;
  bool answers() override;
};

/// PgBouncer in its strictest mode: it forbids transactions and resets the session after every
/// statement.
class PostgresPooler final : public Server {
 public:
  explicit PostgresPooler(const PostgresServer& server);

 protected:
  QStringList command() override;
};

class InfluxServer final : public Server {
 public:
  InfluxServer();
  ~InfluxServer() override;
  /// The answer's first series, as JSON; empty where there is none.
  QByteArray ask(const QString& question);
  Stored stored();

 protected:
  QStringList command() override;
  bool answers() override;
};

}  // namespace cohort::lab
