// The decoding half of EventBlock, split off to limit compile time.
#include <QDataStream>

#include "console/bridge/timeline/event_block.h"

namespace cohort::console {

namespace {

template <std::size_t kAt = 0>
void takeBody(std::size_t kind, Unpacker& from, PlantEvent& event) {
  if constexpr (kAt < std::variant_size_v<decltype(PlantEvent::body)>) {
    if (kind != kAt) return takeBody<kAt + 1>(kind, from, event);
    from.take(event.body.template emplace<kAt>());
  }
}

}  // namespace

LotPages::Extents EventBlock::lotPagesAt(qsizetype index) const {
  LotPages::Extents pages;
  if (index >= size()) return pages;
  Unpacker(bytes_.constData() + index_.at(index).offset, texts_.texts()).take(pages);
  return pages;
}

PlantEvent EventBlock::at(qsizetype index) const {
  PlantEvent event;
  if (index >= size()) return event;
  const IndexEntry& place = index_.at(index);
  event.atMs = place.atMs;
  Unpacker from(bytes_.constData() + place.offset, texts_.texts());
  takeBody(place.kind, from, event);
  return event;
}

Figures EventBlock::briefFiguresAt(qsizetype index) const {
  using Stations = decltype(Figures::stations);
  Figures figures;
  Unpacker from(bytes_.constData() + index_.at(index).offset, texts_.texts());
  bool reachedStations = false;
  boost::pfr::for_each_field(figures, [&]<typename Field>(Field& field) {
    // Only the fields before the stations are decoded.
    reachedStations = reachedStations || std::is_same_v<Field, Stations>;
    if (!reachedStations) from.take(field);
  });
  return figures;
}

EventBlock EventBlock::unpacked(const QByteArray& packed) {
  EventBlock block;
  qint64 events = 0;
  QStringList texts;
  QDataStream from(qUncompress(packed));
  from >> events >> block.bytes_ >> texts;
  if (from.status() != QDataStream::Ok) return {};
  block.texts_ = TextTable(texts);
  Unpacker rest(block.bytes_.constData() + events, texts);
  rest.take(block.index_);
  rest.take(block.lotsBefore_);
  block.before_ = rest.at() - block.bytes_.constData();
  return block;
}

PlantState EventBlock::before() const {
  PlantState state;
  if (before_ > 0) Unpacker(bytes_.constData() + before_, texts_.texts()).take(state);
  return state;
}

}  // namespace cohort::console
