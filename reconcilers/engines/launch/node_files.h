#pragma once
// How a node gets its cluster's declared files and its keystore: from its environment when it starts, and later from a
// parcel that the controller leaves in the engine (decision 0054). Pure.
//
// Both are lists of NAME:BASE64 with commas between them. That of the keystore begins with the key that seals it.

#include <cstdint>
#include <string>
#include <string_view>

#include "core/model/model.pb.h"

namespace esaas::es {

struct LaunchInput;

/// Parcels and receipts are index templates that match no index. Their names begin with this.
inline constexpr std::string_view kNodeFilesPrefix = "esaas-files-";
/// The pattern of each is this, and the `files_seq` that it is about.
inline constexpr std::string_view kFilesSeqPrefix = "esaas-files-seq-";

/// What the names of one cluster's templates begin with: a restore or a copy may bring those of another.
std::string node_files_stem(std::uint64_t created_seq);
/// The body of a parcel or a receipt, without its closing brace.
std::string template_head(std::string_view version, std::string_view seq);

std::string packed_files(const model::Content& content);
/// In pieces, since Linux limits each variable to 128 KiB.
void add_files(const model::Content& content, model::LaunchSpec& launch);

/// Shell commands, ending in " && ", that put both in ./conf and leave a loop behind that looks for parcels.
std::string node_files_command(const LaunchInput& input);

}  // namespace esaas::es
