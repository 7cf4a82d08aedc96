#include "console/pages/shell/about_page.h"

#include <QApplication>
#include <QClipboard>
#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

AboutPage::AboutPage(QWidget* parent)
    : Page(tr("About"), false, parent),
      facts_({{tr("Item"), QStringLiteral("what"), false, 24},
              {tr("Value"), QStringLiteral("value"), false, 60}}) {
  auto* words =
      new Label(tr("Cohort controls semiconductor plants on a virtual synchrony platform: all "
                   "hosts see the same views, messages and failures in the same order."),
                this);
  words->setWordWrap(true);
  content()->addWidget(words);
  table_ = new DataTable(&facts_, tr("Versions and diagnostics"), this);
  content()->addWidget(table_, 1);
  auto* copy = new QPushButton(tr("Copy report"), this);
  copy->setFixedHeight(kButtonHeight);
  copy->setAutoDefault(false);
  connect(copy, &QPushButton::clicked, this, [this] {
    QString text;
    for (int row = 0; row < facts_.rowCount(); ++row) {
      text += facts_.textsAt(row).join(QStringLiteral(": ")) + QLatin1Char('\n');
    }
    text += tr("Site view: %1\n").arg(state().siteView);
    // These change each second: in the table they would keep a remote display busy.
    text += tr("Events received: %1\nLast data received: %2\n")
                .arg(state().sequence)
                .arg(dateTimeText(state().heardMs, snapshot().zone));
    QApplication::clipboard()->setText(text);
  });
  auto* acts = new QHBoxLayout;
  acts->addWidget(copy);
  acts->addStretch(1);
  content()->addLayout(acts);
}

void AboutPage::focusMain() {
  table_->setFocus();
}

void AboutPage::refresh() {
  QList<TableRow> rows;
  const auto add = [&rows](const QString& name, const QString& value) {
    Cell left;
    left.text = name;
    Cell right;
    right.text = value;
    rows.append({name, {left, right}});
  };
  const PlantState& s = state();
  add(tr("Console"), tr("Cohort %1").arg(QApplication::applicationVersion()));
  add(tr("Qt"), QString::fromLatin1(qVersion()));
  add(tr("Plant"), tr("%1 (clock speed %2x)").arg(s.plant.name).arg(s.plant.clockFactor));
  add(tr("Source"), s.recorded ? tr("recording") : tr("daemon on %1").arg(siteName(s, s.atSite)));
  add(tr("Events lost by this console"), QString::number(s.eventsLost));
  add(tr("Groups"), QString::number(s.groups.size()));
  add(tr("Postings in memory"), QString::number(s.news.size()));
  if (stale() && s.heardMs != 0) add(tr("No data since"), dateTimeText(s.heardMs, snapshot().zone));
  if (!s.linkReason.isEmpty()) add(tr("Last connection loss"), s.linkReason);
  facts_.assign(rows);
  facts_.resort();
}

}  // namespace cohort::console
