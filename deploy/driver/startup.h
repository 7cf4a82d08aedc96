/// From the start to a plant whose daemons answer.
#pragma once

#include <memory>
#include <vector>

#include "deploy/driver/plant_runner.h"
#include "platform/base/result.h"
#include "platform/client/adapters/host.h"

namespace cohort::deploy {

/// Starts the stations, then the daemons, then each site's services, waiting for each kind to
/// answer. Errors: kIo, kTimedOut, kClosed (interrupted). Blocks: until the daemons answer.
/// `order`: of the sites; empty: as in the plant file.
Result<void> start_plant(PlantRunner& runner, std::vector<SiteId> order = {});

/// The driver's own session at a site. Errors: those of Host::open.
Result<std::unique_ptr<client::Host>> open_session(const config::PlantFile& plant, SiteId site);

/// Runs `main` like Host::run, but returns kExitFailed as soon as interrupted() is true, even if
/// `main` is waiting for a reply that never arrives.
int run_interruptibly(client::Host& host, task::Task<int> main);

}  // namespace cohort::deploy
