/// A table of one of our models, the same on every page: one row height, columns as wide as their
/// content, copy as TSV, words in place of missing rows.
///
/// Its rows do not move under the hand: while the pointer is inside, the order is held; selection
/// and scrolling follow ids. If the selected row goes, no other one is selected in its place.
#pragma once

#include <QSet>
#include <QTableView>

namespace cohort::console {

class CellDelegate;
class SortedIndexModel;

class DataTable : public QTableView {
  Q_OBJECT

 public:
  /// `spoken`: the table's name for screen readers; unique on its page.
  DataTable(SortedIndexModel* model, const QString& spoken, QWidget* parent = nullptr);

  /// Shown if the model has no rows: what it means and what to do next.
  void setEmptyText(const QString& text);
  const QString& emptyText() const { return emptyText_; }
  void setStale(bool stale);
  /// Fits the columns, and sorts the rows unless the pointer is over them. Call about once a
  /// second.
  void beat();

  /// The columns take the width of the present texts, as a person has asked for other rows.
  void fitAnew();

  /// Empty if no row is selected.
  QString currentId() const;
  /// The moment that the current row names; 0: none.
  qint64 currentMoment() const;
  /// Returns false if there is no such row.
  bool selectId(const QString& id);
  /// Returns the ids of all selected rows, in the displayed order.
  QStringList selectedIds() const;
  /// Replaces the selection with those of the rows that exist.
  void selectIds(const QStringList& ids);
  /// Selects the first row when the first rows come, and never again.
  void selectFirstOnce();
  /// Column layouts as of column_layout.h; empty: no person has chosen one, and it fits itself.
  QString chosenColumnLayout() const;
  void setColumnLayout(const QString& text);
  SortedIndexModel* rows() const { return model_; }
  /// As high as its header and that many rows.
  void setVisibleRows(int rows);
  QSize sizeHint() const override;

 signals:
  /// Empty: the selected row has gone. Never comes in the middle of a change of the model.
  void currentIdChanged(const QString& id);
  /// Emitted from the event loop, after the selection has changed.
  void selectedIdsChanged();
  void openRequested(const QString& id);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
  void rowsAboutToBeRemoved(const QModelIndex& parent, int first, int last) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  /// What a reset of the model must not change.
  struct Kept {
    QString current;
    QSet<QString> selected;
    QString top;  ///< the first row that is seen
  };

  void makeHeader();
  struct Need {
    int whole = 0;  ///< every text stands in its own cell
    int least = 0;  ///< texts go on in empty cells
  };

  void keepTop();
  void keepPlace();
  void restorePlace();
  void announce();
  void fitColumns();
  Need widthNeeded(int column) const;
  void copySelection() const;

  SortedIndexModel* model_;
  CellDelegate* delegate_;
  QString emptyText_;
  Kept kept_;
  QString announced_;     ///< what currentIdChanged said last
  QList<Need> needed_;    ///< the columns' widest texts so far: columns never shrink by themselves
  bool fitting_ = false;  ///< widths change by our own doing
  bool widthsChosen_ = false;  ///< a person has dragged a column
  bool everSelected_ = false;
  bool changing_ = false;  ///< the model's rows go or are reset: it must not be assigned
};

}  // namespace cohort::console
