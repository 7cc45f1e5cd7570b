#pragma once
// A sample as bytes (README.md). Its time is in the key. Pure.

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/signals/sample.h"

namespace esaas::store {

std::string encode_sample(const signals::Sample& sample);
/// Errors: kDataLoss.
Result<signals::Sample> decode_sample(Time at, std::string_view bytes);

}  // namespace esaas::store
