// The one binary: `serve`, the client commands, the indexer, and the two helpers of the embedded Mesos.

#include "api/cli/cli.h"
#include "api/cli/session.h"
#include "api/serve/serve.h"
#include "reconcilers/mesos/embedded/commands.h"
#include "reconcilers/runtime/indexer/indexer.h"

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
       .indexer =
           [](const std::string& file) { return esaas::indexer::run_indexer(file, esaas::api::cli::wall_clock); },
       .version = kVersion});
}
