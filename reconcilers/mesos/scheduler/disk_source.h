#pragma once
// Disks with a source of their own, between the wire and the model. Pure.

#include <optional>

#include "core/model/model.pb.h"
#include "reconcilers/mesos/wire/mesos.pb.h"
#include "reconcilers/plan/offers/disks.h"

namespace esaas::mesos {

using reconcile::equal;
using reconcile::kMountDisk;
using reconcile::kPathDisk;

/// Nothing for a source that can not become a persistent volume (BLOCK, RAW).
std::optional<model::DiskSource> to_disk_source(const wire::Resource::DiskInfo::Source& source);

/// The other way, without the metadata, which the model does not keep.
wire::Resource::DiskInfo::Source to_wire(const model::DiskSource& source);

}  // namespace esaas::mesos
