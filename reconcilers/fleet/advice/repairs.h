#pragma once
// The requests that checks offer. Private to this folder.

#include "reconcilers/fleet/advice/exam.h"

namespace esaas::advice {

/// By the rules of its kind. The tenant's quota is left to `decide`, which knows the other clusters.
bool is_acceptable(const state::Cluster& cluster, const model::Request& request);
/// For a month; nothing without prices, or for a request that changes no size.
std::optional<double> cost_change(const Input& input, const model::Request& request);

Repair scale_to(const Group& group, double count);
/// A quarter more, for groups that take requests.
Repair more_nodes(const Group& group);
/// Null with several groups of data nodes: an inspection does not tell which of them may take an index.
const Group* only_data_group(const Exam& exam);
/// Twice as much while that still enlarges the heap, then more nodes.
Repair more_memory(const Group& group);
Repair resize_cpu(const Group& group, double cpus_milli);
Repair resize_disk(const Group& group, double bytes);

/// Sets it in each scope that has it, or else as persistent. An empty value removes it.
Repair put_setting(const Exam& exam, const std::string& key, const std::string& value);

// These name as many indices as fit into a request line. The next examination offers the rest.
Repair set_replicas(const Indices& indices, double replicas);
Repair close_indices(const Indices& indices);
Repair set_refresh(const Indices& indices, const std::string& interval);
/// `filter`: "require.box".
Repair clear_filter(const Indices& indices, const std::string& filter);

}  // namespace esaas::advice
