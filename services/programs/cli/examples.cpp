#include "services/programs/cli/examples.h"

namespace cohort::cli {
namespace {

constexpr std::size_t kMaxExamples = 6;

/// One example per line. Every command needs one; put the most common ones first.
constexpr std::string_view kExamples = R"(
cohort lots
cohort lots start Diode --wafers 4
cohort stations queue WET-1
cohort lots track-in D-101 --station WET-1 --op 1010
cohort lots track-out D-101 --op 1010
cohort help lots track-out
cohort lots hold D-101 --reason 'particles on wafer 3'
cohort lots release-hold D-101 --reason 'inspected, no defects'
cohort lots list --state held
cohort lots list --product Diode --limit 20
cohort lots show D-101
cohort lots why D-101
cohort lots start Diode --lot D-102 --priority hot --due 2027-01-15
cohort lots track-in D-101 D-102 --station FURNACE-1 --op 1020
cohort lots track-in D-101 --station COAT-1 --op 1040 --material HPR504=B-1207
cohort lots track-out D-101 --op 1050 --value film@4=99.8,100.3
cohort lots track-out D-101 --op 1050 --values results.csv
cohort lots hold D-101 --op 1050 --reason 'measure all wafers'
cohort lots comment D-101 'wafer 2 has an edge chip'
cohort lots ship D-101 --recipient Acme --reference PO-4711
cohort lots abort D-101 --op 1010 --not-started --reason 'wrong box'
cohort lots undo-track-out D-101 --op 1010 --reason 'scanned the wrong lot'
cohort lots resolve D-101 --done --reason 'checked the log of the tool'
cohort lots resolve D-101 --area Litho --reason 'found on the shelf'
cohort lots rework D-101 --op 1040 --reason 'resist too thin'
cohort lots scrap D-101 --slots 3,7 --reason broken
cohort lots scrap D-101 --reason contaminated --dry-run
cohort lots cancel D-101 --reason 'order withdrawn'
cohort lots skip-step D-101 --op 1050 --reason 'gauge is down'
cohort lots waive-check D-101 --reason 'measured by hand'
cohort lots split D-101 --slots 1,2 --child D-101A --reason experiment
cohort lots merge D-101A --into D-101 --reason 'experiment finished'
cohort lots edit-route D-101A replace --op 1020 --recipe oxide-thick --reason test
cohort lots compare D-101 --op 1020
cohort lots compare D-101 --slots 1-2 --slots 3-4
cohort lots dedicate D-101 --op 1040 --station COAT-1 --reason overlay
cohort lots change-route D-101 --op 1040 --reason 'new flow' --dry-run
cohort lots update-routes --reason 'new flow'
cohort lots eta
cohort lots eta D-101
cohort lots expedite D-101 --priority hot --due-in 2d
cohort lots start-week --count 12
cohort lots dispatch-rule critical-ratio
cohort lots traveler D-101 --html traveler.html
cohort lots label D-101 --box BOX-7 --wafer-id 1=W4711
cohort lots set-attributes D-101 --attribute customer=Acme
cohort lots correct D-101 --op 1050 --value film@4=99.8,101.3 --reason typo
cohort lots certificate D-101 --html certificate.html
cohort lots trace --material B-1207
cohort lots trace --station WET-1 --from 8h --hold --reason 'bad bath'
cohort lots export steps.csv --table steps --from 30d
cohort lots import wip.xlsx --dry-run
cohort stations list --state unscheduled-down
cohort stations show WET-1
cohort stations set WET-1 scheduled-down --reason 'bath change'
cohort stations set WET-1 standby --reason 'bath changed'
cohort stations jobs --station WET-1
cohort stations families --area Litho
cohort stations times
cohort stations complete-pm WET-1 weekly --reason 'checklist completed'
cohort stations qualify ETCH-1 oxide-etch --reason 'monitor wafer passed'
cohort stations disqualify ETCH-1 oxide-etch --reason 'etch rate too low'
cohort stations labels --html labels.html
cohort stations carrier ETCH-1 C-017 --accept --reason 'slot map checked'
cohort stations messages ETCH-1 --lot D-101
cohort stations send ETCH-1 'S1F1 W.' --reason 'link test'
cohort stations display ETCH-1 'PM at 14:00'
cohort alarms
cohort alarms acknowledge lot.D-101.held
cohort alarms shelve lot.D-101.held --for 2h --reason 'waiting for results'
cohort alarms unshelve lot.D-101.held
cohort shift
cohort shift --from 12h --html shift.html
cohort shift sign 'WET-1 needs a new bath'
cohort report
cohort report --from 30d --group-by customer --html report.html
cohort materials
cohort materials block B-1207 --reason 'recalled by the supplier'
cohort materials unblock B-1207 --reason 'analysis passed'
cohort materials set-expiry B-1207 --expires 2027-06-30
cohort materials add-bottle B-1208 --resist HPR504 --ml 1000 --expires-in 30d
cohort materials place-bottle B-1208 COAT-1
cohort materials discard-bottle B-1208
cohort materials quarantine-reticle GATE --reason haze
cohort materials pass-reticle GATE --reason 'cleaned and inspected'
cohort recipes list
cohort recipes compare ETCH-1
cohort recipes approve ETCH-1 oxide-etch --reason qualified
cohort recipes download ETCH-2 oxide-etch
cohort recipes upload ETCH-1 oxide-etch --output oxide-etch.bin
cohort recipes set oxide-etch on-hold --reason 'under review'
cohort transport list
cohort transport waiting --area Litho
cohort transport withdraw 42 --reason 'vehicle is stuck'
cohort transport level AGV-1 respected --reason maintenance
cohort history list --station ETCH-1
cohort history plot ETCH-1.pressure --span 10m
cohort history lot D-101
cohort history compare D-101
cohort history import etch-log.csv --station ETCH-1
cohort history export readings.csv ETCH-1.pressure --from 8h
cohort history plot Pressure --file etch-log.csv
cohort history compare --file etch-log.csv --run-column Wafer --step-column Step
cohort history export hourly.csv --function average --interval 1h --from 7d
cohort history tail ETCH-1.pressure
cohort history at 5m ETCH-1.pressure ETCH-1.flow
cohort history aggregate ETCH-1.pressure --span 8h --interval 1h
cohort history interval ETCH-1.pressure --from 5m
cohort history events --station ETCH-1 --kind alarm --last 20
cohort history carrier C-017 --from 2h
cohort history step --op 1060 --station ETCH-1
cohort history runs --station ETCH-1 --statistics
cohort history references
cohort history save-reference ETCH-1 --recipe oxide-etch --label good
cohort history remove-reference ETCH-1 --recipe oxide-etch
cohort history imports
cohort history withdraw --import 3 --reason 'wrong time zone'
cohort history forwarding
cohort history annotate 'chamber cleaned' --station ETCH-1
cohort history correct ETCH-1.flow 2027-01-04T10:46:13Z 48.5 --reason spike
cohort history limits
cohort history limits ETCH-1.pressure --low 8 --high 12 --reason 'process window'
cohort history sensors
cohort history sensors add Lab.rh --station Lab --quantity humidity --reason new
cohort history sensors rename ETCH-1.p ETCH-1.pressure --reason clearer
cohort history sensors derive FUR.t median FUR.t1 FUR.t2 FUR.t3 --reason voting
cohort history sensors rescale ETCH-1.flow --factor 1.02 --reason calibration
cohort history sensors retire ETCH-1.flow --reason removed
cohort history sensors restore ETCH-1.flow --reason reinstalled
cohort history members
cohort charts list
cohort charts plot GAUGE-1.measured_film --lsl 95 --usl 105
cohort charts save film GAUGE-1.measured_film --hold
cohort charts show film --last 100
cohort charts remove film
cohort news --last 10
cohort news --subject 'lot.*' --follow
cohort news subjects
cohort record list --lot D-101 --from 2d
cohort record at 2027-01-04T03:00Z
cohort record export night.recording --from 12h
cohort record check
cohort simulate fab.toml --weeks 52
cohort simulate --sheets my-line --capacity
cohort simulate fab.toml --with 'starts +10%' --html study.html
cohort simulate fab.toml --compare fifo,critical-ratio
cohort simulate --live --with 'station ETCH-1 down 8h'
cohort plant new my-plant.toml
cohort plant convert --sheets my-line --output my-plant.toml
cohort plant check my-plant.toml
cohort plant run my-plant.toml
cohort plant apply --dry-run
cohort plant backup /mnt/backups
cohort plant terminal
cohort plant terminal --open mes.example.com
cohort plant install my-plant.toml --backup-to /mnt/backups
cohort plant restore /mnt/backups
cohort plant resume --reason 'plant file checked'
cohort plant lost-periods
cohort plant close-period 1 --reason 'entered from the travelers'
cohort plant confirm-clock --reason 'the date is correct'
cohort plant accept-loss
cohort plant reset
cohort tool learn --address 10.0.0.21 --port 5000
cohort tool check etcher.toml --address 10.0.0.21 --port 5000
cohort tool trial ETCH-1 --carrier C-017 --recipe oxide-etch
cohort login operator1
cohort logout
cohort whoami
cohort approve
cohort approve 7
cohort users list
cohort users add operator1 --roles operator
cohort users password operator1
cohort users roles operator1 --roles operator,engineer
cohort users disable operator1
cohort users enable operator1
cohort users remove operator1
cohort audit list --last 20
cohort audit export
cohort audit verify
cohort sites
cohort sites add 4 10.0.0.4:7401 --name delta --reason 'new host'
cohort sites remove 4 --reason retired
cohort sites address 2 10.0.0.9:7401 --reason moved
cohort sites disk beta
cohort sites force-form --site alpha --yes --reason 'beta and gamma were destroyed'
cohort services list
cohort services output emulsion@alpha
cohort services drain alpha --for 2h --reason 'OS update'
cohort services resume alpha
cohort services start emulsion@alpha
cohort services stop emulsion@alpha
cohort services kill emulsion@alpha
cohort services spread emulsion 2
cohort settings
cohort settings set suspicion_floor_ms 2000 --reason 'slow network'
cohort clock
cohort logs
cohort logs force-recover alarms --yes --dry-run
cohort why-left beta
cohort groups
cohort members emulsion
cohort views emulsion --follow
cohort toolkit scheduling
cohort transactions end stock T-17 abort --reason 'deciding group was lost'
cohort version
cohort completion bash
)";

}  // namespace

std::vector<std::string_view> find_examples(std::string_view path) {
  std::vector<std::string_view> examples;
  for (std::string_view rest = kExamples; !rest.empty() && examples.size() < kMaxExamples;) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(line.size() + 1);
    if (line == path || (line.starts_with(path) && line[path.size()] == ' '))
      examples.push_back(line);
  }
  return examples;
}

}  // namespace cohort::cli
