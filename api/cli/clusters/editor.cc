#include "api/cli/clusters/editor.h"

#include <cstdlib>
#include <fstream>

#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::api::cli {

Result<std::filesystem::path> edit_in_editor(const std::string& name, const std::string& text) {
  std::error_code error;
  std::string folder = (std::filesystem::temp_directory_path(error) / "esaas-edit-XXXXXX").string();
  if (::mkdtemp(folder.data()) == nullptr) return fail(ErrorCode::kInvalidArgument, "cannot create " + folder);
  std::filesystem::path file = std::filesystem::path(folder) / name;
  const bool is_written = (std::ofstream(file) << text).flush().good();
  // The variables may have options, as in "code --wait".
  const std::string command = R"(eval "${VISUAL:-${EDITOR:-vi}}" )" + es::shell_word(es::shell_word(file.string()));
  // NOLINTNEXTLINE(cert-env33-c,concurrency-mt-unsafe): it is the user's own command, and there is one thread
  if (is_written && std::system(command.c_str()) == 0) return file;
  std::filesystem::remove_all(folder, error);
  return fail(ErrorCode::kInvalidArgument, is_written ? "the editor failed, so nothing was changed; $EDITOR names it"
                                                      : "cannot write " + file.string());
}

}  // namespace esaas::api::cli
