#include "services/commands/client.h"
