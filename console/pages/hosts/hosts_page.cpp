#include "console/pages/hosts/hosts_page.h"

#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

#include "console/models/operations/host_rows.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/detail_pane.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kDefaultMaintenanceMinutes = 120;
constexpr int kVisibleServiceRows = 13;

Html factsTable(const QList<std::pair<QString, QString>>& facts) {
  Html table("<table cellpadding='2'>");
  for (const auto& [label, value] : facts) {
    table += Html("<tr><td>{}&nbsp;&nbsp;</td><td>{}</td></tr>", {label, value});
  }
  return table += Html("</table>");
}

}  // namespace

HostsPage::HostsPage(QWidget* parent)
    : Page(tr("Hosts"), true, parent), hosts_(hostColumns()), services_(hostServiceColumns()) {
  table_ = new DataTable(&hosts_, tr("Hosts"), this);
  table_->setSelectionMode(QAbstractItemView::SingleSelection);
  table_->setEmptyText(tr("The plant file has not been read yet."));
  setFilteredTable(table_);
  detail_ = new DetailPane(this);
  makeActions(detail_);
  makeDetail(detail_);
  addListWithDetail(table_, detail_);
  connect(table_, &DataTable::currentIdChanged, this, &HostsPage::refreshDetail);
}

void HostsPage::makeActions(DetailPane* detail) {
  const QList<std::pair<CommandAction, QString>> acts = {
      {CommandAction::kTakeHostOut, tr("Take out for maintenance…")},
      {CommandAction::kBringHostBack, tr("Return to service…")},
      {CommandAction::kMoveService, tr("Move to…")},
      {CommandAction::kSpreadService, tr("Add member…")}};
  for (const auto& [action, text] : acts) {
    QPushButton* button = addCommandButton(detail->acts(), text, action);
    acts_.append({action, button});
    connect(button, &QPushButton::clicked, this, [this, act = action] {
      if (act == CommandAction::kMoveService) return showMoveMenu();
      ask(act);
    });
  }
}

void HostsPage::makeDetail(DetailPane* detail) {
  detail->setEmptyText(tr("Select a host to see its details and services."));
  facts_ = new Label(detail);
  facts_->setWordWrap(true);
  facts_->setTextInteractionFlags(Qt::TextSelectableByMouse);
  detail->content()->addWidget(facts_);
  detail->content()->addWidget(makeHeading(tr("Services")));
  serviceTable_ = new DataTable(&services_, tr("Services on the host"), detail);
  serviceTable_->setSelectionMode(QAbstractItemView::SingleSelection);
  serviceTable_->setEmptyText(tr("No services are configured for this host."));
  serviceTable_->setVisibleRows(kVisibleServiceRows);
  detail->content()->addWidget(serviceTable_);
  detail->content()->addStretch(1);
  connect(serviceTable_, &DataTable::currentIdChanged, this, &HostsPage::refreshActionButtons);
}

int HostsPage::site() const {
  return table_->currentId().toInt();
}

void HostsPage::open(const QString& id) {
  if (!table_->selectId(id)) {
    for (const SiteInfo& one : state().plant.sites) {
      if (one.name == id) table_->selectId(QString::number(one.number));
    }
  }
  showDetail();
  focusMain();
}

bool HostsPage::shows(const QString& id) const {
  return Page::shows(id) || (site() != 0 && siteName(state(), site()) == id);
}

void HostsPage::focusMain() {
  table_->setFocus();
}

void HostsPage::ask(CommandAction action) {
  const bool whole =
      action == CommandAction::kTakeHostOut || action == CommandAction::kBringHostBack;
  const QString service = whole ? QString() : serviceTable_->currentId();
  emit commandWanted(hostDraft(state(), action, site(), service, kDefaultMaintenanceMinutes));
}

void HostsPage::showMoveMenu() {
  const QString service = serviceTable_->currentId();
  auto* menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  for (const int place : availableHosts(state(), service)) {
    const CommandDraft draft =
        hostDraft(state(), CommandAction::kMoveService, site(), service, place);
    connect(menu->addAction(siteName(state(), place)), &QAction::triggered, this,
            [this, draft] { emit commandWanted(draft); });
  }
  for (const auto& [action, button] : std::as_const(acts_)) {
    if (action == CommandAction::kMoveService) {
      menu->popup(button->mapToGlobal(QPoint(0, button->height())));
    }
  }
}

void HostsPage::refresh() {
  hosts_.assign(hostRows(state(), snapshot().zone, snapshot().nowMs));
  setCount(hosts_.rowCount(), hosts_.totalCount());
  refreshDetail();
}

void HostsPage::refreshDetail() {
  const int host = site();
  const Zone zone = snapshot().zone;
  detail_->showEmpty(host == 0);
  detail_->setTitle(host == 0 ? QString() : siteName(state(), host));
  if (host != 0) {
    facts_->setRichText(factsTable(hostFacts(state(), host, zone, snapshot().nowMs)));
  }
  services_.assign(host == 0 ? QList<TableRow>() : hostServiceRows(state(), host, zone));
  refreshActionButtons();
}

void HostsPage::refreshActionButtons() {
  const int host = site();
  const bool isInService = hostCondition(state(), host) == HostCondition::kInService;
  for (const auto& [action, button] : std::as_const(acts_)) {
    bool isApplicable = !serviceTable_->currentId().isEmpty();
    if (action == CommandAction::kTakeHostOut) isApplicable = isInService;
    if (action == CommandAction::kBringHostBack) isApplicable = !isInService;
    keepSpaceWhenHidden(button, true);
    setApplicable(button, host != 0 && isApplicable);
    button->setProperty("refused", hostActionRefusal(state(), action, host,
                                                     serviceTable_->currentId(), snapshot().zone));
  }
  updateCommandButtons();
}

}  // namespace cohort::console
