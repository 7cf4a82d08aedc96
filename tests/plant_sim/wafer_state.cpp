#include "tests/plant_sim/wafer_state.h"

namespace cohort::plant_sim {

Process process_of(std::string_view recipe) {
  if (recipe.starts_with("coat")) return Process::kCoat;
  if (recipe.starts_with("expose")) return Process::kExpose;
  if (recipe.starts_with("etch")) return Process::kEtch;
  return recipe.starts_with("strip") ? Process::kStrip : Process::kOther;
}

void WaferState::apply(const PhysicalJob& job, std::size_t index) {
  jobs.push_back(&job);
  result = job.measured;
  if (index < job.values.size())
    result = std::next(job.values.begin(), static_cast<std::ptrdiff_t>(index))->second;
  const Process process = process_of(job.job.recipe);
  if (process == Process::kOther) return;
  if (process == Process::kCoat) coat = &job;
  if (process == Process::kStrip) coat = nullptr;
  if (process == Process::kEtch && is_exposed) ++layers;
  is_exposed = process == Process::kExpose && coat != nullptr;
}

}  // namespace cohort::plant_sim
