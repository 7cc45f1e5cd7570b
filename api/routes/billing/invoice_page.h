#pragma once
// An invoice as a page to be printed: who bills whom, every line with its quantity and price, and sums that add up. It
// needs nothing but itself, so that it can be kept as a file. Pure.

#include <string>

#include "core/base/time.h"
#include "core/model/billing.pb.h"

namespace esaas::api {

/// HTML. `closed_at`: the invoice's date.
std::string invoice_page(const model::Invoice& invoice, Time closed_at);

}  // namespace esaas::api
