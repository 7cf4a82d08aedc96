#include <algorithm>

#include "tidy/checks.h"

namespace cohort::tidy {
namespace {

struct BannedName {
  std::string_view name;
  std::string_view replacement;
};

/// Parts of Qt that guess whether a text is markup, or that would bypass the escaping.
constexpr BannedName kBannedNames[] = {
    {"QLabel", "Label"},
    {"setTextFormat", "Label::setRichText()"},
    {"toHtmlEscaped", "Html"},
    {"addRow", "addFormRow()"},
    {"insertRow", "addFormRow()"},
    {"setToolTip", "setTip()"},
    {"setTabToolTip", "setTip()"},
    {"setWhatsThis", "setTip()"},
    {"QToolTip", "showTip()"},
    {"QMessageBox", "showMessage()"},
    {"QErrorMessage", "showMessage()"},
    {"QInputDialog", "a dialog with a Label"},
    {"QProgressDialog", "a dialog with a Label"},
};

/// The files that implement the replacements, and the HTML export, which has no widgets.
constexpr std::string_view kExemptPrefixes[] = {"console/pages/common/label.",
                                                "console/models/common/markup.",
                                                "console/models/incidents/evidence_"};

}  // namespace

Findings check_console_text(const std::string& file, std::string_view text) {
  const auto is_prefix = [&file](std::string_view prefix) { return file.starts_with(prefix); };
  if (!file.starts_with("console/") || std::ranges::any_of(kExemptPrefixes, is_prefix)) return {};
  const std::string code = code_only(text);
  Findings findings;
  for (const std::string_view word : words_of(code)) {
    const auto offset = static_cast<std::size_t>(word.data() - code.data());
    const auto* const banned = std::ranges::find(kBannedNames, word, &BannedName::name);
    if (banned != std::end(kBannedNames)) {
      findings.push_back({file, line_at(code, offset),
                          std::string(word) + " can show a user's text as markup; use " +
                              std::string(banned->replacement)});
    }
    if (word != "ToolTipRole") continue;
    const std::string statement = code.substr(offset, code.find(';', offset) - offset);
    if (!statement.contains("toolTipText(")) {
      findings.push_back({file, line_at(code, offset),
                          "the statement after ToolTipRole must pass its text to toolTipText()"});
    }
  }
  return findings;
}

}  // namespace cohort::tidy
