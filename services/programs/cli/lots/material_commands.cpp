/// materials: reticles and bottles of resist.
#include "services/programs/cli/commands.h"
#include "services/programs/cli/lots/scheduling_calls.h"

namespace cohort::cli {

namespace {

using services::scheduling::Materials;

void print_materials(const Context& context, const Materials& answer) {
  Table reticles("RETICLE|STATE|STATION|>LOTS|REASON");
  for (const Materials::Reticle& row : answer.reticles) {
    reticles.row({row.reticle, row.state, cell(row.station), cell(row.lots), cell(row.reason)});
  }
  context.printer->table(reticles);
  context.line("");
  Table bottles("BOTTLE|RESIST|STATION|>REMAINING (ML)|>READY AT|>EXPIRES");
  for (const Materials::Bottle& row : answer.bottles) {
    bottles.row({row.bottle, row.resist, cell(row.station), number_text(row.left_ml),
                 plant_cell(row.warm_ms), plant_cell(row.expires_ms)});
  }
  context.printer->table(bottles);
  Table restrictions("BATCH OR MASK|>EXPIRES|>BLOCKED SINCE|REASON");
  for (const Materials::Restriction& row : answer.restrictions)
    restrictions.row(
        {row.material, plant_cell(row.expires_ms), plant_cell(row.blocked_ms), cell(row.reason)});
  if (restrictions.empty()) return;
  context.line("");
  context.printer->table(restrictions);
}

}  // namespace

void add_material_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* const materials = app.add_subcommand(
      "materials", "List and manage reticles, resist bottles, and blocked or expiring batches");
  materials->require_subcommand(0, 1);
  materials->callback([&invocation] {
    if (invocation.run) return;
    invocation.run = [](Context context) { return show<Materials>(context, {}, print_materials); };
  });
}

}  // namespace cohort::cli
