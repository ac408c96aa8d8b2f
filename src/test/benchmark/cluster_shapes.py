"""Generates cluster files of several shapes, each of any size, to show how the cost of a command grows."""
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field

MEMBERS = ("node1", "node2", "node3")
AGENT = "ocf:bench:service"
FENCE_AGENT = "fence_bench"
MONITOR = "operations: {monitor: 60s}"
ROLE_MONITORS = "operations: [{operation: monitor, interval: 60s, role: Promoted}, {operation: monitor, interval: 61s}]"
SERVICES_PER_SITE = 5
CHECKED_PORT = 8080


@dataclass
class Shape:
    """The entries of a cluster file, each as one line of YAML."""

    resources: list[str]
    constraints: list[str] = field(default_factory=list)
    promotable: list[str] = field(default_factory=list)  # the primitives that need a promotion score
    workers: list[str] = field(default_factory=list)

    def to_yaml(self) -> str:
        scores = ", ".join(f"master-{name}: 10" for name in self.promotable)
        nodes = (*MEMBERS, *self.workers)
        hosts = " ".join(nodes)
        device = f'{{primitive: power, agent: "stonith:{FENCE_AGENT}", parameters: {{pcmk_host_list: "{hosts}"}}, {MONITOR}}}'
        lines = ["nodes:",
                 *(f"  {node}: {{attributes: {{{scores}}}}}" for node in nodes),
                 "defaults: {resource: {resource-stickiness: 100}}",
                 "resources:",
                 *(f"  - {resource}" for resource in (device, *self.resources))]
        if self.constraints:
            lines += ["constraints:", *(f"  - {constraint}" for constraint in self.constraints)]
        return "\n".join(lines) + "\n"


def primitive(name: str, settings: str = MONITOR) -> str:
    return f'{{primitive: {name}, agent: "{AGENT}", {settings}}}'


def checked(name: str, port: int) -> str:
    return primitive(name, f'{MONITOR}, checks: {{up: {{tcp: "127.0.0.1:{port}", interval: 60s}}}}')


def group(name: str, members: Iterable[str]) -> str:
    return f"{{group: {name}, members: [{', '.join(members)}]}}"


def clone(name: str, *options: str) -> str:
    monitors = ROLE_MONITORS if "promotable: true" in options else MONITOR
    return f"{{clone: {name}-clone, options: {{{', '.join(options)}}}, of: {primitive(name, monitors)}}}"


def pool(name: str, instances: int, *options: str) -> str:
    return clone(name, f"clone-max: {instances}", f"clone-node-max: {instances}", "globally-unique: true", *options)


def names(size: int) -> list[str]:
    return [f"app{number}" for number in range(size)]


def flow_list(items: Sequence[str]) -> str:
    return f"[{', '.join(items)}]"


def sites(size: int, port: int = CHECKED_PORT) -> Shape:
    """web sites of five services: a group with a check, a promotable database, a cloned proxy and a mailer"""
    shape = Shape([])
    for number in range(max(1, size // SERVICES_PER_SITE)):
        site, database, proxy, mailer = (f"{name}{number}" for name in ("site", "db", "proxy", "mail"))
        shape.resources += [group(site, (primitive(f"address{number}"), checked(f"app{number}", port))),
                            clone(database, "promotable: true"), clone(proxy), primitive(mailer)]
        shape.constraints += [f"{{order: [promote {database}-clone, start {site}]}}",
                              f"{{colocate: {site}, with: {database}-clone, with-role: Promoted, score: INFINITY}}",
                              f"{{order: [start {proxy}-clone, start {site}], kind: Optional}}",
                              f"{{locate: {mailer}, on: {MEMBERS[number % len(MEMBERS)]}, score: 50}}"]
        shape.promotable.append(database)
    return shape


def independent(size: int) -> Shape:
    """services without constraints"""
    return Shape([primitive(name) for name in names(size)])


def long_group(size: int) -> Shape:
    """one group"""
    return Shape([group("all", map(primitive, names(size)))])


def chain(size: int) -> Shape:
    """services that each start after the one before, on its node"""
    shape = independent(size)
    for first, then in zip(names(size), names(size)[1:], strict=False):
        shape.constraints += [f"{{order: [{first}, {then}]}}", f"{{colocate: {then}, with: {first}, score: INFINITY}}"]
    return shape


def star(size: int) -> Shape:
    """services that all start after the first one, on its node"""
    shape = independent(size)
    hub, *others = names(size)
    for name in others:
        shape.constraints += [f"{{order: [{hub}, {name}]}}", f"{{colocate: {name}, with: {hub}, score: INFINITY}}"]
    return shape


def sets(size: int) -> Shape:
    """an order of two sets, of which the first is sequential"""
    shape = independent(size)
    first, second = flow_list(names(size)[:size // 2]), flow_list(names(size)[size // 2:])
    shape.constraints.append(f"{{order-sets: [{first}, {{resources: {second}, sequential: false}}]}}")
    return shape


def many_clones(size: int) -> Shape:
    """clones with an instance on each member"""
    return Shape([clone(name) for name in names(size)])


def many_checks(size: int) -> Shape:
    """services with a health check each"""
    return Shape([checked(name, CHECKED_PORT) for name in names(size)])


def many_nodes(size: int) -> Shape:
    """worker nodes, and one clone that runs on all of them"""
    return Shape([clone("app0")], workers=[f"worker{number}" for number in range(size)])


def plain_pool(size: int) -> Shape:
    """the instances of one clone"""
    return Shape([pool("app0", size)])


def surplus_pool(size: int) -> Shape:
    """the instances of one clone, of which each node runs only one"""
    return Shape([clone("app0", f"clone-max: {size}", "globally-unique: true")])


def group_pool(size: int) -> Shape:
    """the primitives in the instances of one cloned group"""
    instances = size // 2
    options = f"clone-max: {instances}, clone-node-max: {instances}, globally-unique: true"
    return Shape([f"{{clone: pairs, options: {{{options}}}, of: {group('pair', map(primitive, names(2)))}}}"])


def ordered_pool(size: int) -> Shape:
    """the instances of one ordered clone"""
    return Shape([pool("app0", size, "ordered: true")])


def notifying_pool(size: int) -> Shape:
    """the instances of one clone with notifications"""
    return Shape([pool("app0", size, "notify: true")])


def promotable_pool(size: int) -> Shape:
    """the instances of one promotable clone, and a service beside its promoted one"""
    return Shape([pool("app0", size, "promotable: true"), primitive("address")],
                 ["{order: [promote app0-clone, start address]}",
                  "{colocate: address, with: app0-clone, with-role: Promoted, score: INFINITY}"], promotable=["app0:0", "app0:1"])


def interleaved_pool(size: int) -> Shape:
    """the instances of one clone, which each need the instance of another clone on their node"""
    return Shape([clone("storage", "interleave: true"), pool("app0", size, "interleave: true")],
                 ["{order: [storage-clone, app0-clone]}", "{colocate: app0-clone, with: storage-clone, score: INFINITY}"])


SHAPES: dict[str, Callable[[int], Shape]] = {
    "sites": sites, "independent": independent, "group": long_group, "chain": chain, "star": star, "sets": sets,
    "clones": many_clones, "checks": many_checks, "nodes": many_nodes, "pool": plain_pool, "surplus-pool": surplus_pool,
    "group-pool": group_pool, "ordered-pool": ordered_pool, "notifying-pool": notifying_pool, "promotable-pool": promotable_pool,
    "interleaved-pool": interleaved_pool,
}
