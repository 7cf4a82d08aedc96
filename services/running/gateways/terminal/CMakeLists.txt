# The browser terminal. Its script and its style sheet are part of the program.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS terminal.css terminal.js)
file(READ terminal.css terminal_style)
file(READ terminal.js terminal_script)
configure_file(assets.cpp.in assets.cpp @ONLY)

cohort_add_library(terminal LAYER terminal COLD
  SOURCES ${CMAKE_CURRENT_BINARY_DIR}/assets.cpp board_page.cpp command_form.cpp command_form.h command_page.cpp html.h login.cpp login.h
    lot_page.cpp operate_page.cpp page.cpp page.h plant.cpp plant.h terminal.cpp terminal.h
  DEPS base wire task client tools calendar catalog commands gate operate result_file services_protocols stations traveler
  EXTERNAL fmt::fmt)
