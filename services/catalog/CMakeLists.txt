cohort_add_library(catalog LAYER catalog COLD
  SOURCES administration_commands.cpp arguments.cpp arguments.h causes.h command.cpp command.h equipment_commands.cpp facts.cpp facts.h hold_kind.h text_list.h lost_period.cpp lost_period.h lot_commands.cpp manual_hold.h
    monitoring_commands.cpp pattern.cpp pattern.h released_texts.cpp released_texts.h record_commands.cpp role.h scanned_id.cpp scanned_id.h tables.h tracking_commands.cpp
  DEPS base
  EXTERNAL fmt::fmt)

cohort_add_library(failure_story LAYER catalog COLD
  SOURCES failure_story.cpp failure_story.h
  DEPS base
  EXTERNAL fmt::fmt)

# A separate library, so that only the programs that display dates depend on the tz database reader.
cohort_add_library(calendar LAYER catalog COLD
  SOURCES calendar.cpp calendar.h
  DEPS base table_cells time_zone
  EXTERNAL fmt::fmt)
