// Goal: callers share a query, but never receive a reply that predates their request.
#include <QtTest>
#include <deque>

#include "stations/adapters/shared_query.h"

using namespace cohort;

namespace {

/// Identifies each reply by its function number. Zero stands for an error.
struct QueryCallers {
  void ask() {
    query.ask([this](const Result<secs::Message>& reply) {
      replies.push_back(reply ? reply->function : 0);
    });
  }

  std::deque<stations::SharedQuery::Done> sent;
  std::vector<int> replies;
  stations::SharedQuery query{[this](auto done) { sent.push_back(std::move(done)); }};
};

}  // namespace

class TstSharedQuery : public QObject {
  Q_OBJECT
 private slots:
  void laterCallers_shareTheNextQuery() {
    QueryCallers callers;
    callers.query.combine([&callers] {
      callers.ask();
      callers.ask();
    });
    for (int i = 0; i < 3; ++i) callers.ask();
    QCOMPARE(callers.sent.size(), 1U);
    callers.sent.at(0)(secs::Message{1, 2});
    callers.sent.at(1)(secs::Message{1, 4});
    QCOMPARE(callers.replies, (std::vector{2, 2, 4, 4, 4}));
    QCOMPARE(callers.sent.size(), 2U);
  }

  void error_reachesAllWaitingCallers() {
    QueryCallers callers;
    callers.ask();
    callers.ask();
    callers.sent.at(0)(make_error(Errc::kTimedOut, "no reply"));
    callers.ask();
    callers.sent.at(1)(secs::Message{1, 4});
    QCOMPARE(callers.replies, (std::vector{0, 0, 4}));
  }
};

QTEST_GUILESS_MAIN(TstSharedQuery)
#include "tst_shared_query.moc"
