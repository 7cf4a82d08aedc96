#include "services/clients/traveler/printed_page.h"

#include <fmt/format.h>
#include <zint.h>

#include <algorithm>
#include <cmath>
#include <memory>
#include <ranges>
#include <vector>

#include "services/clients/html/escape.h"

namespace cohort::services::traveler {
namespace {

/// Width of the narrowest bar: four dots at 300 dpi, which hand-held scanners read easily.
constexpr double kModuleWidthMm = 0.339;
/// Width of the blank margin on each side, in modules. Code 128 requires at least ten.
constexpr int kQuietZoneModules = 12;

constexpr std::string_view kPrintedStyle = R"(
@page { margin: 12mm; @bottom-right { content: "Page " counter(page) " of " counter(pages); font: 8pt sans-serif } }
.printed { font: 9pt/1.3 system-ui, sans-serif; color: #000; background: #fff; width: 100%; max-width: 186mm; margin: 0 auto; overflow-wrap: anywhere }
.printed figure { margin: 0; max-width: 100%; text-align: center; break-inside: avoid }
.printed figure svg { display: block; max-width: 100%; margin: 0 auto }
.printed figcaption b { font-size: 13pt }
.labels figure { display: inline-block; box-sizing: border-box; vertical-align: top; min-width: 50%; padding: 6mm 3mm; border: 1px dashed #888 }
.labels figcaption { display: flex; flex-direction: column-reverse }
.labels figcaption b { font-size: 18pt }
.traveler h1 { font-size: 16pt; margin: 0 0 3mm }
.traveler p { margin: 1.5mm 0; font-size: inherit }
.traveler .codes { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 4mm 20mm; margin-bottom: 3mm }
.traveler .facts span { display: inline-block; margin-right: 5mm }
.traveler .alert { border: 2px solid #000; padding: 1mm 2mm; font-weight: bold }
.traveler table { width: 100%; border-collapse: collapse; table-layout: fixed; margin-top: 3mm; font-size: 8pt }
.traveler col { width: 13% }
.traveler col:nth-child(1) { width: 7% }
.traveler col:nth-child(2) { width: 15% }
.traveler col:nth-child(3) { width: 25% }
.traveler col:nth-child(4) { width: 27% }
.traveler th, .traveler td { border: 1px solid #777; padding: 1mm; text-align: left; vertical-align: top }
.traveler tr { break-inside: avoid; color: inherit; background: none; font-weight: normal }
.traveler .module { break-after: avoid }
.traveler .module th { background: #e4e4e4; font-size: 9pt; print-color-adjust: exact }
.traveler .open td { height: 10mm }
.traveler .next td { border-top: 2px solid #000 }
.traveler .note td { font-style: italic }
.traveler .box { display: inline-block; box-sizing: border-box; width: 14mm; height: 6mm; margin: .3mm; border: 1px solid #000; vertical-align: middle }
.traveler .box.wide { width: 32mm }
.traveler .box.slot { width: 7mm }
.traveler .box.tick { width: 4mm; height: 4mm; margin-left: 2.5mm }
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

std::string_view printed_style() {
  return kPrintedStyle;
}

std::string printed_page(std::string_view title, std::string_view sheet) {
  return fmt::format(
      "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<title>{}</title>\n"
      "<style>{}@media print {{ body {{ margin: 0 }} "
      "}}</style>\n</head>\n<body>\n{}</body>\n</html>\n",
      services::html::escape(title), kPrintedStyle, sheet);
}

}  // namespace cohort::services::traveler
