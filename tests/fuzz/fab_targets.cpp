/// Fuzz targets for fab models read from tables. Form feeds divide the input into files.
#include <algorithm>

#include "fuzz/target.h"
#include "services/planning/simulation/sheets/planner_sheets.h"
#include "services/planning/simulation/tables/smt2020.h"

namespace cohort::fuzz {
namespace {

services::simulation::Files split_files(ByteView bytes, std::initializer_list<const char*> names) {
  services::simulation::Files files;
  auto from = bytes.begin();
  for (const char* const name : names) {
    const auto end = std::find(from, bytes.end(), '\f');
    if (from != end) files[name].assign(from, end);
    from = end == bytes.end() ? end : end + 1;
  }
  return files;
}

void read_planner_sheets(ByteView bytes) {
  const auto fab = services::simulation::read_sheets(
      split_files(bytes, {"tools.csv", "routes.csv", "lots.csv"}));
  require(fab || !fab.error().text.empty(), "an error has no message");
}

void read_testbed(ByteView bytes) {
  const auto fab = services::simulation::read_smt2020(
      split_files(bytes, {"tool.txt", "part.txt", "r", "order.txt", "options.def", "attach.txt",
                          "downcal.txt", "pmcal.txt", "setup.txt"}));
  require(fab || !fab.error().text.empty(), "an error has no message");
}

}  // namespace

void add_fab_targets(std::vector<Target>& all) {
  all.push_back({"planner_sheets",
                 read_planner_sheets,
                 {to_bytes("group,tools,batch (wafers),uptime,MTBF,MTTR,PM every,PM (h),shifts\n"
                           "E,2,,90%,9 h,,500 wafers,2,2\nF,1,75,0.8,,1 h,7 d,4,\n\f"
                           "route;step;group;time;setup;setup (min);rework %;rework to;yield\n"
                           "A;2;E;1,5 min/wafer;x;5;3;1;0,9\nA;1;F;2 h\n\f"
                           "product,starts,wafers,due\n,wafers/week,,d\nA,100,13,4\n")}});
  all.push_back(
      {"smt2020",
       read_testbed,
       {to_bytes("STNFAM\tSTNQTY\tFWLRANK\tLTIME\tULTIME\tSTNGRP\nE\t1\trank_HP\n\t\trank_CR\n\f"
                 "PART\tROUTEFILE\np\tr\n\f"
                 "STEP\tSTNFAM\tPDIST\tPTIME\tPTUNITS\tPTPER\tSETUP\tWHEN\n"
                 "1\tE\tuniform\t2\tmin\tper_piece\tS\talways\n\f"
                 "PART\tPRIOR\tPIECES\tDUE\tSTART\tCURSTEP\tREPEAT\tRUNITS\n"
                 "p\t1\t5\t01/09/18\t01/02/18\np\t1\t2\t\t\t1\np\t2\t9\t\t\t\t4\thr\n\f"
                 "SIM_START\t01/01/18 00:00:00\nORDER_FILES\tfile\torder.txt\n\f"
                 "CALNAME\tCALTYPE\tRESTYPE\tRESNAME\tFOA\nD\tdown\tstnfam\tE\nD\tdown\tstngrp\n\f"
                 "DOWNCALNAME\tMTTFDIST\tMTTF\tMTTFUNITS\tMTTRDIST\tMTTR\tMTTRUNITS\n"
                 "D\texponential\t9\thr\texponential\t1\thr\n")}});
}

}  // namespace cohort::fuzz
