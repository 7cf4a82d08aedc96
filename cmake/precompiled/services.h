// What the plant's services read first.
#pragma once

#include "groups.h"
#include "services/dispatch/book.h"
#include "services/member/service_member.h"
#include "services/operators/api.h"
