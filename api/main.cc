// The one binary: `serve`, the client commands, and the two helpers of the embedded Mesos.

#include "api/cli/cli.h"
#include "api/serve/serve.h"
#include "reconcilers/mesos/embedded/commands.h"

namespace {

constexpr const char* kVersion = ESAAS_VERSION;

}  // namespace

int main(int argc, char** argv) {
  return esaas::api::cli::run(
      argc, argv,
      {.serve = [](const std::string& config_file,
                   bool check_only) { return esaas::api::serve(config_file, check_only, kVersion); },
       .embedded_mesos = esaas::embedded::run_embedded_mesos,
       .task_supervisor = esaas::embedded::run_task_supervisor,
       .version = kVersion});
}
