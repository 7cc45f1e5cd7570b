"""Invoices from nothing but the events that the log tells, in exact fractions. It shares no code and no method with the
program: it goes through time from one event to the next, and adds up what is in use in between.
"""

import collections
import itertools
from datetime import datetime, timedelta
from fractions import Fraction
from zoneinfo import ZoneInfo

HOUR_US = 3_600_000_000
KINDS = ("cpu", "memory", "storage", "ssd", "cluster")
PER_UNIT = {"cpu": 1000, "memory": 1024, "storage": 1024, "ssd": 1024, "cluster": 1}
PRICES = {"cpu": "cpu_hour_nanos", "memory": "memory_gib_hour_nanos", "storage": "storage_gib_hour_nanos",
          "ssd": "ssd_gib_hour_nanos", "cluster": "cluster_hour_nanos"}
ENDS = ("failed", "finished", "killed", "error", "gone")
EPOCH = datetime.fromisoformat("1970-01-01T00:00:00+00:00")


def to_us(text):
    return (datetime.fromisoformat(text.replace("Z", "+00:00")) - EPOCH) // timedelta(microseconds=1)


def moment_of(event):
    """What ended while nobody controlled is told later."""
    return to_us(event.get("task_status_changed", {}).get("ended_at") or event["time_at"])


class Books:
    """Prices, terms and bookings, each with its moment."""

    def __init__(self, events):
        self.lists, self.terms, self.bookings = [], collections.defaultdict(list), collections.defaultdict(list)
        for event in events:
            us = to_us(event["time_at"])
            if "price_list_published" in event:
                one = event["price_list_published"]["price_list"]
                self.lists.append((to_us(one["effective_at"]), event["seq"], one))
            elif "billing_terms_set" in event:
                self.terms[event["billing_terms_set"]["tenant"]].append((us, event["billing_terms_set"]["after"]))
            elif "booking_made" in event:
                self.bookings[event["booking_made"]["booking"]["tenant"]].append((us, event["booking_made"]["booking"]))

    def price_list(self, tenant, us):
        for owner in (tenant, ""):
            known = [(begin, seq, one) for begin, seq, one in self.lists if one["tenant"] == owner and begin <= us]
            if known:
                return max(known, key=lambda item: item[:2])[2]
        return None

    def terms_before(self, tenant, us):
        return next((terms for at, terms in reversed(self.terms[tenant]) if at < us), {})

    def month_begins(self, tenant, year, month):
        """At midnight of the zone that was set before the month had begun anywhere."""
        midnight = datetime(year + (month - 1) // 12, (month - 1) % 12 + 1, 1)
        utc = to_us(midnight.isoformat() + "Z")
        zone = self.terms_before(tenant, utc - 14 * HOUR_US + 1).get("time_zone") or "UTC"
        return (midnight.replace(tzinfo=ZoneInfo(zone)) - EPOCH) // timedelta(microseconds=1)


class Fleet:
    """What is in use now."""

    def __init__(self):
        self.clusters = {}

    def apply(self, event):
        name, payload = event["cluster"], event[event["kind"]]
        if event["kind"] == "cluster_created":
            groups = {group["name"]: group for group in payload["spec"]["node_groups"]}
            self.clusters[name] = {"tenant": event["tenant"], "groups": groups, "nodes": {}}
        elif event["kind"] == "cluster_deleted":
            self.clusters.pop(name, None)
        if name not in self.clusters or "node" not in payload:
            return
        nodes = self.clusters[name]["nodes"]
        if event["kind"] == "node_added":
            nodes[payload["node"]] = {"group": self.clusters[name]["groups"][payload["group"]], "runs": None}
        elif event["kind"] == "node_removed":
            nodes.pop(payload["node"], None)
        elif event["kind"] == "place_intended":
            nodes[payload["node"]]["place"] = payload["place"]
        elif event["kind"] == "place_reserved":
            nodes[payload["node"]]["disk"] = True
        elif event["kind"] == "task_status_changed" and payload["node"] in nodes:
            node = nodes[payload["node"]]
            if payload["state"] == "running":
                node["runs"] = payload["task_id"]
            elif payload["state"] in ENDS and node["runs"] == payload["task_id"]:
                node["runs"] = None

    @staticmethod
    def factor(cluster, prices):
        nodes = cluster["nodes"].values()
        zones = {node["place"]["zone"] for node in nodes if node.get("disk") and "data" in node["group"]["roles"]}
        masters = sum(node["runs"] is not None and node["group"]["roles"] == ["master"] for node in nodes)
        return max([row["factor_permille"] for row in prices["high_availability"]
                    if len(zones) >= row["zones"] and masters >= row["dedicated_masters"]], default=1000)

    def in_use(self, cluster, prices):
        factor = self.factor(cluster, prices)
        yield "cluster", 1, 1000
        for node in cluster["nodes"].values():
            size = node["place"]["resources"] if "place" in node else {}
            if node["runs"]:
                yield "cpu", size["cpus_milli"], factor
                yield "memory", size["mem_mib"], factor
            if node.get("disk"):
                yield "ssd" if node["group"]["disk_type"] in prices["ssd_disk_types"] else "storage", size["disk_mib"], factor


def rounded(amount):
    return round(amount)  # of a fraction: half to even


def cost(quantity, kind, prices, factor):
    nanos = Fraction(quantity * prices["prices"][PRICES[kind]] * factor, PER_UNIT[kind] * HOUR_US * 1000)
    return rounded(nanos * 10 ** prices["minor_digits"] / 10 ** 9)


def use_by_month(events, books, year, tenants):
    """{(tenant, month): {(cluster, kind, price list, factor): quantity}}"""
    begins = {tenant: [books.month_begins(tenant, year, month) for month in range(1, 14)] for tenant in tenants}
    cuts = sorted({us for moments in begins.values() for us in moments} | {begin for begin, _, _ in books.lists})
    fleet, used, last = Fleet(), collections.defaultdict(collections.Counter), None
    # A late word comes after all that the log had told by then.
    for event in sorted(events, key=lambda one: (moment_of(one), one["seq"])):
        us = moment_of(event)
        bounds = [last, *(cut for cut in cuts if last is not None and last < cut < us), us]
        for begin, end in itertools.pairwise(bounds):
            for name, cluster in fleet.clusters.items() if end != begin else ():
                prices = books.price_list(cluster["tenant"], begin)
                month = sum(moment <= begin for moment in begins[cluster["tenant"]])
                for kind, amount, factor in fleet.in_use(cluster, prices):
                    used[cluster["tenant"], month][name, kind, prices["id"], factor] += amount * (end - begin)
        last = us
        fleet.apply(event)
    return used


def invoice(books, tenant, year, month, quantities):
    """The lines of use, what is added to them, and the total."""
    begin, end = (books.month_begins(tenant, year, number) for number in (month, month + 1))
    lists = {one["id"]: (effective, one) for effective, _, one in books.lists}
    order = sorted(quantities, key=lambda key: (key[0], KINDS.index(key[1]), lists[key[2]][0], key[3]))
    lines = {key: (quantities[key], cost(quantities[key], key[1], lists[key[2]][1], key[3])) for key in order}
    terms, added = books.terms_before(tenant, end), []
    total = sum(amount for _, amount in lines.values())

    def add(kind, amount):
        nonlocal total
        if amount != 0:
            added.append((kind, amount))
            total += amount

    for free in terms.get("free_use", []):
        left, saved = free["hours"] * PER_UNIT[free["kind"]] * HOUR_US, 0
        for key, (quantity, amount) in lines.items():
            if key[1] == free["kind"] and amount != 0:
                part = min(left, quantity)
                saved += amount if part == quantity else cost(part, key[1], lists[key[2]][1], key[3])
                left -= part
        add("free_use", -saved)
    add("discount", -rounded(Fraction(total * terms.get("discount_ppm", 0), 10 ** 6)))
    add("minimum", max(0, terms.get("minimum_minor", 0) - total))
    for us, booking in books.bookings[tenant]:
        if begin <= us < end:
            add("credit" if booking["amount_minor"] < 0 else "charge", booking["amount_minor"])
    net = total
    for tax in terms.get("taxes", []):
        add("tax", rounded(Fraction(net * tax["rate_ppm"], 10 ** 6)))
    return lines, added, total
