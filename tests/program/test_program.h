// The tests of a folder are one program: what Qt Test, the standard library and the folder's
// libraries cost to read and to link is paid once. This header is read before every test. A test is
// written as for a program of its own; what Qt's macro would make a `main` of is registered here by
// its file's name.
#pragma once

#include <QTest>

namespace cohort::tests {

using Run = int (*)(int argc, char** argv);

/// `file`: the test's source; what is before the last dot of its name is the test's name.
struct Registration {
  Registration(const char* file, Run run);
};

}  // namespace cohort::tests

#define COHORT_REGISTER_TEST(Application, TestObject)                                             \
  static const cohort::tests::Registration registration{__FILE__, [](int argc, char** argv) {     \
                                                          const Application application(argc,     \
                                                                                        argv);    \
                                                          TestObject test;                        \
                                                          return QTest::qExec(&test, argc, argv); \
                                                        }};
#undef QTEST_GUILESS_MAIN
#define QTEST_GUILESS_MAIN(TestObject) COHORT_REGISTER_TEST(QCoreApplication, TestObject)
