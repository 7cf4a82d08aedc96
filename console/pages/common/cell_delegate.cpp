#include "console/pages/common/cell_delegate.h"

#include <QHeaderView>
#include <QPainter>
#include <QTableView>

#include "console/models/common/cell.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kPadding = 6;
/// Of a text: a longer one is cut in any table.
constexpr int kCharactersAtMost = 300;

QString singleLineText(const QModelIndex& index) {
  return index.data(Qt::DisplayRole).toString().left(kCharactersAtMost).replace(u'\n', u' ');
}

/// Beside a priority's glyph its digit would be said twice.
bool saysOnlyItsMark(CellMark mark, const QString& text) {
  return mark >= CellMark::kPriority1 && mark <= CellMark::kPriority4 && text.size() == 1;
}

QColor backgroundFor(const QStyleOptionViewItem& option, CellMark mark, bool marksOnly,
                     bool stale) {
  if (option.state.testFlag(QStyle::State_Selected)) return theme().selection;
  if (stale) return theme().staleFill;
  const bool deployed = marksOnly && mark != CellMark::kNotDeployed;
  return deployed ? theme().normalFill : theme().surface;
}

/// The cell that is seen next to the left (-1) or to the right (1); invalid if there is none.
QModelIndex besideOf(const QTableView& table, const QModelIndex& index, int side) {
  const QHeaderView& header = *table.horizontalHeader();
  for (int at = header.visualIndex(index.column()) + side; at >= 0 && at < header.count();
       at += side) {
    const int column = header.logicalIndex(at);
    if (!header.isSectionHidden(column)) return index.siblingAtColumn(column);
  }
  return {};
}

bool isEmptyCell(const QModelIndex& index) {
  return index.isValid() && CellMark(index.data(kMarkRole).toInt()) == CellMark::kNone &&
         index.data().toString().isEmpty();
}

/// A text goes on in an empty cell to its right, so both cells paint it, each its own part. Returns
/// the cell whose content is seen in this one, and all of its room.
std::pair<QModelIndex, QRect> contentAt(const QStyleOptionViewItem& option,
                                        const QModelIndex& index) {
  const auto* const table = qobject_cast<const QTableView*>(option.widget);
  if (table == nullptr) return {index, option.rect};
  const QModelIndex left = isEmptyCell(index) ? besideOf(*table, index, -1) : index;
  const QModelIndex right = CellDelegate::overflowOf(*table, left);
  if (!right.isValid()) return {index, option.rect};
  return {left, table->visualRect(left).united(table->visualRect(right))};
}

}  // namespace

QSize CellDelegate::sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const {
  return QSize(widthOf(index), kRowHeight);
}

int CellDelegate::widthOf(const QModelIndex& index) const {
  const auto mark = CellMark(index.data(kMarkRole).toInt());
  const QString text = singleLineText(index);
  QFont font = index.data(kNumericRole).toBool() ? numberFont() : textFont();
  font.setItalic(index.data(kPendingRole).toBool());
  int width = 2 * kPadding + 2;
  if (mark != CellMark::kNone) width += kMarkSize + 4 + kPadding;
  if (!saysOnlyItsMark(mark, text)) width += QFontMetrics(font).horizontalAdvance(text);
  return width;
}

QModelIndex CellDelegate::overflowOf(const QTableView& table, const QModelIndex& index) {
  if (!index.isValid() || index.data(kNumericRole).toBool()) return {};
  const QModelIndex right = besideOf(table, index, 1);
  return isEmptyCell(right) ? right : QModelIndex();
}

void CellDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                         const QModelIndex& index) const {
  const auto mark = CellMark(index.data(kMarkRole).toInt());
  const auto frame = CellFrame(index.data(kFrameRole).toInt());
  painter->save();
  QRect fill = option.rect;
  if (marksOnly_) {
    painter->fillRect(fill, theme().surface);
    fill.adjust(2, 2, -2, -2);
  }
  painter->fillRect(fill, backgroundFor(option, mark, marksOnly_, stale_));
  if (stale_) paintHatch(*painter, fill);
  if (marksOnly_) {
    paintMark(*painter, option.rect, mark, frame, stale_);
  } else {
    const auto [content, room] = contentAt(option, index);
    QRect area = room.adjusted(kPadding, 0, -kPadding, 0);
    if (CellMark(content.data(kMarkRole).toInt()) != CellMark::kNone) {
      const QRect place(area.left(), area.top(), kMarkSize + 4, area.height());
      if (content == index) paintMark(*painter, place, mark, frame, stale_);
      area.setLeft(place.right() + kPadding);
    }
    if (room != option.rect) painter->setClipRect(option.rect, Qt::IntersectClip);
    paintText(*painter, option, content, area);
  }
  if (option.state.testFlag(QStyle::State_HasFocus)) {
    painter->setPen(QPen(theme().focus, 2));
    painter->setBrush(Qt::NoBrush);
    painter->drawRect(option.rect.adjusted(1, 1, -1, -1));
  }
  painter->restore();
}

void CellDelegate::paintText(QPainter& painter, const QStyleOptionViewItem& option,
                             const QModelIndex& index, QRect area) const {
  const QString text = singleLineText(index);
  if (saysOnlyItsMark(CellMark(index.data(kMarkRole).toInt()), text)) return;
  const bool numeric = index.data(kNumericRole).toBool();
  QFont font = numeric ? numberFont() : textFont();
  font.setItalic(index.data(kPendingRole).toBool());
  painter.setFont(font);
  const bool selected = option.state.testFlag(QStyle::State_Selected);
  painter.setPen(stale_ ? theme().staleInk : selected ? theme().selectionText : theme().text);
  const QFontMetrics metrics(font);
  // A number that has gained a digit uses the padding until its column is widened.
  if (numeric) area.setLeft(area.left() - kPadding);
  const Qt::Alignment alignment = numeric ? Qt::AlignRight : Qt::AlignLeft;
  painter.drawText(area, int(alignment | Qt::AlignVCenter),
                   metrics.elidedText(text, Qt::ElideRight, area.width()));
}

}  // namespace cohort::console
