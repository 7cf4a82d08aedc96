#include "console/pages/operate/user_panel.h"

#include <QBoxLayout>

#include "console/pages/common/label.h"
#include "console/pages/operate/touch_widgets.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kMaxRecentUsers = 6;
constexpr int kMaxUserNameLength = 64;
constexpr int kMaxUserPasswordLength = 256;

QVBoxLayout* makePanelLayout(QWidget* panel) {
  auto* const box = new QVBoxLayout(panel);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(kGap);
  return box;
}

void addButtonRow(QVBoxLayout* box, const QList<TouchButton*>& buttons) {
  auto* const row = new QHBoxLayout;
  for (TouchButton* const button : buttons) row->addWidget(button, 1);
  box->addLayout(row);
}

}  // namespace

UserPanel::UserPanel(const QString& account, QWidget* parent)
    : QWidget(parent),
      enteredName_(account),
      notice_(makeTouchLabel(touchFont(18), this)),
      name_(new TouchEdit(tr("User name"), this)),
      password_(new TouchEdit(tr("Password"), this)),
      logOut_(new TouchButton(tr("Log out"), this)),
      confirm_(new TouchButton({}, this, TouchButton::Kind::kPrimary)) {
  name_->setPlaceholderText(tr("Scan your badge, or type your name"));
  name_->setMaxLength(kMaxUserNameLength);
  password_->setPlaceholderText(tr("Password"));
  password_->setMaxLength(kMaxUserPasswordLength);
  password_->setEchoMode(QLineEdit::Password);
  connect(name_, &QLineEdit::returnPressed, this, &UserPanel::takeName);
  connect(password_, &QLineEdit::returnPressed, this, &UserPanel::logIn);
  connect(confirm_, &QPushButton::clicked, this,
          [this] { password_->text().isEmpty() ? takeName() : logIn(); });
  connect(logOut_, &QPushButton::clicked, this, [this] {
    emit logOutWanted();
    emit finished();
  });
  for (int index = 0; index < kMaxRecentUsers; ++index) {
    auto* const button = new TouchButton({}, this);
    button->hide();
    connect(button, &QPushButton::clicked, this, [this, index] {
      name_->setText(recentNames_.value(index));
      takeName();
    });
    recent_.append(button);
  }
  auto* const back = new TouchButton(tr("Back"), this);
  connect(back, &QPushButton::clicked, this, &UserPanel::finished);
  QVBoxLayout* const box = makePanelLayout(this);
  box->addWidget(makeTouchLabel(touchFont(24, true), this, tr("Change user")));
  box->addWidget(notice_);
  addButtonRow(box, recent_);
  box->addWidget(name_);
  box->addWidget(password_);
  addButtonRow(box, {back, logOut_, confirm_});
}

QString UserPanel::user() const {
  return state_->person.hasUsers ? state_->person.user : enteredName_;
}

void UserPanel::begin() {
  for (int index = 0; index < kMaxRecentUsers; ++index) {
    recent_.at(index)->setText(buttonText(recentNames_.value(index)));
    recent_.at(index)->setVisible(index < recentNames_.size());
  }
  isWaiting_ = false;
  notice_->setText(
      state_->person.hasUsers
          ? tr("The lot history records the user of each op.")
          : tr("This plant has no users, so your name is recorded without a password."));
  name_->clear();
  password_->clear();
  name_->setFocus();
}

void UserPanel::remember(const QString& name) {
  if (name.isEmpty()) return;
  recentNames_.removeAll(name);
  recentNames_.prepend(name);
  recentNames_ = recentNames_.mid(0, kMaxRecentUsers);
}

void UserPanel::present(const PlantStatePtr& state) {
  const PlantStatePtr before = std::exchange(state_, state);
  const bool hasUsers = state->person.hasUsers;
  if (isHidden()) remember(state->person.user);
  password_->setVisible(hasUsers);
  logOut_->setVisible(!state->person.user.isEmpty());
  confirm_->setText(hasUsers ? tr("Log in") : tr("Use this name"));
  if (!isWaiting_) return;
  if (state->logInsAnswered != before->logInsAnswered) {
    isWaiting_ = false;
    notice_->setText(tr("Login failed: %1").arg(state->logInFault));
    if (state->logInFault.isEmpty()) emit finished();
  } else if (state->linkChangedMs != before->linkChangedMs) {
    isWaiting_ = false;
    notice_->setText(tr("The connection to the plant was lost. Please try again."));
  }
}

void UserPanel::takeName() {
  const QString name = name_->text().trimmed();
  if (name.isEmpty()) return name_->setFocus();
  if (state_->person.hasUsers) return password_->setFocus();
  enteredName_ = name;
  remember(name);
  emit finished();
}

void UserPanel::logIn() {
  const QString name = name_->text().trimmed();
  const QString password = password_->text();
  if (isWaiting_ || name.isEmpty() || password.isEmpty()) return;
  isWaiting_ = true;
  password_->clear();
  notice_->setText(tr("Logging in…"));
  emit logInWanted(name, password);
}

}  // namespace cohort::console
