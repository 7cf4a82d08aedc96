// For the other headers of this folder.
#pragma once

#include <utility>

namespace cohort::precompiled {

/// Never called (standard.h): it uses all that the compiler writes for a value of this type.
template <typename Value>
void instantiate_value(Value& value) {
  Value copy = value;
  Value moved = std::move(copy);
  copy = moved;
  value = std::move(moved);
  value = Value();
}

}  // namespace cohort::precompiled
