/// Areas, stations, routes and products of the plant's model. Part of plant_state.h.
#pragma once

#include <QList>
#include <QString>
#include <QStringList>

namespace cohort::console {

struct Lot;

struct FabStation {
  QString name;
  QString family;  ///< Stations of the same family are interchangeable.
  QString kind;
  QString area;
  bool isManual = false;  ///< True if the tool has no host link, so that people report its jobs.
  bool operator==(const FabStation&) const = default;
};

/// A quantity that a step measures. A limit applies only if its flag is set.
struct StepQuantity {
  QString name;
  QString unit;
  bool hasLow = false;
  bool hasHigh = false;
  double low = 0;
  double high = 0;
  bool operator==(const StepQuantity&) const = default;
};

struct RouteStep {
  QString recipe;
  QString family;  ///< Station family that runs this step.
  QString area;
  qint64 workMs = 0;  ///< Load, process and unload time, in plant time.
  QString measures;   ///< Name of the measured parameter; empty if there is none.
  QString unit;
  double low = 0;  ///< Specification limits of the measurement.
  double high = 0;
  double skipShare = 0;  ///< Fraction of the lots that skip the step because it is sampled.
  bool isReworkOnly = false;
  qint64 waitAfterMs = 0;
  QString operation = {};  ///< Operation label; empty if the step has none.
  /// Everything that the step measures, if it has measurements of its own; otherwise empty.
  QList<StepQuantity> quantities = {};
  bool operator==(const RouteStep&) const = default;
};

struct FabRoute {
  QString name;
  QList<RouteStep> steps;  ///< Index 0 is step 1.
  bool operator==(const FabRoute&) const = default;
};

/// A superseded version of a route that lots are still on.
struct EarlierFabRoute {
  int version = 0;      ///< Matches Lot::routeVersion.
  QString description;  ///< Matches Lot::route.
  FabRoute route;
  bool operator==(const EarlierFabRoute&) const = default;
};

struct FabProduct {
  QString name;
  QString route;
  int weeklyLots = 0;
  bool operator==(const FabProduct&) const = default;
};

struct FabInfo {
  /// Areas in plant file order. Lots enter at the first area and exit at the last.
  QStringList areas;
  QList<FabStation> stations;
  QList<FabRoute> routes;
  QList<FabProduct> products;
  QList<EarlierFabRoute> earlierRoutes = {};
  /// Why the model of a running plant could not be fetched. All lists are then empty.
  QString error = {};
  bool hasManualTransport = false;  ///< True if people carry the lots.
  bool operator==(const FabInfo&) const = default;
};

/// Returns true if the station's jobs start with a track-in instead of being dispatched.
inline bool needsTrackIn(const FabInfo& fab, const FabStation& station) {
  return station.isManual || fab.hasManualTransport;
}

/// These functions look up a product's current route or a step of it, and return null if it is
/// unknown. Do not use them for a lot, which may be on an earlier version.
const FabRoute* routeOf(const FabInfo& fab, const QString& product);
const RouteStep* stepOf(const FabInfo& fab, const QString& product, int step);

/// These functions look up the route version that a lot is on or a step of it, and return null if
/// that version is unknown.
const FabRoute* routeOf(const FabInfo& fab, const Lot& lot);
const RouteStep* stepOf(const FabInfo& fab, const Lot& lot, int step);

}  // namespace cohort::console
