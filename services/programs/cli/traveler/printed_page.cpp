#include "services/programs/cli/traveler/printed_page.h"

#include <fmt/format.h>
#include <zint.h>

#include <algorithm>
#include <cmath>
#include <memory>
#include <ranges>
#include <vector>

#include "services/clients/html/escape.h"

namespace cohort::cli {
namespace {

/// Width of the narrowest bar: four dots at 300 dpi, which hand-held scanners read easily.
constexpr double kModuleWidthMm = 0.339;
/// Width of the blank margin on each side, in modules. Code 128 requires at least ten.
constexpr int kQuietZoneModules = 12;

constexpr std::string_view kPrintedPageStyle = R"(
@page { margin: 12mm; @bottom-right { content: "Page " counter(page) " of " counter(pages); font: 8pt sans-serif } }
body { font: 9pt/1.3 system-ui, sans-serif; color: #000; background: #fff; max-width: 186mm; margin: 8mm auto; overflow-wrap: anywhere }
figure { margin: 0; max-width: 100%; text-align: center; break-inside: avoid }
figure svg { display: block; max-width: 100%; margin: 0 auto }
figcaption b { font-size: 13pt }
@media print { body { margin: 0 auto } }
)";

Result<std::string> barcode_svg(std::string_view text) {
  const auto refuse = [text](std::string_view reason) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("cannot print a barcode for '{}': {}", text, reason));
  };
  const auto is_printable = [](char letter) { return letter >= ' ' && letter <= '~'; };
  if (text.empty() || !std::ranges::all_of(text, is_printable)) {
    return refuse("scanners read only printable ASCII characters reliably");
  }
  const std::unique_ptr<zint_symbol, void (*)(zint_symbol*)> symbol(ZBarcode_Create(),
                                                                    ZBarcode_Delete);
  if (symbol == nullptr) return refuse("out of memory");
  symbol->symbology = BARCODE_CODE128;
  symbol->show_hrt = 0;
  const std::vector<unsigned char> data(text.begin(), text.end());
  const int status = ZBarcode_Encode_and_Buffer_Vector(symbol.get(), data.data(),
                                                       static_cast<int>(data.size()), 0);
  if (status >= ZINT_ERROR) return refuse(static_cast<const char*>(symbol->errtxt));
  const float modules_per_unit = static_cast<float>(symbol->width) / symbol->vector->width;
  std::string bars;
  for (const zint_vector_rect* bar = symbol->vector->rectangles; bar != nullptr; bar = bar->next) {
    bars += fmt::format("M{0} 0h{1}v1h-{1}z",
                        kQuietZoneModules + std::lround(bar->x * modules_per_unit),
                        std::lround(bar->width * modules_per_unit));
  }
  const int modules = symbol->width + (2 * kQuietZoneModules);
  return fmt::format(
      R"(<svg xmlns="http://www.w3.org/2000/svg" width="{0:.2f}mm" height="13mm" )"
      R"(viewBox="0 0 {1} 1" preserveAspectRatio="none"><rect width="{1}" height="1" fill="#fff"/>)"
      R"(<path d="{2}"/></svg>)",
      modules * kModuleWidthMm, modules, bars);
}

}  // namespace

Result<std::string> barcode_figure(std::string_view label, std::string_view text) {
  const auto svg = barcode_svg(text);
  if (!svg) return svg;
  return fmt::format("<figure>{}<figcaption>{} <b>{}</b></figcaption></figure>\n", *svg,
                     services::html::escape(label), services::html::escape(text));
}

std::string escape_multiline(std::string_view text) {
  std::string html;
  for (const auto line : std::views::split(text, '\n')) {
    if (!html.empty()) html += "<br>";
    html += services::html::escape(std::string_view(line.begin(), line.end()));
  }
  return html;
}

std::string printed_page(std::string_view title, std::string_view style, std::string_view body) {
  return fmt::format(
      "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<title>{}</title>\n"
      "<style>{}{}</style>\n</head>\n<body>\n{}</body>\n</html>\n",
      services::html::escape(title), kPrintedPageStyle, style, body);
}

}  // namespace cohort::cli
