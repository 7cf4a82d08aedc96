#include "stations/model/equipment_tables.h"

#include <array>

namespace cohort::stations {
namespace {

constexpr std::array kTrackParameters{
    ParameterTable{"temperature", "degC", 60, 200}, ParameterTable{"spin", "rpm", 300, 6'000},
    ParameterTable{"dispense", "ml", 0.5, 10}, ParameterTable{"tolerance", "degC", 0.1, 20}};
constexpr std::array kTrackSensors{SensorTable{"temperature", "degC", 100, 110, 0.1, 0.2},
                                   SensorTable{"pressure", "Pa", 101'300, 103'000, 40, 50},
                                   SensorTable{"flow", "sccm", 50, 300, 2, 4}};

constexpr std::array kScannerParameters{ParameterTable{"dose", "mJ/cm2", 5, 200},
                                        ParameterTable{"focus", "nm", -200, 200}};
constexpr std::array kScannerSensors{SensorTable{"temperature", "degC", 22, 22.02, 0.005, 0.01},
                                     SensorTable{"dose", "mJ/cm2", 0, 30, 0, 0.1},
                                     SensorTable{"focus", "nm", 0, 0, 1, 5}};

constexpr std::array kEtcherParameters{ParameterTable{"power", "W", 50, 3'000},
                                       ParameterTable{"pressure", "Pa", 0.1, 50},
                                       ParameterTable{"flow", "sccm", 1, 500}};
constexpr std::array kEtcherSensors{SensorTable{"power", "W", 0, 800, 2, 5},
                                    SensorTable{"pressure", "Pa", 0.01, 2, 0.01, 0.02},
                                    SensorTable{"flow", "sccm", 0, 120, 0.5, 1}};

constexpr std::array kImplanterParameters{ParameterTable{"energy", "keV", 0.2, 3'000},
                                          ParameterTable{"dose", "1e12/cm2", 0.01, 100'000},
                                          ParameterTable{"temperature", "degC", -100, 500}};
constexpr std::array kImplanterSensors{
    SensorTable{"temperature", "degC", 24, 61, 0.4, 0.5},
    SensorTable{"pressure", "Pa", 1.0e-3, 2.0e-4, 1.0e-5, 2.0e-5},
    SensorTable{"flow", "sccm", 0.2, 3.0, 0.02, 0.05}};

constexpr std::array kFurnaceParameters{ParameterTable{"temperature", "degC", 300, 1'250},
                                        ParameterTable{"flow", "sccm", 100, 30'000}};
constexpr std::array kFurnaceSensors{SensorTable{"temperature", "degC", 600, 950, 1.5, 1.0},
                                     SensorTable{"pressure", "Pa", 101'300, 98'000, 60, 50},
                                     SensorTable{"flow", "sccm", 500, 10'000, 25, 40}};

constexpr std::array kMetrologyParameters{ParameterTable{"sites", "1", 1, 1'000}};
constexpr std::array kMetrologySensors{SensorTable{"temperature", "degC", 22, 22.1, 0.02, 0.02},
                                       SensorTable{"vibration", "um/s", 2, 3, 0.5, 0.5}};

constexpr std::array kProcessSensors{SensorTable{"temperature", "degC", 22, 22, 0.1, 0.2}};

constexpr std::array kStockerSensors{SensorTable{"temperature", "degC", 22, 22, 0.1, 0.2},
                                     SensorTable{"humidity", "%", 40, 40, 1, 2}};

constexpr std::array kVehicleSensors{SensorTable{"battery", "%", 90, 80, 5, 1}};

constexpr std::array<FailureTable, kEquipmentKinds> kFailures{{
    {"bake plate temperature out of range", 4},  // track
    {"focus lost", 4},                           // scanner
    {"endpoint not detected", 4},                // etcher
    {"beam lost", 2},                            // implanter
    {"tube overtemperature", 2},                 // furnace
    {"stage motion fault", 4},                   // metrology
    {"carrier not seated correctly", 2},         // transporter
    {"crane motion fault", 4},                   // stocker
    {"vehicles not responding", 4},              // transfer controller
    {"process fault", 4},                        // process
}};

}  // namespace

const FailureTable& failure_of(EquipmentKind kind) {
  return kFailures.at(static_cast<std::size_t>(kind));
}

std::span<const ParameterTable> parameters_of(EquipmentKind kind) {
  switch (kind) {
    case EquipmentKind::kTrack:
      return kTrackParameters;
    case EquipmentKind::kScanner:
      return kScannerParameters;
    case EquipmentKind::kEtcher:
      return kEtcherParameters;
    case EquipmentKind::kImplanter:
      return kImplanterParameters;
    case EquipmentKind::kFurnace:
      return kFurnaceParameters;
    case EquipmentKind::kMetrology:
      return kMetrologyParameters;
    case EquipmentKind::kProcess:
    case EquipmentKind::kTransporter:
    case EquipmentKind::kTransferController:
    case EquipmentKind::kStocker:
      break;
  }
  return {};
}

std::span<const SensorTable> sensors_of(EquipmentKind kind) {
  switch (kind) {
    case EquipmentKind::kTrack:
      return kTrackSensors;
    case EquipmentKind::kScanner:
      return kScannerSensors;
    case EquipmentKind::kEtcher:
      return kEtcherSensors;
    case EquipmentKind::kImplanter:
      return kImplanterSensors;
    case EquipmentKind::kFurnace:
      return kFurnaceSensors;
    case EquipmentKind::kMetrology:
      return kMetrologySensors;
    case EquipmentKind::kProcess:
      return kProcessSensors;
    case EquipmentKind::kStocker:
      return kStockerSensors;
    case EquipmentKind::kTransporter:
    case EquipmentKind::kTransferController:
      return kVehicleSensors;
  }
  return {};
}

}  // namespace cohort::stations
