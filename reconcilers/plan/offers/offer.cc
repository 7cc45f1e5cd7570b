#include "reconcilers/plan/offers/offer.h"

namespace esaas::reconcile {

void add(Quantities& sum, const Quantities& one) {
  sum.cpus_milli += one.cpus_milli;
  sum.mem_mib += one.mem_mib;
  sum.disk_mib += one.disk_mib;
}

Quantities to_quantities(const model::Resources& resources) {
  return {resources.cpus_milli(), resources.mem_mib(), resources.disk_mib()};
}

}  // namespace esaas::reconcile
