// Goal: a large screen has little blank space, and a small one has no elided or covered text.
// Method: render every screen offscreen with a recording of a busy bay, and measure the screenshots
// (blank_share.h) and texts. Set COHORT_ROOM_PICTURES=FOLDER to save the screenshots.
#include <QAbstractButton>
#include <QBoxLayout>
#include <QCheckBox>
#include <QDir>
#include <QFile>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QTabBar>
#include <QTest>
#include <QToolButton>
#include <array>

#include "console/blank_share.h"
#include "console/bridge/recording/recorded_source.h"
#include "console/made_plant.h"
#include "console/models/feed/recording.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/history/history_page.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"
#include "program/paths.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

/// Maximum blank fraction of a large screen.
constexpr double kMaxBlankShare = 0.45;
/// Screens to measure. Incidents and Groups are short lists while all is well.
constexpr std::array kMeasured = {"overview", "lots", "history"};

QList<PlantEvent> busyBay() {
  QFile file(QString::fromUtf8(cohort::tests::source_path("tests/console/busy-bay.jsonl.z")));
  if (!file.open(QIODevice::ReadOnly)) return {};
  QString wrong;
  return parseRecording(qUncompress(file.readAll()), wrong);
}

/// Returns the events of a plant with `hosts` hosts, each running all services.
QList<PlantEvent> largePlant(int hosts) {
  PlantInfo info = plant();
  info.sites.clear();
  info.services.clear();
  QList<std::pair<int, int>> members;
  for (int site = 1; site <= hosts; ++site) {
    info.sites.append(
        {site, QStringLiteral("plant-host-%1").arg(site, 2, 10, QLatin1Char('0')), {}});
    members.append({site, 1});
  }
  QList<PlantEvent> events;
  for (int number = 1; number <= 12; ++number) {
    ServiceInfo service{QStringLiteral("long-service-name-%1").arg(number), {}, 3};
    QStringList processes;
    for (const SiteInfo& site : std::as_const(info.sites)) {
      service.sites.append(site.number);
      processes.append(QStringLiteral("%1.1/%2").arg(site.number).arg(number));
    }
    info.services.append(service);
    events.append(heardAt(4, GroupChange{service.name, {}, 1, processes, {}}));
  }
  events.prepend(heardAt(3, SitesChange{1, members, {}}));
  events.prepend(heardAt(2, LinkChange{true, 1, {}}));
  events.prepend(heardAt(1, info));
  return events;
}

/// Lists the panels with the most blank space and their share of the window, for diagnosis.
QString emptiestOf(const MainWindow& window, const QImage& picture) {
  QList<std::pair<double, QString>> panels;
  for (const auto* panel : window.findChildren<QWidget*>()) {
    if (!panel->isVisible() || panel->accessibleName().isEmpty()) continue;
    const QRect place(panel->mapTo(&window, QPoint()), panel->size());
    const double size = double(place.width()) * place.height() / picture.width() / picture.height();
    panels.append({-size * blankShare(picture.copy(place)), panel->accessibleName()});
  }
  std::sort(panels.begin(), panels.end());
  QStringList named;
  for (const auto& [blank, name] : panels.mid(0, 9)) {
    named += QStringLiteral("%1 %2 %").arg(name).arg(-100 * blank, 0, 'f', 1);
  }
  return named.join(QStringLiteral(", "));
}

void settle() {
  for (int round = 0; round < 3; ++round) {
    QCoreApplication::sendPostedEvents();
    QCoreApplication::processEvents();
  }
}

QString textOf(const QWidget& widget) {
  if (const auto* label = qobject_cast<const QLabel*>(&widget)) return label->text();
  if (const auto* button = qobject_cast<const QAbstractButton*>(&widget)) return button->text();
  return {};
}

/// Returns the widget's text if it is clipped, otherwise an empty string.
QString cutText(const QWidget& widget) {
  const QString text = textOf(widget);
  const auto* tool = qobject_cast<const QToolButton*>(&widget);
  const bool iconOnly = tool != nullptr && tool->toolButtonStyle() == Qt::ToolButtonIconOnly;
  if (text.isEmpty() || iconOnly) return {};
  const auto* label = qobject_cast<const QLabel*>(&widget);
  if (label != nullptr && label->wordWrap()) {
    return label->heightForWidth(label->width()) <= label->height() ? QString() : text;
  }
  const int needed = label != nullptr
                         ? widget.sizeHint().width()
                         : widget.fontMetrics().size(Qt::TextShowMnemonic, text).width() + kGap;
  return needed <= widget.width() + 1 ? QString() : text;
}

/// Returns the width needed for the title and the visible cells.
int widthOfTexts(const DataTable& table, int column) {
  const QString title = table.model()->headerData(column, Qt::Horizontal).toString();
  int width = QFontMetrics(textFont()).horizontalAdvance(title) + 2 * kGap;
  for (int y = 0; y < table.viewport()->height() && table.rowAt(y) >= 0; y += kRowHeight) {
    const QModelIndex cell = table.model()->index(table.rowAt(y), column);
    width = std::max(width, table.itemDelegate()->sizeHint({}, cell).width());
  }
  return width;
}

/// Returns true if one column is elided while another has plenty of spare width.
bool cutsInSpiteOfRoom(const DataTable& table) {
  constexpr int kMuchRoom = 40;
  bool cuts = false;
  bool hasRoom = false;
  for (int column = 0; column < table.model()->columnCount(); ++column) {
    if (table.isColumnHidden(column)) continue;
    const int free = table.columnWidth(column) - widthOfTexts(table, column);
    cuts = cuts || free < 0;
    hasRoom = hasRoom || free > kMuchRoom;
  }
  return cuts && hasRoom;
}

/// Lists the elided texts in tables, labels and the navigation rail.
QStringList shortenedIn(const MainWindow& window) {
  QStringList faults;
  const Page& page = *window.page(window.currentScreen());
  for (const auto* table : page.findChildren<DataTable*>()) {
    if (!table->isVisible() || !cutsInSpiteOfRoom(*table)) continue;
    faults += QStringLiteral("\"%1\" elides text despite spare width").arg(table->accessibleName());
  }
  for (const auto* line : page.findChildren<ElidedLabel*>()) {
    if (line->isVisible() && line->isTruncated()) faults += QStringLiteral("cut: ") + line->text();
  }
  for (const auto* button : window.findChildren<QToolButton*>()) {
    if (button->toolButtonStyle() != Qt::ToolButtonTextBesideIcon) continue;
    const QString note = button->accessibleDescription();
    const int room = button->width() - button->iconSize().width() - kGap;
    if (button->fontMetrics().horizontalAdvance(note) > room) {
      faults += QStringLiteral("cut: ") + note;
    }
  }
  return faults;
}

/// Reports gaps between adjacent items that are not multiples of 4 pixels.
void findGaps(const QLayout& layout, QStringList& faults) {
  const auto* const box = qobject_cast<const QBoxLayout*>(&layout);
  const bool isRow = box != nullptr && box->direction() == QBoxLayout::LeftToRight;
  const QLayoutItem* before = nullptr;
  for (int at = 0; at < layout.count(); ++at) {
    QLayoutItem* const item = layout.itemAt(at);
    if (item->layout() != nullptr) findGaps(*item->layout(), faults);
    if (item->spacerItem() != nullptr) before = nullptr;  // Spacers can have any size.
    if (item->isEmpty()) continue;
    if (box != nullptr && before != nullptr) {
      const QRect a = before->geometry();
      const QRect b = item->geometry();
      const int gap = isRow ? b.left() - a.right() - 1 : b.top() - a.bottom() - 1;
      if (gap % 4 != 0) {
        faults += QStringLiteral("%1 pixels in %2")
                      .arg(gap)
                      .arg(QLatin1String(layout.parentWidget()->metaObject()->className()));
      }
    }
    before = item;
  }
}

/// Reports panels whose edges are not aligned with the others.
void findEdges(const Page& page, QStringList& faults) {
  const QLayout& layout = *page.layout();
  for (int at = 0; at < layout.count(); ++at) {
    const QLayoutItem* const item = layout.itemAt(at);
    if (item->isEmpty()) continue;
    const QRect place = item->geometry();
    if (place.left() == kGap && place.right() == page.width() - kGap - 1) continue;
    faults += QStringLiteral("panel %1 from %2 to %3").arg(at).arg(place.left()).arg(place.right());
  }
}

/// Reports overlapping widgets, clipped text and tables with unused width.
QStringList faultsOf(const QWidget& page) {
  QStringList faults;
  QList<const QWidget*> told;
  for (const auto* widget : page.findChildren<QWidget*>()) {
    if (!widget->isVisible() || textOf(*widget).isEmpty()) continue;
    const QString cut = cutText(*widget);
    if (!cut.isEmpty()) faults += QStringLiteral("cut: \"%1\"").arg(cut.left(60));
    told.append(widget);
  }
  for (const auto* table : page.findChildren<DataTable*>()) {
    if (table->isVisible() && table->horizontalHeader()->length() < table->viewport()->width()) {
      faults +=
          QStringLiteral("the columns of \"%1\" leave room unused").arg(table->accessibleName());
    }
  }
  for (const QWidget* one : told) {
    for (const QWidget* other : told) {
      if (one >= other || one->parentWidget() != other->parentWidget()) continue;
      if (!one->geometry().intersects(other->geometry())) continue;
      faults += QStringLiteral("\"%1\" overlaps \"%2\"")
                    .arg(textOf(*one).left(40), textOf(*other).left(40));
    }
  }
  return faults;
}

}  // namespace

class TstConsoleRoom : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() {
    applyTheme(*qApp, false);
    events_ = busyBay();
    QVERIFY(!events_.isEmpty());
  }

  void largeScreen_hasContent_data() {
    QTest::addColumn<QString>("screen");
    for (const char* const screen : kMeasured) {
      QTest::newRow(screen) << QString::fromLatin1(screen);
    }
  }

  void largeScreen_hasContent() {
    QFETCH(QString, screen);
    Preferences preferences(false);
    RecordedSource source(events_);
    MainWindow window(&source, &preferences, true, [&source] { return source.nowMs(); });
    window.resize(1920, 1080);
    window.show();
    source.playToEnd();
    window.goTo(screen);
    Page* const page = window.page(window.currentScreen());
    if (auto* history = qobject_cast<HistoryPage*>(page)) showTrends(*history);
    settle();
    source.advance(2'000);
    window.tick();
    settle();
    const QImage picture = window.grab().toImage();
    const QString folder = qEnvironmentVariable("COHORT_ROOM_PICTURES");
    if (!folder.isEmpty()) picture.save(QDir(folder).filePath(screen + QStringLiteral(".png")));
    const double blank = blankShare(picture);
    qInfo("%-10s %4.1f %% without content: %s", qPrintable(screen), 100 * blank,
          qPrintable(emptiestOf(window, picture)));
    QVERIFY2(blank <= kMaxBlankShare, qPrintable(QString::number(blank)));
  }

  void texts_areNotClipped_data() {
    QTest::addColumn<QSize>("size");
    QTest::addColumn<QString>("plant");
    const QList<QSize> sizes = {{960, 540}, {1024, 640}, {1366, 768}, {1920, 1080}};
    for (const QSize& size : sizes) {
      for (const char* const plant : {"busy-bay", "64-hosts", "6-stations", "1500-stations"}) {
        QTest::addRow("%s-%dx%d", plant, size.width(), size.height())
            << size << QString::fromLatin1(plant);
      }
    }
  }

  void texts_areNotClipped() {
    QFETCH(QSize, size);
    QFETCH(QString, plant);
    Bench bench;
    fill(bench, eventsOf(plant));
    bench.window.resize(size);
    settle();
    QStringList faults;
    if (bench.window.size() != size)
      faults += QStringLiteral("the window cannot shrink to this size");
    for (const QString& screen : bench.window.screens()) {
      bench.window.goTo(screen);
      settle();
      for (const QString& fault : faultsOf(bench.window) + shortenedIn(bench.window)) {
        faults += QStringLiteral("%1: %2").arg(screen, fault);
      }
      writePictures(bench, screen);
    }
    QVERIFY2(faults.isEmpty(), qPrintable(faults.join(QLatin1Char('\n'))));
  }

  void chosenTab_standsOut_inBothThemes() {
    Bench bench;
    bench.window.goTo(QStringLiteral("incidents"));
    auto* const tabs = bench.window.page(QStringLiteral("incidents"))->findChild<QTabBar*>();
    for (const bool dark : {true, false}) {
      bench.preferences.setDark(dark);
      settle();
      const QImage picture = tabs->grab().toImage();
      const auto footOf = [&](int tab) {
        return picture.pixelColor(tabs->tabRect(tab).center().x(), tabs->tabRect(tab).bottom() - 1);
      };
      QVERIFY(contrast(footOf(0), footOf(1)) >= 3);
    }
  }

  void gaps_areMultiplesOfFour_andPanelsShareTheirEdges() {
    Bench bench;
    fill(bench, events_);
    QStringList faults;
    for (const QSize& size : {QSize(1366, 768), QSize(1920, 1080)}) {
      bench.window.resize(size);
      for (const QString& screen : bench.window.screens()) {
        bench.window.goTo(screen);
        settle();
        QStringList found;
        for (const auto* widget : bench.window.findChildren<QWidget*>()) {
          if (widget->isVisible() && widget->layout() != nullptr) {
            findGaps(*widget->layout(), found);
          }
        }
        findEdges(*bench.window.page(screen), found);
        for (const QString& fault : std::as_const(found)) {
          faults += QStringLiteral("%1, %2 wide: %3").arg(screen).arg(size.width()).arg(fault);
        }
      }
    }
    QVERIFY2(faults.isEmpty(), qPrintable(faults.join(QLatin1Char('\n'))));
  }

 private:
  /// Pins some sensors and zooms to the recorded period, as a user would.
  static void showTrends(HistoryPage& page) {
    for (const char* sensor : {"ETC1.pressure", "FUR1.temperature", "TRK1.flow"}) {
      page.toggleKept(QString::fromLatin1(sensor));
    }
    page.review().goLive(5 * 60 * kNsPerSecond);
  }

  QList<PlantEvent> eventsOf(const QString& plant) const {
    if (plant == u"64-hosts") return largePlant(64);
    if (plant == u"6-stations") return madeEvents({5, 6, 1, 30});
    if (plant == u"1500-stations") return madeEvents({20, 1'500, 30, 5'000});
    return events_;
  }

  /// Saves screenshots in both themes, if requested.
  static void writePictures(Bench& bench, const QString& screen) {
    const QString folder = qEnvironmentVariable("COHORT_ROOM_PICTURES");
    if (folder.isEmpty()) return;
    for (const bool dark : {true, false}) {
      bench.preferences.setDark(dark);
      settle();
      const QString name = QStringLiteral("%1-%2-%3.png")
                               .arg(screen, QLatin1String(dark ? "dark" : "light"),
                                    QLatin1String(QTest::currentDataTag()));
      QVERIFY(bench.window.grab().save(QDir(folder).filePath(name)));
    }
  }

  static void fill(Bench& bench, const QList<PlantEvent>& events) {
    bench.now = events.last().atMs;
    bench.window.apply(events);
    settle();
  }

  QList<PlantEvent> events_;
};

QTEST_MAIN(TstConsoleRoom)
#include "tst_console_room.moc"
