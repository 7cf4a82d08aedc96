// cohort-processing: the member of processing at one site.
#include "services/clients/processing/api.h"
#include "services/programs/app/station_service_main.h"

int main(int argc, char** argv) {
  using cohort::stations::EquipmentKind;
  cohort::services::app::StationProgram program;
  program.service = cohort::services::processing::kGroup;
  program.description =
      "Runs the processing service at one site. Controls all connected tools except tracks and "
      "scanners, and runs each job exactly once.";
  program.kinds = {EquipmentKind::kEtcher, EquipmentKind::kImplanter, EquipmentKind::kFurnace,
                   EquipmentKind::kMetrology, EquipmentKind::kProcess};
  return cohort::services::app::run_station_service(argc, argv, program);
}
