// cohort-emulsion: the member of emulsion at one site.
#include "services/clients/emulsion/api.h"
#include "services/programs/app/station_service_main.h"

int main(int argc, char** argv) {
  using cohort::stations::EquipmentKind;
  cohort::services::app::StationProgram program;
  program.service = cohort::services::emulsion::kGroup;
  program.description =
      "Runs the emulsion service at one site. Controls tracks and scanners, and runs each job "
      "exactly once.";
  program.kinds = {EquipmentKind::kTrack, EquipmentKind::kScanner};
  return cohort::services::app::run_station_service(argc, argv, program);
}
