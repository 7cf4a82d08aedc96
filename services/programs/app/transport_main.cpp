// cohort-transport: the member of transport at one site.
#include "services/clients/transport/api.h"
#include "services/programs/app/station_service_main.h"

int main(int argc, char** argv) {
  using cohort::stations::EquipmentKind;
  cohort::services::app::StationProgram program;
  program.service = cohort::services::transport::kGroup;
  program.description =
      "Runs the transport service at one site. Controls the vehicles and runs each transfer "
      "exactly once.";
  program.kinds = {EquipmentKind::kTransporter, EquipmentKind::kTransferController};
  program.shares_blocks = true;
  return cohort::services::app::run_station_service(argc, argv, program);
}
