#include "console/pages/commands/log_in_dialog.h"

#include <QFormLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include "console/models/shell/person_text.h"
#include "console/pages/common/label.h"
#include "console/pages/common/page.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kLogInWidth = 420;
constexpr int kNameLength = 64;
constexpr int kPasswordLength = 256;

}  // namespace

LogInDialog::LogInDialog(const PlantStatePtr& state, QWidget* parent)
    : ActionDialog(parent),
      state_(state),
      answered_(state->logInsAnswered),
      heading_(new Label(this)),
      notice_(new Label(this)),
      user_(new QLineEdit(this)),
      password_(new QLineEdit(this)),
      logIn_(new QPushButton(tr("Log in"), this)),
      logOut_(new QPushButton(tr("Log out"), this)) {
  setWindowTitle(tr("User"));
  setMinimumWidth(kLogInWidth);
  auto* box = new QVBoxLayout(this);
  box->setContentsMargins(2 * kGap, 2 * kGap, 2 * kGap, 2 * kGap);
  box->setSpacing(kGap);
  heading_->setWordWrap(true);
  notice_->setWordWrap(true);
  notice_->setFont(strongFont());
  box->addWidget(heading_);
  auto* form = new QFormLayout;
  form->setSpacing(kGap);
  user_->setMaxLength(kNameLength);
  password_->setMaxLength(kPasswordLength);
  password_->setEchoMode(QLineEdit::Password);
  addFormRow(form, tr("User"), user_);
  addFormRow(form, tr("Password"), password_);
  addField(user_);
  addField(password_);
  box->addWidget(notice_);
  box->addStretch(1);
  box->addLayout(form);
  auto* row = new QHBoxLayout;
  row->setSpacing(kGap);
  auto* cancel = new QPushButton(tr("Cancel"), this);
  row->addWidget(logOut_);
  row->addStretch(1);
  row->addWidget(logIn_);
  row->addWidget(cancel);
  box->addLayout(row);
  for (QPushButton* button : {logOut_, logIn_, cancel}) button->setAutoDefault(false);
  fixWidth(logIn_, {tr("Log in"), tr("Logging in…")});
  setConfirmButton(logIn_);
  connect(user_, &QLineEdit::textChanged, this, &LogInDialog::refresh);
  connect(password_, &QLineEdit::textChanged, this, &LogInDialog::refresh);
  connect(logIn_, &QPushButton::clicked, this, &LogInDialog::send);
  connect(logOut_, &QPushButton::clicked, this, [this] {
    waiting_ = true;
    linkMs_ = state_->linkChangedMs;
    refresh();
    emit logOutWanted();
  });
  connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
  refresh();
  focusFirstField();
}

void LogInDialog::fieldsDone() {
  if (logIn_->isEnabled()) logIn_->click();
}

void LogInDialog::send() {
  const QString password = password_->text();
  waiting_ = true;
  linkMs_ = state_->linkChangedMs;
  notice_->clear();
  password_->clear();
  emit logInWanted(user_->text().trimmed(), password);
}

void LogInDialog::setState(const PlantStatePtr& state) {
  state_ = state;
  if (std::exchange(answered_, state->logInsAnswered) != state->logInsAnswered) {
    waiting_ = false;
    if (state->logInFault.isEmpty()) return accept();
    notice_->setText(state->logInFault);
    password_->setFocus();
  } else if (waiting_ && state->linkChangedMs != linkMs_) {  // the answer went with the session
    waiting_ = false;
    notice_->setText(tr("The connection to the plant was lost. Please try again."));
  }
  refresh();
}

void LogInDialog::refresh() {
  heading_->setText(personSentence(*state_));
  notice_->setVisible(!notice_->text().isEmpty());
  const bool named = !user_->text().trimmed().isEmpty() && !password_->text().isEmpty();
  logIn_->setEnabled(named && !waiting_);
  logIn_->setText(waiting_ ? tr("Logging in…") : tr("Log in"));
  logOut_->setEnabled(!waiting_ && !state_->person.user.isEmpty());
  fitText();
}

}  // namespace cohort::console
