#pragma once
// Brings changed files and keystores to the running nodes, and has the engine reload them (decision 0054). Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void keep_node_files(const View& view, Draft& draft);

}  // namespace esaas::reconcile
