// Precompiled header for tests, including shared fixtures.
#pragma once

#include <sstream>

#include "asio.h"
#include "qt_test.h"

// GCC would compile the fixtures' coroutines into every test, even one that does not use them.
#ifdef __clang__
#include "common.h"
#include "platform/net/runtime.h"
#include "unit/core/plant.h"
#include "unit/tools/tool_house.h"

namespace cohort::precompiled {

/// Exists only to instantiate templates and is never called. See standard.h.
inline void instantiate(boost::asio::io_context& context, const std::string& text) {
  boost::asio::ip::tcp::socket socket(context);
  boost::asio::ip::tcp::acceptor acceptor(context);
  boost::asio::steady_timer timer(context);
  QCOMPARE(text, text);
  QCOMPARE(text.size(), text.size());
  QCOMPARE(QString::fromStdString(text).split(' '), QStringList{QString()});
}

}  // namespace cohort::precompiled
#endif
