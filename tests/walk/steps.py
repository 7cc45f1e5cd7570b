"""The table of steps, and the choice among them. A feature joins the walk by a function and a row here.

A step raises NotNow before it has done anything, or Refused; it does not wait for what it began. Weights are low for steps that
start Java, and high for those that seldom apply.
"""

import random

import faults
import kubernetes_faults
import old_nodes
import operations
import owners
from journal import ACCEPTED, REFUSED
from world import NotNow, Refused

STEPS = {
    operations.scale: 3, operations.resize: 1.5, operations.restart: 1.5, operations.configure: 1, operations.upgrade: 1,
    operations.suspend: 1.5, operations.resume: 12, operations.proxies: 2, operations.evacuate: 2,
    operations.groups: 2, operations.constrain: 1.5, operations.redefine: 1.5,
    operations.label: 1, operations.settings: 3, operations.replicas: 4, operations.index_settings: 2,
    operations.close_index: 2, operations.open_indices: 3, operations.policies: 3,
    operations.lifecycle: 3, operations.content: 3, operations.job: 3, operations.limit: 1.5,
    operations.register_repository: 2, operations.take_snapshot: 5, operations.delete_snapshot: 2,
    operations.restore_snapshot: 12, operations.restore_over_open_index: 1,
    operations.create_spare: 8, operations.copy: 20, operations.switch: 8, operations.force_switch: 5, operations.limit_copy: 1, operations.release: 1.5,
    operations.detach: 1, operations.move_clients: 8,
    operations.protect: 2, operations.retention: 1, operations.delete_and_keep: 1.5, operations.undelete: 10,
    operations.delete_unused: 2, operations.restore_kept: 4, operations.purge_kept: 4, operations.give_up_node: 30,
    operations.security: 1.5, operations.users: 5, operations.replace_authority: 4,
    operations.cancel: 4, operations.pause: 2, operations.undo: 4, operations.look_around: 4,
    operations.campaign: 1, operations.freeze: 1, operations.move: 8,
    old_nodes.move: 8, old_nodes.tend: 60,
    faults.kill_node: 4, faults.kill_proxy: 1.5, faults.kill_gateway: 1, faults.kill_controller: 3, faults.kill_master: 1.5, faults.kill_agent: 1.5,
    faults.cut_off_agent: 1, faults.power_off: 1.5, faults.drain: 3, faults.plan_maintenance: 0.7,
    faults.fill_agent_disk: 2, faults.fill_log_disk: 1,
    kubernetes_faults.delete_pod: 3, kubernetes_faults.delete_place: 1.5, kubernetes_faults.cordon: 3, kubernetes_faults.power_off: 1.5,
    kubernetes_faults.kill_api_server: 1,
    owners.create_index: 5, owners.delete_index: 3, owners.add_field: 2, owners.alias: 2, owners.flush: 2, owners.search: 2,
    owners.set_replicas: 2, owners.close_index: 1.5, owners.block_writes: 1.5, owners.restrict_allocation: 2,
    owners.create_uncopyable_index: 1,
}
DRAWS_MAX = 200


def name_of(step):
    return f"{step.__module__}.{step.__name__}"


def fits(step, world):
    if step is operations.move:
        return world.kubernetes and world.lab
    if step.__module__ == "faults" and step not in (faults.kill_node, faults.kill_controller):
        return not world.kubernetes
    return step.__module__ != "kubernetes_faults" or world.kubernetes


def take_step(world, seed, number, left_out=()):
    """Each step has dice of its own, so a repeated walk that takes another turn once is back on its track afterwards."""
    table = {step: weight for step, weight in STEPS.items() if not name_of(step).startswith(tuple(left_out)) and fits(step, world)}
    for draw in range(DRAWS_MAX):
        dice = random.Random(f"{seed}/{number}/{draw}")
        [step] = dice.choices(list(table), list(table.values()))
        try:
            step(world, dice.choice(world.services), dice)
            return world.journal.step(name_of(step), ACCEPTED)
        except Refused:
            return world.journal.step(name_of(step), REFUSED)
        except NotNow:
            continue
    raise AssertionError(f"none of {DRAWS_MAX} steps applies")
