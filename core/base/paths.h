#pragma once
// Paths on the agents, as text: this machine's file system knows nothing of them. Pure.

#include <string>
#include <string_view>

namespace esaas {

/// `path`, below `folder` when it is relative, without empty parts, "." and "..".
std::string normal_path(const std::string& folder, const std::string& path);

/// Of normal paths; a folder is within itself.
bool is_within(std::string_view inner, std::string_view outer);

/// The normal path of "/PATH" or "file:///PATH"; empty for any other address.
std::string local_path_of(std::string_view uri);

}  // namespace esaas
