#pragma once
// The description of the API in OpenAPI, as `GET /v1/openapi.yaml` answers it. Made by
// api/describe.py.

#include <string_view>

namespace esaas::api {

extern const std::string_view kDescription;

}  // namespace esaas::api
