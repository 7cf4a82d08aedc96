// Goal: window layouts are restored, and bad input does not break them.
// Method: arrange a window and reopen it with the same settings, corrupt the settings, and send
// extreme texts and times.
#include <QHeaderView>
#include <QLineEdit>
#include <QSettings>
#include <QSplitter>
#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTest>

#include "console/models/common/sorted_index_model.h"
#include "console/pages/common/data_table.h"
#include "console/pages/shell/layout_saver.h"
#include "console/pages/shell/status_strip.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

DataTable* newsTable(const MainWindow& window) {
  for (auto* table : window.page(QStringLiteral("news"))->findChildren<DataTable*>()) {
    if (table->accessibleName() == QStringLiteral("Postings")) return table;
  }
  return nullptr;
}

struct Arranged {
  explicit Arranged(Preferences& preferences)
      : window(&source, &preferences, false, [] { return kStartMs; }),
        layout(&window, &preferences) {
    window.apply(healthy());
    layout.restore();
  }
  Source source;
  MainWindow window;
  LayoutSaver layout;
};

QString settingsPath(const QTemporaryDir& folder) {
  return folder.filePath(QStringLiteral("cohort/console.ini"));
}

}  // namespace

class TstConsoleLayout : public QObject {
  Q_OBJECT

 public:
  /// Qt 6.8 shrinks a restored window to fit the screen, which is 800 pixels wide by default.
  static void initMain() {
    static QTemporaryFile config;
    if (!config.open()) qFatal("cannot write the screen configuration");
    config.write("{\"screens\": [{\"name\": \"main\", \"width\": 1920, \"height\": 1080}]}");
    config.close();
    qputenv("QT_QPA_PLATFORM", "offscreen:configfile=" + QFile::encodeName(config.fileName()));
  }

 private slots:
  void init() {
    applyTheme(*qApp, false);
    folder_ = std::make_unique<QTemporaryDir>();
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, folder_->path());
  }

  void layout_isRestored_untilReset() {
    const QString filter = QStringLiteral("lot -finished");
    {
      Preferences preferences(true);
      Arranged one(preferences);
      QVERIFY(one.window.isMaximized());
      one.window.showNormal();
      one.window.resize(1200, 700);
      one.window.page(QStringLiteral("news"))->setFilterText(filter);
      newsTable(one.window)->horizontalHeader()->resizeSection(2, 217);
      newsTable(one.window)->horizontalHeader()->moveSection(0, 3);
      one.window.close();
    }
    Preferences preferences(true);
    {
      Arranged one(preferences);
      QCOMPARE(one.window.size(), QSize(1200, 700));
      QCOMPARE(one.window.page(QStringLiteral("news"))->filterText(), filter);
      QCOMPARE(newsTable(one.window)->columnWidth(2), 217);
      QCOMPARE(newsTable(one.window)->horizontalHeader()->visualIndex(0), 3);
    }
    preferences.resetLayout();
    Arranged one(preferences);
    QVERIFY(one.window.isMaximized());
    QCOMPARE(newsTable(one.window)->horizontalHeader()->visualIndex(0), 0);
    QCOMPARE(Preferences(true).layout(QStringLiteral("window")), QString());
  }

  void invalidLayout_isIgnored() {
    Preferences preferences(true);
    preferences.setLayout(QStringLiteral("window"), QStringLiteral("no geometry"));
    preferences.setLayout(QStringLiteral("news/split 1"), QStringLiteral("-1 x"));
    preferences.setLayout(QStringLiteral("news/columns Postings in order"),
                          QStringLiteral("other=30 subject=99999999 what=-4 = | gone-"));
    Arranged one(preferences);
    QVERIFY(one.window.isMaximized());
    DataTable* table = newsTable(one.window);
    QVERIFY(table->columnWidth(2) <= 4'000 && table->columnWidth(3) > 0);
    for (const auto* splitter : one.window.findChildren<QSplitter*>()) {
      for (const int size : splitter->sizes()) QVERIFY(size >= 0);
    }
  }

  void damagedSettings_areRenamedAndReported() {
    const QString path = settingsPath(*folder_);
    QVERIFY(QDir(folder_->path()).mkpath(QStringLiteral("cohort")));
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("[general\ntheme dark\n\x01\x02\xff\xfe half a line");
    file.close();
    {
      Preferences preferences(true);
      QVERIFY2(preferences.fault().contains(QStringLiteral("damaged")),
               qPrintable(preferences.fault()));
      QVERIFY(!preferences.dark());
      preferences.setDark(true);
    }
    const Preferences after(true);
    QCOMPARE(after.fault(), QString());
    QVERIFY(after.dark());
    QVERIFY(QFile::exists(path + QStringLiteral(".damaged")));
  }

  void extremeTextsAndTimes_leaveWindowUsable() {
    const QString endless = QStringLiteral("endless word ").repeated(800);
    // Timestamps in the years 1970 and 2100.
    for (const qint64 atMs : {qint64{0}, qint64{4'102'444'800'000}}) {
      Bench bench;
      bench.now = atMs;
      QList<PlantEvent> events = {{atMs, Heard{}}};
      NewsRow row;
      row.number = 1;
      row.atMs = atMs;
      row.subject = row.poster = endless;
      row.fields = {{endless, endless}};
      events.append({atMs, NewsItem{row}});
      Lot lot;
      lot.name = lot.product = lot.holdReason = lot.station = lot.area = endless;
      events.append({atMs, LotTable{{lot}, endless}});
      AlarmTable alarms;
      alarms.known = true;
      PlantAlarm alarm;
      alarm.name = alarm.source = alarm.text = endless;
      alarm.raisedMs = atMs;
      alarms.alarms = {alarm};
      events.append({atMs, alarms});
      CommandRecord record;
      record.phase = CommandPhase::kRejected;
      record.id = record.target = record.answer = endless;
      events.append({atMs, CommandChange{record}});
      PersonInfo person;
      person.known = true;
      person.user = person.roles = endless;
      events.append({atMs, person});
      bench.window.apply(events);
      for (const QString& screen : bench.window.screens()) {
        bench.window.goTo(screen);
        QCoreApplication::sendPostedEvents();
        QCoreApplication::processEvents();
        QVERIFY(!bench.window.grab().isNull());
        QVERIFY2(bench.window.size() == QSize(1366, 768), qPrintable(screen));
      }
      const QString year = atMs == 0 ? QStringLiteral("00:00:00 UTC") : QStringLiteral("UTC");
      QVERIFY(bench.window.findChild<StatusStrip*>()->clockText().contains(year));
    }
  }

 private:
  std::unique_ptr<QTemporaryDir> folder_;
};

QTEST_MAIN(TstConsoleLayout)
#include "tst_console_layout.moc"
