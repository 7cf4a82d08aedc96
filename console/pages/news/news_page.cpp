#include "console/pages/news/news_page.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QMap>
#include <QPushButton>
#include <QScrollBar>
#include <QSplitter>
#include <QVBoxLayout>
#include <algorithm>
#include <numeric>

#include "console/models/feed/state_builder.h"
#include "console/models/news/news_text.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/hidden_space.h"
#include "console/pages/common/label.h"
#include "console/pages/common/narrow_columns.h"
#include "console/pages/common/splitter_moves.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kSubjectsWidth = 256;
constexpr int kFieldsWidth = 280;
constexpr int kFieldsPart = 5;
constexpr const char* kAll = "*";

Cell words(const QString& text) {
  Cell cell;
  cell.text = text;
  return cell;
}

QList<TableRow> subjectRows(const QList<NewsRow>& postings, const QHash<QString, int>& unread,
                            const QString& all) {
  QMap<QString, int> counts;
  int sum = 0;
  for (const NewsRow& row : postings) {
    if (row.gapTo != 0) continue;
    ++counts[row.subject];
    ++sum;
  }
  QList<TableRow> rows;
  const auto add = [&](const QString& id, const QString& name, int count, int news) {
    rows.append({id,
                 {words(name), cellOf(news == 0 ? QString() : QString::number(news), news),
                  numberCell(count)}});
  };
  add(QString::fromLatin1(kAll), all, sum, std::accumulate(unread.cbegin(), unread.cend(), 0));
  for (auto one = counts.cbegin(); one != counts.cend(); ++one) {
    add(one.key(), one.key(), one.value(), unread.value(one.key()));
  }
  return rows;
}

}  // namespace

NewsPage::NewsPage(QWidget* parent)
    : Page(tr("News"), true, parent),
      subjects_({{tr("Subject"), QStringLiteral("subject"), false, 20},
                 {tr("Unread"), QStringLiteral("unread"), true, 6},
                 {tr("Posts"), QStringLiteral("posts"), true, 6}}),
      fields_({{tr("Field"), QStringLiteral("field"), false, 12},
               {tr("Value"), QStringLiteral("value"), false, 24}}) {
  follow_ = new QPushButton(this);
  follow_->setFixedHeight(kButtonHeight);
  follow_->setAutoDefault(false);
  follow_->setFocusPolicy(Qt::TabFocus);
  fixWidth(follow_, {followText(kNewsKept), followText(0)});
  keepSpaceWhenHidden(follow_);
  connect(follow_, &QPushButton::clicked, this, &NewsPage::followLatest);
  headerSlot()->addWidget(follow_);
  chosen_ = new Label(this);
  headerSlot()->addWidget(chosen_);
  auto* splitter = new QSplitter(Qt::Horizontal, this);
  splitter->setChildrenCollapsible(false);
  splitter->setHandleWidth(kGap);
  subjectTable_ = new DataTable(&subjects_, tr("Subjects"), splitter);
  subjectTable_->setSelectionMode(QAbstractItemView::SingleSelection);
  connect(subjectTable_, &DataTable::currentIdChanged, this, [this](const QString& subject) {
    setSubject(subject);
    if (!subject.isEmpty()) noteRead();
  });
  newsTable_ = new DataTable(&news_, tr("Postings"), splitter);
  newsTable_->setEmptyText(tr("No news since this console started."));
  connect(newsTable_, &DataTable::currentIdChanged, this, &NewsPage::refreshFields);
  setFilteredTable(newsTable_);
  auto* fields = new DataTable(&fields_, tr("Posting fields"), splitter);
  fields->setEmptyText(tr("Select a posting to see its fields."));
  splitter->addWidget(subjectTable_);
  splitter->addWidget(newsTable_);
  splitter->addWidget(fields);
  splitter->setSizes({kSubjectsWidth, 10'000, kFieldsWidth});
  splitter->setStretchFactor(0, 0);
  splitter->setStretchFactor(1, 1);
  splitter->setStretchFactor(2, 0);
  content()->addWidget(splitter, 1);
  unlisted_ = new Label(this);
  unlisted_->setForegroundRole(QPalette::PlaceholderText);
  setTip(unlisted_,
         tr("Internal postings keep the services' lists up to date, and have numbers too."));
  content()->addWidget(unlisted_);
  for (QObject* touched :
       {static_cast<QObject*>(newsTable_), static_cast<QObject*>(newsTable_->viewport()),
        static_cast<QObject*>(newsTable_->verticalScrollBar())}) {
    touched->installEventFilter(this);
  }
}

void NewsPage::open(const QString& id) {
  if (!id.isEmpty()) {
    stopFollowing();
    setSubject(QString::fromLatin1(kAll));
    refresh();
    newsTable_->selectId(id);
  }
  focusMain();
}

void NewsPage::focusMain() {
  newsTable_->setFocus();
}

bool NewsPage::escape() {
  if (Page::escape()) return true;
  if (subject_.isEmpty()) return false;
  const QHash<QString, int> unread = unread_;  // no person has chosen to read all of it
  subjectTable_->selectId(QString::fromLatin1(kAll));
  unread_ = unread;
  return true;
}

QString NewsPage::followText(int unseen) const {
  return unseen == 0 ? tr("Following") : tr("%1 new ↓").arg(unseen);
}

void NewsPage::followLatest() {
  following_ = true;
  noteRead();
  refresh();
}

void NewsPage::hideEvent(QHideEvent* event) {
  Page::hideEvent(event);
  wasAway_ = true;
}

/// On a narrow window the fields leave the postings most of the room.
void NewsPage::resizeEvent(QResizeEvent* event) {
  Page::resizeEvent(event);
  hideIfNarrow(*newsTable_, {QStringLiteral("no"), QStringLiteral("subject")});
  auto* const splitter = qobject_cast<QSplitter*>(newsTable_->parentWidget());
  if (wasMoved(*splitter)) return;
  const int fields = std::min(kFieldsWidth, width() / kFieldsPart);
  splitter->setSizes(
      {kSubjectsWidth, splitter->width() - kSubjectsWidth - fields - 2 * kGap, fields});
}

void NewsPage::noteRead() {
  if (subject_.isEmpty()) {
    unread_.clear();
  } else {
    unread_.remove(subject_);
  }
}

/// Whoever follows the postings sees each one that comes, unless its subject is left out.
void NewsPage::countUnread() {
  const QList<NewsRow>& news = state().news;
  const quint64 newest = news.isEmpty() ? 0 : news.last().number;
  const bool isAnew = newest < counted_ || counted_ == 0;  // another moment, or the first look
  for (auto row = news.crbegin(); !isAnew && row != news.crend() && row->number > counted_; ++row) {
    const bool isShown = following_ && (subject_.isEmpty() || subject_ == row->subject);
    const bool isListed = row->gapTo == 0 && isDisplayable(*row) && area_.hasPosting(state(), *row);
    if (isListed && (wasAway_ || !isShown)) ++unread_[row->subject];
  }
  counted_ = newest;
  wasAway_ = false;
}

void NewsPage::stopFollowing() {
  if (!following_) return;
  following_ = false;
  lastSeen_ = state().news.isEmpty() ? 0 : state().news.last().number;
  refreshFollow();
}

/// A person who touches the list wants to read: it must not run away.
bool NewsPage::eventFilter(QObject* watched, QEvent* event) {
  const QEvent::Type type = event->type();
  if (type == QEvent::Wheel || type == QEvent::KeyPress || type == QEvent::MouseButtonPress) {
    stopFollowing();
  }
  return Page::eventFilter(watched, event);
}

void NewsPage::refreshFollow() {
  int unseen = 0;
  const QList<NewsRow>& news = news_.items();
  for (auto row = news.crbegin(); row != news.crend() && row->number > lastSeen_; ++row) ++unseen;
  follow_->setText(following_ ? followText(0) : unseen == 0 ? tr("Follow ↓") : followText(unseen));
  setApplicable(follow_, !following_);
  setTip(follow_, tr("Scroll to the newest posting and follow new ones (End)"));
}

void NewsPage::setSubject(const QString& subject) {
  subject_ = subject == QString::fromLatin1(kAll) ? QString() : subject;
  chosen_->setText(subject_.isEmpty() ? QString() : tr("%1 only (Esc to show all)").arg(subject_));
  filterChanged(typed_);
}

void NewsPage::filterChanged(const QString& text) {
  typed_ = text;
  const QString only = subject_.isEmpty() ? QString() : QStringLiteral("subject:%1 ").arg(subject_);
  setFilterFault(news_.setFilter(only + text));
  if (following_) newsTable_->scrollToBottom();
}

void NewsPage::refresh() {
  news_.setZone(snapshot().zone);
  news_.setPlant(state().plant);
  if (!heard_.isSharedWith(state().news) || !(area_ == snapshot().area)) {
    area_ = snapshot().area;
    QList<NewsRow> postings = displayableNews(state().news);
    postings.removeIf([this](const NewsRow& row) { return !area_.hasPosting(state(), row); });
    news_.assign(postings);
    unlisted_->setText(unlistedNewsText(state().news));
  }
  heard_ = state().news;
  if (news_.orderIsHeld()) news_.resort();
  countUnread();
  subjects_.assign(subjectRows(news_.items(), unread_, tr("all subjects")));
  subjects_.resort();
  setCount(news_.rowCount(), news_.totalCount());
  if (following_) {
    if (news_.rowCount() > 0) newsTable_->selectId(news_.idAt(news_.rowCount() - 1));
    newsTable_->scrollToBottom();
  }
  refreshFollow();
  refreshFields();
}

void NewsPage::refreshFields() {
  const QModelIndex current = newsTable_->currentIndex();
  fields_.assign(current.isValid()
                     ? newsFieldRows(state(), news_.itemAt(current.row()), snapshot().zone)
                     : QList<TableRow>());
  fields_.resort();
}

}  // namespace cohort::console
