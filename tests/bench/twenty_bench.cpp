// cohort-twenty-bench: measures step 5 of the twenty questions example, with four members and a
// client at each of their sites. As in the paper, queries use CBCAST and updates use GBCAST.
#include <QCoreApplication>
#include <cstdio>

#include "lab/examples/example_plant.h"
#include "lab/examples/rate.h"
#include "platform/examples/twenty_questions/step_5_updates/protocol.h"

int main(int argc, char** argv) {
  const QCoreApplication application(argc, argv);
  if (argc > 1) {
    std::puts("Usage: cohort-twenty-bench");
    return 2;
  }
  cohort::test::ExamplePlant plant("step_5_updates");
  plant.start_sites();
  plant.start_member(1);
  if (!plant.has_members(4)) {
    qCritical("cohort-twenty-bench: the service did not reach four members");
    return 1;
  }

  const std::vector<int> sites{1, 2, 3, 4};
  cohort::test::Calls calls;
  calls.group = twenty::kGroup;
  calls.entry = twenty::kQueryEntry;
  calls.question.set("query", "price>9000");
  const double queries = cohort::test::calls_per_second(plant.file(), sites, calls);
  calls.entry = twenty::kUpdateEntry;
  calls.order = cohort::client::Order::kGlobal;
  calls.question.set("change", "model=944:price=25000");
  const double updates = cohort::test::calls_per_second(plant.file(), sites, calls);
  if (queries == 0 || updates == 0) {
    qCritical("cohort-twenty-bench: a client could not connect, or its call failed");
    return 1;
  }
  std::printf("four members: %.0f queries or %.0f updates a second (the paper: 30 or 5)\n", queries,
              updates);
  return 0;
}
