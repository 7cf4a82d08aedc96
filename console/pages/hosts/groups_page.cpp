#include "console/pages/hosts/groups_page.h"

#include <QPushButton>
#include <QSplitter>
#include <QTabWidget>
#include <QVBoxLayout>
#include <algorithm>

#include "console/models/groups/group_rows.h"
#include "console/models/groups/service_matrix.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/detail_pane.h"
#include "console/pages/common/label.h"
#include "console/pages/common/narrow_columns.h"
#include "console/pages/hosts/lane_view.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kMembersAtOnce = 8;
constexpr int kGroupsAtOnce = 14;
constexpr int kGroupsShare = 3;
constexpr int kGroupShare = 2;

bool memberAt(const PlantState& state, const QString& group, int site) {
  const CellMark mark = memberMark(state, group, site);
  return mark == CellMark::kMember || mark == CellMark::kOldest || mark == CellMark::kDraining;
}

}  // namespace

GroupsPage::GroupsPage(QWidget* parent)
    : Page(tr("Groups"), true, parent),
      groups_(groupColumns()),
      running_(runningColumns()),
      members_(memberColumns()),
      views_(viewColumns()),
      requests_(requestColumns()),
      commands_(commandColumns()) {
  auto* splitter = new QSplitter(Qt::Horizontal, this);
  splitter->setChildrenCollapsible(false);
  splitter->setHandleWidth(kGap);
  splitter->addWidget(makeList());
  splitter->addWidget(makeDetail());
  splitter->setStretchFactor(0, kGroupsShare);
  splitter->setStretchFactor(1, kGroupShare);
  splitter->setSizes({1'000 * kGroupsShare, 1'000 * kGroupShare});
  content()->addWidget(splitter, 1);
}

QWidget* GroupsPage::makeList() {
  auto* list = new QWidget(this);
  auto* box = new QVBoxLayout(list);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(kGap / 2);
  groupTable_ = new DataTable(&groups_, tr("Groups"), list);
  groupTable_->setSelectionMode(QAbstractItemView::SingleSelection);
  groupTable_->setEmptyText(tr("No groups yet. They appear as soon as the host reports them."));
  groupTable_->setVisibleRows(kGroupsAtOnce);
  groupTable_->setMinimumHeight(5 * kRowHeight);
  setFilteredTable(groupTable_);
  connect(groupTable_, &DataTable::currentIdChanged, this, [this] {
    refreshDetail();
    lanes_->setView(0);
  });
  box->addWidget(groupTable_, 2);
  auto* running = new DataTable(&running_, tr("Jobs of all groups"), list);
  running->setEmptyText(tr("No jobs or transfers are running."));
  box->addWidget(makeHeading(running->accessibleName()));
  box->addWidget(running, 1);
  return list;
}

void GroupsPage::resizeEvent(QResizeEvent* event) {
  Page::resizeEvent(event);
  // The tab Views has each change too.
  hideIfNarrow(*groupTable_, {QStringLiteral("changed"), QStringLiteral("change")});
  hideIfNarrow(*memberTable_, {QStringLiteral("since")});
}

DetailPane* GroupsPage::makeDetail() {
  detail_ = new DetailPane(this);
  detail_->setEmptyText(tr("Select a group to see its members."));
  makeCommands();
  facts_ = new Label(detail_);
  facts_->setWordWrap(true);
  detail_->content()->addWidget(facts_);
  memberTable_ = new DataTable(&members_, tr("Members by rank"), detail_);
  memberTable_->setSelectionMode(QAbstractItemView::SingleSelection);
  memberTable_->setEmptyText(tr("This group has no members and is not in the plant file."));
  connect(memberTable_, &DataTable::currentIdChanged, this, &GroupsPage::refreshCommands);
  detail_->content()->addWidget(memberTable_);
  detail_->content()->addWidget(makeHeading(tr("Membership history")));
  lanes_ = new LaneView(detail_);
  connect(lanes_, &LaneView::viewPicked, this, [this](quint64 number) {
    tabs_->setCurrentWidget(viewTable_);
    viewTable_->selectId(QString::number(number));
  });
  detail_->content()->addWidget(lanes_);
  detail_->content()->addWidget(makeTabs(), 1);
  return detail_;
}

QWidget* GroupsPage::makeTabs() {
  tabs_ = new QTabWidget(this);
  tabs_->setDocumentMode(true);
  tabs_->setAccessibleName(tr("Group details"));
  viewTable_ = new DataTable(&views_, tr("Views, newest first"), tabs_);
  viewTable_->setEmptyText(tr("No views received for this group yet."));
  connect(viewTable_, &DataTable::currentIdChanged, this,
          [this](const QString& id) { lanes_->setView(id.toULongLong()); });
  auto* requests = new DataTable(&requests_, tr("Running jobs"), tabs_);
  requests->setEmptyText(tr("No jobs are running."));
  auto* commands = new DataTable(&commands_, tr("Commands to members"), tabs_);
  commands->setEmptyText(tr("No commands sent to this group from this console."));
  tabs_->addTab(viewTable_, tr("Views"));
  tabs_->addTab(requests, tr("Jobs"));
  tabs_->addTab(commands, tr("Commands"));
  return tabs_;
}

void GroupsPage::makeCommands() {
  const QList<std::pair<CommandAction, QString>> acts = {{CommandAction::kStart, tr("Start…")},
                                                         {CommandAction::kStop, tr("Stop…")},
                                                         {CommandAction::kKill, tr("Kill…")}};
  for (const auto& [action, text] : acts) {
    QPushButton* button = addCommandButton(detail_->acts(), text, action);
    connect(button, &QPushButton::clicked, this, [this, act = action] { ask(act); });
    buttons_.append(button);
  }
}

QString GroupsPage::group() const {
  return groupTable_->currentId();
}

int GroupsPage::selectedSite() const {
  return siteOfMember(state(), group(), memberTable_->currentId());
}

void GroupsPage::ask(CommandAction action) {
  CommandDraft draft;
  draft.action = action;
  draft.target = group();
  draft.site = selectedSite();
  draft.viewSeen = viewOf(state(), draft.target);
  if (draft.site != 0) emit commandWanted(draft);
}

void GroupsPage::open(const QString& id) {
  groupTable_->selectId(id);
  focusMain();
}

void GroupsPage::focusMain() {
  groupTable_->setFocus();
}

void GroupsPage::refresh() {
  groups_.assign(groupRows(state(), snapshot().zone));
  groupTable_->selectFirstOnce();
  setCount(groups_.rowCount(), groups_.totalCount());
  running_.assign(runningRows(state()));
  running_.resort();
  refreshDetail();
}

void GroupsPage::refreshDetail() {
  const GroupState* seen = findGroup(state(), group());
  const ServiceInfo* service = findService(state(), group());
  detail_->showEmpty(group().isEmpty());
  detail_->setTitle(group().isEmpty() ? tr("No group selected") : group());
  const int members = seen != nullptr ? int(seen->members.size()) : 0;
  QString text = tr("Members: %1").arg(members);
  if (service != nullptr) {
    text += tr(" of %1 (minimum %2)").arg(service->sites.size()).arg(service->minimum);
  }
  facts_->setText(text);
  setTip(facts_, seen != nullptr ? tr("%1, view %2").arg(seen->id).arg(seen->view) : QString());
  members_.assign(memberRows(state(), group(), snapshot().zone, snapshot().nowMs));
  members_.resort();
  memberTable_->setVisibleRows(std::clamp(members_.rowCount(), 3, kMembersAtOnce));
  views_.assign(viewRows(state(), group(), snapshot().zone));
  views_.resort();
  requests_.assign(requestRows(state(), group()));
  requests_.resort();
  commands_.assign(commandRows(state(), group(), snapshot().zone, snapshot().nowMs));
  commands_.resort();
  lanes_->setGroup(snapshot().state, group(), stale());
  refreshCommands();
}

void GroupsPage::refreshCommands() {
  const int site = selectedSite();
  const bool present = memberAt(state(), group(), site);
  const ServiceInfo* service = findService(state(), group());
  const bool deployed = service != nullptr && service->sites.contains(site);
  QString noStart;
  QString noStop;
  if (memberTable_->currentId().isEmpty()) {
    noStart = noStop = tr("Select a member first.");
  } else if (!deployed) {
    noStart = noStop = tr("Only services listed in the plant file can be started or stopped.");
  } else if (present) {
    noStart = tr("The member is already running.");
  } else {
    noStart = startRefused(state(), group(), site);
    noStop = tr("The member is not running.");
  }
  buttons_.at(0)->setProperty("refused", noStart);
  buttons_.at(1)->setProperty("refused", noStop);
  buttons_.at(2)->setProperty("refused", noStop);
  for (QPushButton* button : std::as_const(buttons_)) {
    const bool isStart = button == buttons_.first();
    keepSpaceWhenHidden(button, true);
    // While offline, the member's state is unknown, and the disabled buttons say why.
    setApplicable(button, !state().linked || (deployed && isStart != present));
  }
  updateCommandButtons();
}

}  // namespace cohort::console
