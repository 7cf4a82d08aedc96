// Goal: the reference pages list exactly the keys that the plant file and profile readers accept.
// Method: the error for an unknown key lists the allowed keys of its table. Put an unknown key into
// the top-level table, then into every key found so far, and compare the result with the pages.
#include <QtTest>
#include <algorithm>
#include <functional>

#include "platform/config/reader.h"
#include "program/paths.h"
#include "sensors/config/modbus_file.h"
#include "sensors/config/time_server_file.h"
#include "services/running/gateways/config/gateway_file.h"
#include "stations/config/fab_file.h"
#include "stations/config/profile_file.h"

using namespace cohort;

namespace {

/// Keys are written as in the manual, such as "fab.routes[].name".
using Keys = QSet<QString>;

struct Format {
  /// Parses a file and returns its errors.
  std::function<std::string(const std::string&)> errors;
  /// Settings that make a table accept further keys, by table. Each is tried separately.
  QMultiMap<QString, QString> variants;
  /// Matches the keys whose contents are described in prose or on another page.
  QRegularExpression opaque;
  /// The table that the page describes; empty for the whole file.
  QString root = {};
};

std::string plant_file_errors(const std::string& text) {
  // [workstations] is read only if the plant has its service.
  const char* const service =
      text.starts_with("workstations") ? "\nservices = [{ name = 'workstation-gateway' }]" : "";
  const auto file = stations::parse_fab_file(
      text + service, "/plant.toml", [](config::TableReader& root, const config::PlantFile& plant) {
        static_cast<void>(services::gateways::read_gateways(root, plant));
        static_cast<void>(sensors::modbus::read_devices(root, plant));
        static_cast<void>(sensors::read_time_servers(root));
      });
  return file ? "" : file.error().text;
}

std::string profile_errors(const std::string& text) {
  const auto file = stations::parse_profile_file(text, "/profile.toml");
  return file ? "" : file.error().text;
}

QString join(const QString& table, const QString& key) {
  return table.isEmpty() ? key : table + '.' + key;
}

/// Returns the keys that `table` allows, or none if the reader does not take it as a table.
QStringList allowed_keys(const Format& format, const QString& table) {
  const QString prefix = "unknown_key': is unknown; allowed: ";
  QStringList keys;
  for (const QString& variant : format.variants.values(table) << "") {
    QString text = "unknown_key = 1";
    if (!variant.isEmpty()) text += ", " + variant;
    for (QStringList path = table.split('.', Qt::SkipEmptyParts); !path.empty();) {
      const QString name = path.takeLast();
      text = name.endsWith("[]") ? name.chopped(2) + " = [{ " + text + " }]"
                                 : name + " = { " + text + " }";
    }
    const QString errors = QString::fromStdString(format.errors(text.toStdString()));
    keys += errors.section(prefix, 1, 1).section('\n', 0, 0).split(", ", Qt::SkipEmptyParts);
  }
  keys.removeDuplicates();
  return keys;
}

/// Returns the keys in and below `table` that are not tables themselves.
Keys accepted_keys(const Format& format, const QString& table) {
  Keys keys;
  for (const QString& name : allowed_keys(format, table)) {
    const QString key = join(table, name);
    Keys inner;
    if (!format.opaque.match(key).hasMatch()) {
      inner = accepted_keys(format, key);
      if (inner.empty()) inner = accepted_keys(format, key + "[]");
    }
    keys += inner.empty() ? Keys{key} : inner;
  }
  return keys;
}

/// Returns the keys in the first column of the page's key tables. "`a.b`, `.c`" means a.b and a.c.
/// If the second column is an inline table such as `{ x = N }`, its keys are listed instead.
Keys documented_keys(const Format& format, const char* path) {
  static const QRegularExpression code("`([^`]+)`");
  static const QRegularExpression member("[{,] ([a-z_]+) = ");
  QFile page(tests::source_path(path));
  if (!page.open(QIODevice::ReadOnly)) return {};
  Keys keys;
  bool is_key_table = false;
  for (const QString& line : QString::fromUtf8(page.readAll()).split('\n')) {
    is_key_table = line.startsWith("| Key |") || (is_key_table && line.startsWith('|'));
    if (!is_key_table) continue;
    QString key;
    for (const auto& match : code.globalMatch(line.section('|', 1, 1))) {
      const QString name = match.captured(1);
      key = name.startsWith('.') ? key.section('.', 0, -2) + name : join(format.root, name);
      Keys members;
      if (!format.opaque.match(key).hasMatch()) {
        for (const auto& inner : member.globalMatch(line.section('|', 2, 2))) {
          members += join(key, inner.captured(1));
        }
      }
      keys += members.empty() ? Keys{key} : members;
    }
  }
  return keys;
}

void compare_keys(const Format& format, const char* page) {
  const Keys accepted = accepted_keys(format, format.root);
  const Keys documented = documented_keys(format, page);
  QVERIFY(!accepted.empty());
  QStringList problems;
  for (const QString& key : accepted - documented) problems += key + " is not documented";
  for (const QString& key : documented - accepted) {
    // A list of tables may have a row of its own.
    const auto is_member = [&key](const QString& other) { return other.startsWith(key + "[]."); };
    if (std::ranges::none_of(accepted, is_member)) problems += key + " is not accepted";
  }
  problems.sort();
  for (const QString& problem : problems) qWarning("%s: %s", page, qPrintable(problem));
  QVERIFY(problems.empty());
}

}  // namespace

class TstDocumentedKeys : public QObject {
  Q_OBJECT

 private slots:
  void plantFile_matchesItsPage() {
    compare_keys({plant_file_errors,
                  {{"sites[]", "second_address = '::1'"},
                   {"fab.families[].pm[]", "every_wafers = 1"},
                   {"gateways.forwarding.sinks[]", "to = 'postgresql'"},
                   {"gateways.forwarding.sinks[]", "to = 'sparkplug'"}},
                  QRegularExpression(R"(^(fab\.(calendar|crews)|retention\.\w+)$)")},
                 "docs/formats/config.md");
  }

  void profile_matchesItsPage() {
    compare_keys(
        {profile_errors, {{"link", "protocol = 'secs-1'"}}, QRegularExpression(R"(^steps$|\.)")},
        "docs/formats/tool-profile.md");
  }

  void conversationSteps_matchTheirPage() {
    compare_keys({profile_errors, {}, QRegularExpression("."), "steps.undo[]"},
                 "docs/formats/tool-conversations.md");
  }
};

QTEST_GUILESS_MAIN(TstDocumentedKeys)
#include "tst_documented_keys.moc"
