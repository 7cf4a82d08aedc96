# shellcheck shell=bash
# Sourced by deploy/demo to answer --help and reject obvious mistakes before a long build. cohort-demo does the full validation.
# The options come from help.txt. After changing one: build/quick/bin/cohort-demo --help >deploy/driver/help.txt

usage_error() {
  echo "demo: $1; see deploy/demo --help" >&2
  exit 2
}

# check_value OPTION TYPE VALUE: checks a value against the option's type as the help text prints it.
check_value() {
  case $2 in
    N | NUMBER) [[ $3 =~ ^[-+.]*[0-9] ]] || usage_error "$1: '$3' is not a number" ;;
    *\|*) [[ "|$2|" == *"|$3|"* ]] || usage_error "$1: '$3' is not one of ${2//|/, }" ;;
  esac
}

check_plant_file() {
  [[ -e $1 ]] || usage_error "--plant $1: no such file"
  [[ -f $1 ]] || usage_error "--plant $1: not a regular file"
  [[ -r $1 ]] || usage_error "--plant $1: permission denied"
  [[ -s $1 ]] || usage_error "--plant $1: the file is empty"
  LC_ALL=C grep -qI '' -- "$1" || usage_error "--plant $1: not a text file"
}

# check_arguments HELP_FILE ARGUMENT...: exits with 0 after --help and with 2 after a mistake. Otherwise leaves
# the value of each given option in the array `values`.
check_arguments() {
  local help=$1 argument option type
  local -A types=()
  declare -gA values=()
  shift
  for argument; do
    [[ $argument != -h && $argument != --help ]] || { sed "s|^Usage: cohort-demo|Usage: deploy/demo|; s|build/release|build/${COHORT_PRESET:-quick}|" "$help"; exit 0; }
  done
  while read -r option type; do types[$option]=$type; done < <(grep -oE '^  --[^ ]+( [^ ]+)?' "$help")
  while (($#)); do
    argument=$1 option=${1%%=*}
    shift
    [[ $option == --* && ${types[$option]+set} ]] || usage_error "unknown option '$argument'"
    type=${types[$option]}
    values[$option]=${argument#*=}
    if [[ $type && $argument != *=* ]]; then
      (($#)) || usage_error "$option needs a value"
      values[$option]=$1
      shift
    fi
    check_value "$option" "$type" "${values[$option]}"
  done
  # --continue reads the run's own copy of the plant file.
  [[ -z ${values[--plant]:-} || ${values[--continue]:-} ]] || check_plant_file "${values[--plant]}"
  [[ ! -e ${values[--directory]:-} || -d ${values[--directory]} ]] || usage_error "--directory ${values[--directory]}: not a folder"
}
