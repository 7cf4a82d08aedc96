// The code of toml++, for all readers of TOML (reader.h).
#define TOML_IMPLEMENTATION
#include "platform/config/reader.h"
