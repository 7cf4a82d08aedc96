// cohort-news: the member of the news service at one site.
#include "services/programs/app/member_main.h"
#include "services/running/news/service.h"

int main(int argc, char** argv) {
  using namespace cohort;
  using services::news::NewsService;
  return services::app::run_member<NewsService>(
      argc, argv, "news",
      "Runs the news service at one site. Numbers the news items, retains the latest, and delivers "
      "them to all subscribers in the same order.",
      [](client::Host& host, services::MemberOptions member) {
        return std::make_unique<NewsService>(host.process(), std::move(member));
      });
}
