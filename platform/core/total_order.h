/// The plant-wide total order of ABCASTs. Places are numbered from 1 in each view. The sequencer
/// (rank 0) gives them and sends them to all sites in batches.
///
/// The sequencer's cursor goes through every origin's stream in causal order and gives a place to
/// each ABCAST, even if its own site is no destination. It enters an epoch only after all markers
/// of the one before. So the order has no cycle over all groups, extends causality, and keeps the
/// epochs apart. Source: platform/core/abcast.md.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "platform/core/multicast.h"

namespace cohort::core {

class StateDigest;

class TotalOrder {
 public:
  void install(std::size_t sites);

  // ---- every site
  /// False: not the next place.
  bool receive(std::uint64_t first, const std::vector<wire::OrderEntry>& entries);
  std::uint64_t floor() const { return floor_; }
  std::uint64_t received() const { return floor_ + order_.size(); }
  std::uint64_t passed() const { return passed_; }
  /// The place after the last passed one. Null: it is not known yet.
  const wire::OrderEntry* next() const { return find(passed_ + 1); }
  void pass() { ++passed_; }
  const wire::OrderEntry* find(std::uint64_t place) const;
  /// Frees places that all sites have and this site has passed.
  void free_to(std::uint64_t place);
  /// At the end of a view: the places after `base` become exactly these.
  void settle(std::uint64_t base, const std::vector<wire::OrderEntry>& entries);

  // ---- the sequencer
  /// Gives places to ABCASTs whose causes have places, and returns the new places, to be sent to
  /// all sites.
  std::vector<wire::OrderEntry> sequence(const Multicast& multicast);
  std::uint64_t cursor(std::size_t origin) const { return cursor_[origin]; }

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  bool advance(const Multicast& multicast, std::size_t origin,
               std::vector<wire::OrderEntry>& places);

  std::uint64_t floor_ = 0;
  std::uint64_t passed_ = 0;
  std::deque<wire::OrderEntry> order_;
  wire::SiteVector cursor_;
  std::uint64_t cursor_epoch_ = 0;
  std::size_t markers_passed_ = 0;
};

}  // namespace cohort::core
