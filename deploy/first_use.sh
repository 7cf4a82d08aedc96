# shellcheck shell=bash
# Sourced by deploy/demo, deploy/line and deploy/cohort. They use the quick build unless COHORT_PRESET is `release`.
project=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
preset=${COHORT_PRESET:-quick}
# shellcheck disable=SC2034
programs=$project/build/$preset/bin
# Installs missing packages and builds the targets that follow.
# shellcheck disable=SC2034
build=("$project/deploy/build" --preset "$preset" plant)

# Succeeds if the plant file $1 names a gateway other than the browser terminal's. They take long to build, and few plants run them.
needs_gateways() { grep -qsE -- '(mes|history|mqtt|workstation)-gateway|alarm-notification|history-forwarding' "$1"; }
