// Checks at compile time that every public declaration of release 0.4 can still be used with the
// same arguments and result types. An error here means that users' programs break too.
#include <type_traits>
#include <utility>

namespace cohort {

template <typename Type>
Type of() noexcept;

template <typename Given, typename Wanted>
constexpr bool gives = std::is_same_v<Given, Wanted> || std::is_convertible_v<Given, Wanted>;

/// True if the field can be read as a `Type`, and assigned one if `Type` is assignable.
template <typename Field, typename Type>
constexpr bool holds = std::is_convertible_v<Field, const Type&> &&
                       (!std::is_move_assignable_v<Type> || std::is_assignable_v<Field, Type>);

}  // namespace cohort

#include "calls.inc"
