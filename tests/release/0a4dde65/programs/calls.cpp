// Every function, field and enumerator of the public headers can be used as it could be: with these
// arguments, or without those that had defaults, for such results. Nothing of it runs. What does
// not compile here has gone or is used in another way, so programs of others do not compile either.
#include <type_traits>
#include <utility>

namespace cohort {

template <typename Type>
Type of() noexcept;

template <typename Given, typename Wanted>
constexpr bool gives = std::is_same_v<Given, Wanted> || std::is_convertible_v<Given, Wanted>;

/// A field that gives and takes such values.
template <typename Field, typename Type>
constexpr bool holds = std::is_convertible_v<Field, const Type&> &&
                       (!std::is_move_assignable_v<Type> || std::is_assignable_v<Field, Type>);

}  // namespace cohort

#include "calls.inc"
