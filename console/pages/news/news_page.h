/// News in the order of posting: subjects, each with what is unread, postings, the fields of one.
#pragma once

#include <QHash>

#include "console/models/common/row_table.h"
#include "console/models/news/news_table.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class NewsPage : public Page {
  Q_OBJECT

 public:
  explicit NewsPage(QWidget* parent = nullptr);
  /// The id is a posting's number.
  void open(const QString& id) override;
  bool usesAreaFilter() const override { return true; }
  void focusMain() override;
  bool escape() override;
  void followLatest() override;

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;
  void hideEvent(QHideEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void refresh() override;
  void filterChanged(const QString& text) override;

 private:
  void refreshFields();
  void setSubject(const QString& subject);
  void countUnread();
  /// What is shown has been read.
  void noteRead();
  void stopFollowing();
  void refreshFollow();
  QString followText(int unseen) const;

  NewsTable news_;
  QList<NewsRow> heard_;  ///< of which the table shows what is for people
  AreaFilter area_;
  RowTable subjects_;
  RowTable fields_;
  QString subject_;  ///< shown alone; empty: all
  QString typed_;
  bool following_ = true;
  quint64 lastSeen_ = 0;        ///< the newest posting when following ended
  QHash<QString, int> unread_;  ///< by subject: what came while it was not shown
  quint64 counted_ = 0;         ///< the newest posting that was counted, or seen
  bool wasAway_ = false;        ///< another screen was shown since
  DataTable* newsTable_ = nullptr;
  DataTable* subjectTable_ = nullptr;
  QPushButton* follow_ = nullptr;
  Label* unlisted_ = nullptr;
  Label* chosen_ = nullptr;
};

}  // namespace cohort::console
