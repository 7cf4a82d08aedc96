// Combines a folder's tests into one program, so that shared headers and libraries are compiled and
// linked only once. This header is included before every test. It redefines Qt's main macro to
// register the test under its file name, so tests are written as if they were standalone.
#pragma once

#include <QTest>

namespace cohort::tests {

using Run = int (*)(int argc, char** argv);

/// Registers a test under the stem of its source file's name.
struct Registration {
  Registration(const char* file, Run run);
};

}  // namespace cohort::tests

// Sets up the application as Qt's own macros do.
#define COHORT_REGISTER_TEST(Application, TestObject)    \
  static const cohort::tests::Registration registration{ \
      __FILE__, [](int argc, char** argv) {              \
        QTest::Internal::callInitMain<TestObject>();     \
        const Application application(argc, argv);       \
        Application::setAttribute(Qt::AA_Use96Dpi);      \
        TestObject test;                                 \
        return QTest::qExec(&test, argc, argv);          \
      }};
#undef QTEST_GUILESS_MAIN
#define QTEST_GUILESS_MAIN(TestObject) COHORT_REGISTER_TEST(QCoreApplication, TestObject)
#undef QTEST_MAIN
#define QTEST_MAIN(TestObject) COHORT_REGISTER_TEST(QApplication, TestObject)
