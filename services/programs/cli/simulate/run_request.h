/// Encoding of requests and results for remote simulation runs. Both hosts must run the same build
/// of `cohort`, so that remote and local results are identical.
#pragma once

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "services/planning/simulation/engine.h"
#include "services/programs/cli/printer.h"

namespace cohort::cli {

Bytes encode_run_request(const services::simulation::Fab& fab,
                         const services::simulation::RunOptions& options);

/// Runs the requested simulation and returns the encoded result. Blocks until it is done.
/// Errors: kRefused if the builds differ; any error from parse_fab() or the simulation engine.
Result<Bytes> execute_run_request(ByteView request);

/// Decodes a result. Errors: kMalformed.
Result<services::simulation::RunResult> decode_run_result(ByteView answer);

/// Reads a request from standard input and writes the result or an error message to standard
/// output. Used by remote execution.
Exit serve_run_request();

}  // namespace cohort::cli
