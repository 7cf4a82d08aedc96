#include "tidy/public_calls.h"

#include <algorithm>

#include "tidy/source_text.h"

namespace cohort::tidy {
namespace {

/// "Private to platform/tools.", wherever the line breaks.
bool says_private(std::string_view header) {
  const std::size_t at = header.find("Private");
  if (at == std::string_view::npos) return false;
  const std::size_t next = header.find_first_not_of(" \n/", at + 7);
  return next != std::string_view::npos && header.substr(next, 3) == "to ";
}

/// A function can reach the platform if it is given a way to it, or may have to wait for it.
bool reaches_platform(std::string_view function) {
  return function.find("Process& ") != std::string_view::npos ||
         function.find("ClientLink& ") != std::string_view::npos || function.contains("Task<");
}

/// A declaration's first parenthesis outside template brackets; npos: it declares no function.
std::size_t parameters_of(std::string_view head) {
  int depth = 0;
  for (std::size_t at = 0; at < head.size(); ++at) {
    if (head[at] == '<') ++depth;
    if (head[at] == '>') --depth;
    if (head[at] == '=' && depth == 0) break;
    if (head[at] == '(' && depth == 0) return at;
  }
  return std::string_view::npos;
}

std::string_view word_before(std::string_view head, std::size_t end) {
  while (end > 0 && !is_word(head[end - 1])) --end;
  std::size_t from = end;
  while (from > 0 && is_word(head[from - 1])) --from;
  return head.substr(from, end - from);
}

/// "class [[nodiscard]] Hold final : Base" -> "Hold"; empty where the head opens no class.
std::string_view class_of(std::string_view head) {
  if (!head.starts_with("class ") && !head.starts_with("struct ")) return {};
  std::size_t end = head.find(" : ");
  if (end == std::string_view::npos) end = head.size();
  const std::string_view name = word_before(head, end);
  return name == "final" ? word_before(head, head.rfind("final", end)) : name;
}

/// Walks the declarations of one scope; classes and namespaces within it by itself.
class Reader {
 public:
  explicit Reader(std::string_view code) : code_(code) {}

  struct Scope {
    std::string_view name;  ///< of the class; empty: a namespace
    bool is_public = true;
    bool reaches = false;  ///< something of it reaches the platform
    std::vector<PublicCall> calls;
  };

  std::vector<PublicCall> read(std::size_t from, std::size_t to, Scope scope) {
    std::size_t head = from;
    for (std::size_t at = from; at < to;) {
      const char c = code_[at];
      if (c == '#') {
        head = at = std::min(code_.find('\n', at), to);
      } else if (c == '(') {
        at = behind_bracket(code_, at);
      } else if (c == '{') {
        const std::size_t behind = behind_bracket(code_, at);
        open(trimmed(code_.substr(head, at - head)), at, behind, scope);
        const std::size_t next = code_.find_first_not_of(" \t\n", behind);
        const bool goes_on = next < to && std::string_view(",{;").contains(code_[next]);
        if (!goes_on) declare(head, at, scope);
        at = behind;
        if (!goes_on) head = at;
      } else if (c == ';') {
        declare(head, at, scope);
        head = ++at;
      } else if (c == ':' && is_access(trimmed(code_.substr(head, at - head)), scope)) {
        head = ++at;
      } else {
        ++at;
      }
    }
    if (!scope.name.empty() && !scope.reaches) scope.calls.clear();
    return std::move(scope.calls);
  }

 private:
  static bool is_access(std::string_view word, Scope& scope) {
    if (word != "public" && word != "private" && word != "protected") return false;
    scope.is_public = word == "public";
    return true;
  }

  void open(std::string_view head, std::size_t brace, std::size_t behind, Scope& scope) {
    Scope inner;
    inner.name = class_of(head);
    inner.is_public = !head.starts_with("class ");
    const bool is_scope = !inner.name.empty() || head.starts_with("namespace");
    if (!is_scope || !scope.is_public) return;
    for (PublicCall& call : read(brace + 1, behind - 1, std::move(inner))) {
      scope.calls.push_back(std::move(call));
    }
  }

  void declare(std::size_t from, std::size_t to, Scope& scope) {
    const std::string_view head = trimmed(code_.substr(from, to - from));
    const std::size_t open = parameters_of(head);
    if (open == std::string_view::npos || !scope.is_public) return;
    for (const std::string_view other : {"class ", "struct ", "using ", "friend "}) {
      if (head.starts_with(other)) return;
    }
    if (head.find("operator") != std::string_view::npos) return;
    const std::string_view name = word_before(head, open);
    const bool reaches = reaches_platform(head);
    scope.reaches = scope.reaches || reaches;
    if (name == scope.name || (scope.name.empty() && !reaches)) return;
    const std::string prefix = scope.name.empty() ? "" : std::string(scope.name) + "::";
    const std::size_t place = code_.find(head, from);
    scope.calls.push_back({prefix + std::string(name), line_at(code_, place)});
  }

  std::string_view code_;
};

}  // namespace

std::vector<PublicCall> public_calls(std::string_view header) {
  if (says_private(header)) return {};
  const std::string code = code_only(header);
  std::vector<PublicCall> calls;
  for (PublicCall& call : Reader(code).read(0, code.size(), {})) {
    const bool known = std::any_of(calls.begin(), calls.end(),
                                   [&call](const auto& other) { return other.name == call.name; });
    if (!known) calls.push_back(std::move(call));
  }
  return calls;
}

}  // namespace cohort::tidy
