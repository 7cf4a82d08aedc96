#include "services/planning/plant_sheets/markup.h"

#include <algorithm>
#include <array>
#include <utility>

#include "sensors/table/cell.h"

namespace cohort::services::sheets {
namespace {

using Replacement = std::pair<std::string_view, std::string_view>;

constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

/// Names of commands and entities, each between spaces, and the text that they stand for.
constexpr auto kMarkupNames =
    std::to_array<Replacement>({{" lt textless #60 #x3c ", "<"},
                                {" gt textgreater #62 #x3e ", ">"},
                                {" le leq leqq leqslant #8804 #x2264 ", "≤"},
                                {" ge geq geqq geqslant #8805 #x2265 ", "≥"},
                                {" pm plusmn textpm #177 #xb1 ", "±"},
                                {" mp ", "∓"},
                                {" lesssim ", "≲"},
                                {" gtrsim ", "≳"},
                                {" ll ", "≪"},
                                {" gg ", "≫"},
                                {" nless nlt ", "≮"},
                                {" ngtr ngt ", "≯"},
                                {" sim approx ", "~"},
                                {" times #215 ", "×"},
                                {" cdot middot ", "·"},
                                {" minus ndash #8211 #8722 ", "-"},
                                {" mu micro textmu #181 #956 ", "µ"},
                                {" sigma ", "σ"},
                                {" Omega ", "Ω"},
                                {" AA Aring ", "Å"},
                                {" deg degree textdegree #176 ", "°"},
                                {" nbsp thinsp #160 #xa0 #x20 ", " "},
                                {" amp ", "&"},
                                {" text textrm mathrm ", ""}});

constexpr auto kSequences = std::to_array<Replacement>({{"^\\circ", "°"},
                                                        {"^{\\circ}", "°"},
                                                        {"\\%", "%"},
                                                        {"\\,", " "},
                                                        {"\\;", " "},
                                                        {"\\ ", " "},
                                                        {"<sup>", "^"},
                                                        {"</sup>", ""},
                                                        {"<sub>", "_"},
                                                        {"</sub>", ""},
                                                        {"<br>", "\n"},
                                                        {"<br/>", "\n"},
                                                        {"<br />", "\n"},
                                                        {"⩽", "≤"},
                                                        {"⩾", "≥"},
                                                        {"﹤", "<"},
                                                        {"﹥", ">"}});

/// Returns the command or entity at the start of the text, or an empty string.
std::string_view leading_markup(std::string_view text) {
  if (text.starts_with('\\')) {
    const std::string_view command = text.substr(0, text.find_first_not_of(kLetters, 1));
    return command.size() > 1 ? command : "";
  }
  if (!text.starts_with('&')) return "";
  constexpr std::size_t kMaxEntityBytes = 16;
  const std::size_t end = text.substr(0, kMaxEntityBytes).find_first_of("; &", 1);
  return end != std::string_view::npos && end > 2 && text[end] == ';' ? text.substr(0, end + 1)
                                                                      : "";
}

/// Returns the text that a command or entity stands for, or the markup itself if it is unknown.
std::string_view translate_markup(std::string_view markup) {
  std::string name = " " + std::string(markup.substr(1, markup.find(';') - 1)) + " ";
  if (name.contains('#')) name = table::lowercase(name);
  const auto* const known = std::ranges::find_if(
      kMarkupNames, [&name](const Replacement& each) { return each.first.contains(name); });
  return known != kMarkupNames.end() ? known->second : markup;
}

}  // namespace

std::string decode_markup(std::string_view text) {
  const bool has_math = text.contains('$') && std::ranges::count(text, '$') % 2 == 0;
  const bool is_latex = has_math || text.contains('\\');
  std::string plain;
  for (bool is_in_math = false; !text.empty();) {
    const auto* const sequence = std::ranges::find_if(
        kSequences, [text](const Replacement& each) { return text.starts_with(each.first); });
    const std::string_view markup = leading_markup(text);
    std::size_t size = 1;
    if (sequence != kSequences.end()) {
      plain += sequence->second;
      size = sequence->first.size();
    } else if (!markup.empty()) {
      plain += translate_markup(markup);
      size = markup.size() + (text.starts_with("\\mu ") ? 1 : 0);
    } else if (has_math && text.front() == '$') {
      is_in_math = !is_in_math;
    } else if (is_latex && !is_in_math && text.starts_with("--")) {
      plain += '-';
      size = 2;
    } else if (text.front() == '~' && text.size() > 1 && kLetters.contains(text[1])) {
      plain += ' ';  // Before a number, the tilde may be the mark of a range.
    } else if (!is_latex || (text.front() != '{' && text.front() != '}')) {
      plain += text.front();
    }
    text.remove_prefix(size);
  }
  return plain;
}

std::string_view find_markup(std::string_view text) {
  while (!text.empty() && leading_markup(text).empty()) text.remove_prefix(1);
  return leading_markup(text);
}

}  // namespace cohort::services::sheets
