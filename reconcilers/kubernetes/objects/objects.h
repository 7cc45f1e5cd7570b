#pragma once
// What the controller needs to know of each kind of object, read from the API's JSON. Plain values. What is missing
// or of another type reads as empty.

#include <boost/json/value.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "reconcilers/kubernetes/config.h"
#include "reconcilers/plan/offers/offer.h"

namespace esaas::kubernetes {

/// A resourceVersion. It changes with much that is of no concern here, so it makes no two objects different.
struct Revision {
  std::string text;
  friend bool operator==(const Revision&, const Revision&) { return true; }
};

struct Meta {
  std::string space;  ///< its namespace
  std::string name;
  std::string uid = {};
  Revision revision = {};
  std::string installation = {};
  std::string platform = {};
  std::string tenant = {};
  std::string place = {};
  std::string overlay = {};    ///< its digest
  bool is_inherited = false;   ///< of an installation that was taken over; `installation` is ours then
  bool is_deleted = false;     ///< and not gone yet
  std::string finalizer = {};  ///< of a deleted one: the first that is not Kubernetes's own
  bool operator==(const Meta&) const = default;
};

struct Namespace {
  Meta meta;
  bool operator==(const Namespace&) const = default;
};

/// A Node. Here that word means a node of a cluster.
struct Machine {
  Meta meta;
  Labels labels;
  std::vector<std::string> taints;  ///< keys of those that keep Pods away
  bool answers = false;             ///< its kubelet reports, so the status of its Pods is current
  bool is_cordoned = false;
  Time ready_since;
  std::int64_t cpus_milli = 0;  ///< allocatable
  std::int64_t mem_mib = 0;
  bool operator==(const Machine&) const = default;
};

struct Volume {
  Meta meta;
  std::string place;  ///< as in its Meta, but also of another installation's
  std::string claim_space;
  std::string claim_name;
  std::string claim_uid;
  std::string policy;
  std::string former_policy;
  std::string storage_class;
  std::int64_t mib = 0;
  boost::json::array terms;  ///< of its node affinity
  bool is_host_path = false;
  bool operator==(const Volume&) const = default;
};

struct Pod {
  Meta meta;
  std::string purpose;
  std::string task;
  std::string affinity;  ///< its digest
  std::string machine;
  std::string phase;
  bool is_unschedulable = false;
  std::string obstacle;  ///< to its start, as a sentence that quotes the scheduler or the kubelet
  std::string reason;    ///< for its end: "OOMKilled", "Evicted"
  std::string message;
  Time ended_at;
  bool is_ready = false;
  bool restarts_itself = false;        ///< so one that has ended may run again
  std::uint32_t restarts = 0;          ///< of its container
  std::uint32_t counted_restarts = 0;  ///< kRestartsAnnotation
  bool is_copy = false;                ///< a backup tool has restored it
  bool has_init_containers = false;
  std::int64_t cpus_milli = 0;  ///< that its main container requests
  std::int64_t mem_mib = 0;

  [[nodiscard]] bool has_ended() const { return phase == "Succeeded" || phase == "Failed"; }
  std::vector<std::string> claims = {};
  bool operator==(const Pod&) const = default;
};

struct Claim {
  Meta meta;
  std::string volume;
  std::string digest;  ///< of the spec that it was made with
  bool is_bound = false;
  std::int64_t requested_mib = 0;
  bool has_its_size = false;  ///< or gets it with its next Pod
  bool operator==(const Claim&) const = default;
};

struct Service {
  Meta meta;
  std::string address;         ///< an IP address, or a balancer's host name if it gives none; empty until it has one
  std::string purpose;         ///< empty for that of a node
  boost::json::object repair;  ///< of that of a place: service_route.h
  boost::json::object guard;   ///< of a balancer: the members of its spec that guard_of sets; else empty
  boost::json::object whole;   ///< of one that is no place's: its spec, labels and annotations
  bool operator==(const Service&) const = default;
};

/// One that is only kept as we declare it: a budget, a quota, a policy.
struct Declared {
  Meta meta;
  boost::json::value spec;
  std::int64_t healthy_pods = 0;      ///< of a budget
  bool has_granted_eviction = false;  ///< of a budget, whose Pod may not show it yet
  bool operator==(const Declared&) const = default;
};

Meta meta_of(const boost::json::value& object);
void read_object(const boost::json::value& object, Namespace& into);
void read_object(const boost::json::value& object, Machine& into);
void read_object(const boost::json::value& object, Volume& into);
void read_object(const boost::json::value& object, Pod& into);
void read_object(const boost::json::value& object, Claim& into);
void read_object(const boost::json::value& object, Service& into);
void read_object(const boost::json::value& object, Declared& into);

/// What the scheduler counts for a Pod.
reconcile::Quantities requests_of(const boost::json::value& pod);

/// Equal but for how the API server writes them back: quantities in other units, and without what is empty.
bool is_same_spec(const boost::json::value& one, const boost::json::value& other);

}  // namespace esaas::kubernetes
