#include "console/pages/common/label.h"

#include <QAction>
#include <QFormLayout>
#include <QMessageBox>
#include <QPushButton>
#include <QToolTip>

namespace cohort::console {

Label::Label(const QString& text, QWidget* parent) : QLabel(parent) {
  setText(text);
}

void Label::setText(const QString& text) {
  setTextFormat(Qt::PlainText);
  QLabel::setText(text);
}

void Label::setRichText(const Html& html) {
  setTextFormat(Qt::RichText);
  QLabel::setText(html.markup());
}

void setTip(QWidget* widget, const QString& text) {
  widget->setToolTip(toolTipText(text));
}

void setTip(QAction* action, const QString& text) {
  action->setToolTip(toolTipText(text));
}

void showTip(const QPoint& position, const QString& text, QWidget* widget) {
  QToolTip::showText(position, toolTipText(text), widget);
}

void addFormRow(QFormLayout* form, const QString& label, QWidget* field) {
  auto* const caption = new Label(buttonText(label), field->parentWidget());
  caption->setBuddy(field);
  form->addRow(caption, field);
}

void showMessage(QWidget* window, const QString& title, const QString& text, const QString& note,
                 bool isWarning) {
  auto* const box = new QMessageBox(isWarning ? QMessageBox::Warning : QMessageBox::Information,
                                    title, {}, QMessageBox::Close, window);
  box->setTextFormat(Qt::PlainText);
  box->setText(text);
  box->setInformativeText(note);
  // In some versions of Qt, the informative text ignores the format of the box.
  for (QLabel* const label : box->findChildren<QLabel*>()) label->setTextFormat(Qt::PlainText);
  box->setAttribute(Qt::WA_DeleteOnClose);
  box->open();
}

QWidget* showQuestion(QWidget* window, const QString& title, const QString& text,
                      const QString& answer, std::function<void()> action) {
  auto* const box = new QMessageBox(QMessageBox::NoIcon, title, {}, QMessageBox::Cancel, window);
  box->setTextFormat(Qt::PlainText);
  box->setText(text);
  box->setAttribute(Qt::WA_DeleteOnClose);
  QObject::connect(box->addButton(answer, QMessageBox::AcceptRole), &QPushButton::clicked, window,
                   std::move(action), Qt::QueuedConnection);
  box->open();
  return box;
}

QString buttonText(QString text) {
  return text.replace(QLatin1Char('&'), QStringLiteral("&&"));
}

}  // namespace cohort::console
