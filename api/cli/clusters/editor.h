#pragma once
// The user's editor: $VISUAL, $EDITOR or vi.

#include <filesystem>
#include <string>

#include "core/base/result.h"

namespace esaas::api::cli {

/// Puts the text into a file of this name in a private folder, and returns when the editor has ended. The folder is the
/// caller's to remove. An editor that fails, as vi does at :cq, is an error, and leaves no folder.
Result<std::filesystem::path> edit_in_editor(const std::string& name, const std::string& text);

}  // namespace esaas::api::cli
