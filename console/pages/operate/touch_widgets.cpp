#include "console/pages/operate/touch_widgets.h"

#include <QKeyEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QScrollArea>
#include <QScrollBar>
#include <QScroller>
#include <utility>

#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kTouchScrollBarWidth = 32;
constexpr int kMaxTouchInputLength = 200;
constexpr int kMinFittedPixels = 12;
/// Longer than a scanner takes for a key, and shorter than a person takes to pick up the scanner.
constexpr quint64 kBurstPauseMs = 500;

class TouchScrollBar : public QScrollBar {
 public:
  QSize sizeHint() const override {
    return {kTouchScrollBarWidth, QScrollBar::sizeHint().height()};
  }
};

/// Draws wrapped text in the largest size, up to that of `font`, at which it fits.
void drawFittedText(QPainter& painter, const QRect& place, Qt::Alignment alignment, QFont font,
                    const QString& text) {
  const int flags = int(alignment.toInt()) | Qt::TextWordWrap;
  while (font.pixelSize() > kMinFittedPixels) {
    const QRect needed = QFontMetrics(font).boundingRect(place, flags, text);
    if (needed.width() <= place.width() && needed.height() <= place.height()) break;
    font.setPixelSize(font.pixelSize() - 1);
  }
  painter.setFont(font);
  painter.drawText(place, flags, text);
}

void drawTouchPanel(QPainter& painter, const QRect& place, const QColor& fill, const QColor& border,
                    int borderWidth = 1) {
  constexpr double kRadius = 4;
  const double inset = borderWidth / 2.0;
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(QPen(border, borderWidth));
  painter.setBrush(fill);
  painter.drawRoundedRect(QRectF(place).adjusted(inset, inset, -inset, -inset), kRadius, kRadius);
}

}  // namespace

QString withUnbrokenNames(const std::string& text) {
  static const QRegularExpression kInnerDash(QStringLiteral("(?<=\\S)([-–])(?=\\S)"));
  constexpr QChar kWordJoiner(0x2060);
  return toQString(text).replace(kInnerDash, QStringLiteral("\\1") + kWordJoiner);
}

QFont touchFont(int pixels, bool isBold) {
  QFont font = isBold ? strongFont() : textFont();
  font.setPixelSize(pixels);
  return font;
}

Label* makeTouchLabel(const QFont& font, QWidget* parent, const QString& text) {
  auto* const label = new Label(text, parent);
  label->setFont(font);
  label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  label->setWordWrap(true);
  return label;
}

QScrollArea* makeTouchScrollArea(QWidget* content, QWidget* parent) {
  auto* const area = new QScrollArea(parent);
  area->setFrameShape(QFrame::NoFrame);
  area->setFocusPolicy(Qt::NoFocus);
  area->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
  area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  area->setVerticalScrollBar(new TouchScrollBar);
  area->setWidgetResizable(true);
  area->setWidget(content);
  QScroller::grabGesture(area->viewport(), QScroller::TouchGesture);
  return area;
}

TouchButton::TouchButton(const QString& text, QWidget* parent, Kind kind)
    : QPushButton(text, parent), kind_(kind) {
  setFocusPolicy(Qt::NoFocus);
  setAutoDefault(false);
  setFont(touchFont(kind == Kind::kPrimary ? 22 : 18, kind == Kind::kPrimary));
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  setFixedHeight(kTouchHeight);
}

void TouchButton::paintEvent(QPaintEvent*) {
  const Theme& t = theme();
  QColor fill = palette().color(QPalette::Button);
  QColor ink = t.text;
  if (!isEnabled()) {
    fill = t.background;
    ink = t.border;
  } else if (isDown()) {
    fill = t.selection;
  } else if (isChecked() || kind_ == Kind::kPrimary) {
    fill = kind_ == Kind::kFailure ? t.high.fill : t.focus;
    ink = kind_ == Kind::kFailure ? t.high.ink : t.surface;
  }
  QPainter painter(this);
  drawTouchPanel(painter, rect(), fill, isEnabled() ? t.border : t.grid);
  painter.setPen(ink);
  drawFittedText(painter, rect().adjusted(4, 2, -4, -2), Qt::AlignCenter, font(),
                 text().replace(QStringLiteral("&&"), QStringLiteral("&")));
}

RowButton::RowButton(QWidget* parent) : TouchButton({}, parent) {
  setCheckable(true);
}

void RowButton::setRow(const operate::Row& row, bool isStale) {
  constexpr int kNoteHeight = 16;
  setChecked(row.is_selected);
  if (row == row_ && isStale == isStale_) return;
  row_ = row;
  isStale_ = isStale;
  setText(buttonText(toQString(row.name)));
  setAccessibleDescription(toQString(row.status + '\n' + row.detail + '\n' + row.note).trimmed());
  setTip(this, toQString(row.note));
  setFixedHeight(kTouchHeight + 4 + (row.note.empty() ? 0 : kNoteHeight));
  update();
}

void RowButton::paintEvent(QPaintEvent*) {
  const Theme& t = theme();
  QColor fill = row_.is_blocked ? t.background : t.surface;
  if (isChecked() || isDown()) fill = t.selection;
  if (isStale_) fill = t.staleFill;
  QPainter painter(this);
  drawTouchPanel(painter, rect(), fill, isChecked() ? t.focus : t.border, isChecked() ? 3 : 1);
  const QColor ink = isStale_ ? t.muted : t.text;
  const auto draw = [&](const QRect& line, const std::string& text, const QFont& font) {
    painter.setFont(font);
    painter.drawText(
        line, Qt::AlignVCenter,
        painter.fontMetrics().elidedText(toQString(text), Qt::ElideRight, line.width()));
  };
  constexpr int kInset = 12;
  QRect line(kInset, 4, width() - 2 * kInset, 26);
  const QFont nameFont = touchFont(20, true);
  const QFont sideFont = touchFont(15, row_.is_urgent);
  painter.setPen(ink);
  draw(line, row_.name, nameFont);
  const int nameEnd =
      kInset + QFontMetrics(nameFont).horizontalAdvance(toQString(row_.name)) + kGap;
  const int statusStart =
      line.right() - QFontMetrics(sideFont).horizontalAdvance(toQString(row_.status)) - 1;
  draw(QRect(QPoint(std::max(nameEnd, statusStart), line.top()), line.bottomRight()), row_.status,
       sideFont);
  draw(QRect(line.left(), 30, line.width(), 20), row_.detail, touchFont(16));
  draw(QRect(line.left(), 49, line.width(), 19), row_.note, sideFont);
}

TouchEdit::TouchEdit(const QString& accessibleName, QWidget* parent) : QLineEdit(parent) {
  setAccessibleName(accessibleName);
  setFont(touchFont(20));
  setMaxLength(kMaxTouchInputLength);
  setTextMargins(kGap, 0, kGap, 0);
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  setFixedHeight(kTouchHeight);
}

void TouchEdit::setStatus(operate::ValueStatus status) {
  if (std::exchange(status_, status) != status) update();
}

void TouchEdit::keyPressEvent(QKeyEvent* event) {
  const QString key = event->text();
  const bool isPrintable = !key.isEmpty() && key.at(0).isPrint();
  if (isPrintable) {
    if (event->timestamp() - std::exchange(lastKeyMs_, event->timestamp()) > kBurstPauseMs)
      burst_.clear();
    if (burst_.isEmpty()) textBeforeBurst_ = text();
    if (burst_.size() < kMaxTouchInputLength) burst_ += key;
  }
  QLineEdit::keyPressEvent(event);
  if (!isPrintable && !key.isEmpty()) burst_.clear();  // Enter or Backspace, but not Shift.
}

void TouchEdit::focusInEvent(QFocusEvent* event) {
  burst_.clear();
  QLineEdit::focusInEvent(event);
}

void TouchEdit::mouseReleaseEvent(QMouseEvent* event) {
  QLineEdit::mouseReleaseEvent(event);
  if (selectsOnTap_) selectAll();
}

void TouchEdit::paintEvent(QPaintEvent* event) {
  using operate::ValueStatus;
  QLineEdit::paintEvent(event);
  if (status_ == ValueStatus::kEmpty || status_ == ValueStatus::kWithinLimits) return;
  const AlarmColours& colours = status_ == ValueStatus::kInvalid ? theme().medium : theme().high;
  constexpr int kMarkWidth = 28;
  const QRect mark(width() - kMarkWidth, 0, kMarkWidth, height());
  QPainter painter(this);
  drawTouchPanel(painter, rect(), Qt::transparent, colours.border, 3);
  drawTouchPanel(painter, mark, colours.fill, colours.border);
  painter.setPen(colours.ink);
  painter.setFont(touchFont(18, true));
  painter.drawText(mark, Qt::AlignCenter,
                   status_ == ValueStatus::kInvalid  ? QStringLiteral("?")
                   : status_ == ValueStatus::kTooLow ? QStringLiteral("▼")
                                                     : QStringLiteral("▲"));
}

MessageBanner::MessageBanner(QWidget* parent) : QWidget(parent) {
  setObjectName("message");
  setAccessibleName(tr("Message"));
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  setFixedHeight(kTouchRowHeight);
}

void MessageBanner::setMessage(const operate::Message& message) {
  if (message == message_) return;
  message_ = message;
  setAccessibleDescription(toQString(message.text));
  setTip(this, toQString(message.text));
  update();
}

void MessageBanner::paintEvent(QPaintEvent*) {
  using operate::Tone;
  const Theme& t = theme();
  AlarmColours colours{t.surface, t.text, t.grid, t.text};
  if (message_.tone == Tone::kDone) colours = {t.focus, t.surface, t.focus, t.focus};
  if (message_.tone == Tone::kWarning) colours = t.medium;
  if (message_.tone == Tone::kError) colours = t.high;
  QPainter painter(this);
  drawTouchPanel(painter, rect(), colours.fill, colours.border);
  painter.setPen(colours.ink);
  drawFittedText(painter, rect().adjusted(12, 4, -12, -4), Qt::AlignVCenter,
                 touchFont(22, message_.tone != Tone::kPrompt), withUnbrokenNames(message_.text));
}

}  // namespace cohort::console
