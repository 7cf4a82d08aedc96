cohort_add_library(base LAYER base HOT
  SOURCES assert.cpp assert.h bytes.h dated.h editions.h feature_table.h heap_trim.cpp heap_trim.h ids.cpp ids.h instrument.cpp instrument.h instrument_run.h levels.h limits.h lives.h result.cpp
    result.h rng.h shell_quote.h similar_names.h small_vector.h text.cpp text.h time.h time_text.cpp time_text.h variant_index.h)
