package dev.drover.verification;

import static dev.drover.verification.BuiltInChecksTest.reports;

import dev.drover.format.xml.AgentMetadata;
import dev.drover.model.fact.ParameterMistake;
import dev.drover.verification.BuiltInChecksTest.Case;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The cases of {@link BuiltInChecksTest} for fencing targets, disks, addresses and health scores.
 */
final class ClassicMistakes {
  private static final String IPMI = "fence_apc => fence_ipmilan";
  private static final String BOTH_IPMI = "fence_wti => fence_redfish";
  private static final String BOTH_OUTLETS = "fence_wti => fence_apc";
  private static final String ADDRESS_A = ofA("ip: 192.0.2.9");
  private static final String OUTLET =
      primitive("pdu", "stonith:fence_eps", "ip: 192.0.2.8, pcmk_host_map: 'a:1'");
  private static final String WATCHDOG = "option: fencing-watchdog-timeout: -1";
  private static final String NO_FENCING = "option: fencing-enabled: false";
  private static final String SAME_TARGET = "fencing-same-target";
  private static final String MOUNT = "ocf:heartbeat:Filesystem";
  private static final String EXT4 = "device: /dev/vg/lv, directory: /data, fstype: ext4";
  private static final String DISK = primitive("data", MOUNT, EXT4);
  private static final String APP = primitive("app", "ocf:test:app", "home: /opt/app");
  private static final String ON_DISK = "/opt/app => /data/app";
  private static final String ORDER = "{order: [data, app]}";
  private static final String TOGETHER = "{colocate: app, with: data, score: INFINITY}";
  private static final String VIP = primitive("vip", "ocf:heartbeat:IPaddr2", "ip: 192.0.2.10");
  private static final String PING =
      cloneOf("pings", primitive("ping", "ocf:pacemaker:ping", "host_list: gw, multiplier: 150"));
  private static final String PREFERS_A = "{locate: app, on: a, score: 100}";

  private ClassicMistakes() {}

  static Stream<Case> cases() {
    return Stream.of(targets(), levels(), agentKinds(), disks(), parameters(), health(), commands())
        .flatMap(List::stream);
  }

  private static List<Case> targets() {
    return List.of(
        reports(
                SAME_TARGET,
                "off-a",
                IPMI,
                BOTH_IPMI,
                ADDRESS_A,
                ofB("ipaddr: 192.0.2.9, login: other"))
            .unless("ipaddr: 192.0.2.9 => ipaddr: 192.0.2.8")
            .unless(ofA("ipport: 9001")),
        reports(SAME_TARGET, "off-a", IPMI, ADDRESS_A, "list: a => list: a b")
            .unless(ofA("port_as_ip: 1")),
        reports(SAME_TARGET, "off-a", IPMI, "pcmk_host_list: a => ip: 192.0.2.9")
            .unless("{locate: off-a, on: a, score: -INFINITY}"),
        reports(SAME_TARGET, "off-b", "b:2 => a:1,2;b:2").unless("1,2 => 1,3"),
        reports(SAME_TARGET, "off-a", "list: a => list: a b, plug: 1")
            .unless("plug: 1 => plug: dynamic"),
        reports(
                SAME_TARGET,
                "off-a",
                BOTH_OUTLETS,
                ADDRESS_A,
                ofA("port: 2, delay: 5"),
                ofB("ip: 192.0.2.9"))
            .unless(ofB("switch: 2")),
        reports(
                SAME_TARGET,
                "off-b",
                "b:2 => r:2;b:2",
                primitive("r", "ocf:pacemaker:remote", "server: r"))
            .unless("server: r => server: b"),
        reports("fencing-address-missing", "off-a", IPMI)
            .fixed()
            .unless(ofA("pcmk_host_argument: ip"))
            .unless(new ParameterMistake("off-a", "ipadr", false, "")),
        reports("fencing-only-observes", "a", "fence_apc => fence_kdump").unless(OUTLET));
  }

  private static List<Case> agentKinds() {
    String ping = primitive("gate", "stonith:fence_heuristics_ping", "pcmk_host_list: a");
    String separate =
        "fencing: [{node: a, level: 1, devices: [off-a]}, {node: a, level: 2, devices: [gate]}]";
    String storage = "fence_apc => fence_mpath";
    String proxmox = "fence_apc => fence_pve";
    return List.of(
        reports("fencing-only-observes", "a", ping).unless(level(1, "gate, off-a")),
        reports("fencing-only-observes", "a", ping, separate).unless(NO_FENCING),
        reports("fencing-only-observes", "a", "fence_apc => fence_crosslink")
            .butNot("fence_apc => fence_unheard_of"),
        reports("no-fencing-device", "a", "fence_apc => fence_heuristics_ping").unless(WATCHDOG),
        reports("no-fencing-device", "a", ping, level(1, "gate")).unless("[gate] => [gate, off-a]"),
        reports("fencing-shares-power", "a", IPMI, ping, separate).unless("heuristics_ping => eps"),
        reports("fencing-needs-host", "a", proxmox)
            .unless(OUTLET)
            .unless(
                WATCHDOG,
                "fencing: [{node: a, level: 1, devices: [off-a]}, {node: a, level: 2, devices: [watchdog]}]"),
        reports("fencing-needs-host", "a", "fence_apc => fence_virsh", ping, WATCHDOG)
            .unless("virsh => aws"),
        reports("fencing-leaves-services", "off-a", storage)
            .unless(OUTLET, level(1, "off-a, pdu"))
            .unless(DISK, "{colocate: db-clone, with: data, score: INFINITY}"),
        reports("pair-never-fails-over", "off-a", "fence_apc => fence_brocade")
            .unless("brocade => pve"),
        reports("parameter-missing", "off-a", proxmox, ofA("pve_node_auto: 1"))
            .unless(ofA("password_script: /bin/secret")),
        reports("parameter-missing", "off-a", proxmox, ofA("password_script: /bin/secret"))
            .unless(ofA("pve_node: host1")),
        reports("parameter-invalid", "off-a", proxmox).unless(ofA("plug: 101")),
        reports(
                "check-asks-floating-address",
                "db",
                VIP,
                "primitive: db => primitive: db\n      checks: {up: {http: 'http://192.0.2.10/up'}}")
            .unless("//192.0.2.10 => //127.0.0.1")
            .unless("/up' => /up', role: Promoted"));
  }

  private static List<Case> levels() {
    return List.of(
        reports("fencing-device-omitted", "a", IPMI, ADDRESS_A, OUTLET, level(2, "pdu")).fixed(),
        reports("fencing-device-omitted", "a", IPMI, ADDRESS_A, OUTLET, level(1, "pdu")).fixed(),
        reports("fencing-device-omitted", "a", OUTLET, level(1, "off-a"))
            .unless("[off-a] => [off-a, pdu]")
            .unless("[off-a] => [off-b]"),
        reports("fencing-shares-power", "a", IPMI, level(2, "off-a")).fixed().unless(OUTLET),
        reports("fencing-shares-power", "a", IPMI, level(1, "off-a"), "node: a => pattern: a")
            .unless(OUTLET),
        reports("fencing-cuts-one-supply", "a", ADDRESS_A, OUTLET)
            .unless(level(1, "off-a, pdu"))
            .unless(IPMI),
        reports(
                "no-fencing-device",
                "a",
                WATCHDOG,
                "{locate: off-a, on: b, score: -INFINITY}",
                level(1, "off-a"))
            .unless(level(1, "off-a") + " => ")
            .unless("[off-a]} => [off-a]}, {node: a, level: 2, devices: [watchdog]}"),
        reports("watchdog-unknown", "a", WATCHDOG, "list: a => list: x", "witnesses: [w]")
            .unless("  a:\n =>   a: {watchdog: 10s}\n"));
  }

  private static List<Case> disks() {
    String volume = primitive("vg", "ocf:heartbeat:LVM-activate", "vgname: vg");
    return List.of(
        reports("disk-not-colocated", "app", DISK, APP, ORDER)
            .fixed()
            .unless(
                "{colocate: app, with: web, score: INFINITY}",
                "{colocate: data, with: ip, score: INFINITY}")
            .unless(
                "{locate: app, on: a, score: -INFINITY}", "{locate: data, on: a, score: -INFINITY}")
            .butNot(group(DISK, primitive("server", "lsb:server", "")), APP, "{order: [g, app]}"),
        reports("disk-not-colocated", "app", DISK, APP, ON_DISK)
            .fixed()
            .unless("/data/app => /database"),
        reports("disk-not-colocated", "site", DISK, "/data => /var/lib/web")
            .fixed()
            .unless("/var/lib/web => /var/lib"),
        reports(
                "disk-not-colocated",
                "app",
                DISK,
                APP,
                ORDER,
                "{colocate: app, with: data, score: 50}")
            .unless("score: 50 => score: INFINITY"),
        reports(
                "disk-not-colocated",
                "g",
                group(DISK, APP),
                "{order: [promote db-clone, start g]}",
                "test:database => linbit:drbd")
            .fixed()
            .unless("linbit:drbd => test:database"),
        reports("disk-not-ordered", "app", DISK, APP, TOGETHER)
            .fixed()
            .unless("{order: [data, site]}", "{order: [web, app]}"),
        reports("disk-not-ordered", "app", DISK, APP, TOGETHER, "{order: [app, data]}")
            .unless("[app, data] => [data, app]"),
        reports("disk-not-ordered", "app", cloneOf("mounts", DISK), "ext4 => nfs", APP, ON_DISK)
            .fixed(),
        reports("disk-not-ordered", "app", group(APP, VIP, DISK))
            .fixed()
            .unless("test:app => test:multipathd")
            .unless("test:app => test:nfsserver", "ext4 => nfs"),
        reports("disk-not-ordered", "data", group(DISK, volume, APP)).fixed(),
        reports("disk-without-service", "data", DISK).unless(APP, TOGETHER).unless(APP, ORDER),
        reports("disk-in-clone", "data", cloneOf("mounts", DISK)).unless("ext4 => nfs"),
        reports("disk-mounted-twice", "logs", DISK, primitive("logs", MOUNT, EXT4))
            .unless("ext4 => nfs")
            .unless("{colocate: logs, with: data, score: INFINITY}"));
  }

  private static List<Case> parameters() {
    return List.of(
        reports("address-invalid", "vip", VIP, "2.10 => 2.10/24").fixed(),
        reports("address-invalid", "vip", VIP, "2.10 => 2.300")
            .fixed()
            .unless("192.0.2.300 => '2001:DB8::1'"),
        reports("address-invalid", "vip", VIP, "2.10 => 2.10, cidr_netmask: /24")
            .fixed()
            .unless("/24 => 255.255.255.0"),
        reports("address-reserved", "vip", VIP, "2.10 => 2.255, cidr_netmask: 24")
            .fixed()
            .unless("mask: 24 => mask: 23")
            .unless("mask: 24 => mask: 31"),
        reports("address-reserved", "vip", VIP, "2.10 => 2.64, cidr_netmask: 255.255.255.192")
            .fixed(),
        reports("address-of-fencing-device", "vip", VIP, ofA("ip: 192.0.2.10"))
            .fixed()
            .unless("fence_apc => fence_vmware_rest"),
        reports("address-of-fencing-device", "vip", VIP, IPMI, ofA("ip: 192.0.2.10"))
            .butNot(VIP, IPMI, ADDRESS_A),
        reports("fencing-address-invalid", "off-a", ofA("ip: 192.0.2.333"))
            .fixed()
            .unless("192.0.2.333 => pdu.example.org"),
        reports("fencing-address-invalid", "off-a", ofA("ipaddr: 192.0.2.9/24")).fixed(),
        reports("retry-after-expiry", "web", "critical: true => x-drover-retry-after: 3h")
            .unless("3h => 1h")
            .unless(", failure-timeout: 2h => "),
        reports(
                "retry-prevented",
                "web",
                "critical: true => x-drover-retry-after: 10s",
                "monitor: 30s => monitor: {interval: 30s, on-fail: stop}, start: {on-fail: stop}")
            .unless("30s, on-fail: stop => 30s")
            .unless(", start: {on-fail: stop} => "),
        reports("address-duplicate", "copy", VIP, VIP.replace("vip", "copy"))
            .unless("2.10 => 2.10, nic: lo"),
        reports("address-not-colocated", "vip", VIP, APP, "{order: [vip, app]}")
            .fixed()
            .unless("{colocate: vip, with: site, score: INFINITY}"),
        reports("address-not-colocated", "vip", VIP, "{order: [promote db-clone, start vip]}")
            .fixed(),
        reports("parameter-invalid", "off-a", requiring("second"), ofA("wait: 5s")).fixed(),
        reports("parameter-invalid", "off-a", requiring("select", "5", "long"), ofA("wait: lng"))
            .unless("lng => LONG"),
        reports(
                "parameter-invalid",
                "pg",
                requiring("integer"),
                primitive("pg", "ocf:drover:pgsql-rejoin", "wait: 5s"))
            .unless("wait: 5s => wait: 5"),
        reports(
                "parameter-invalid",
                "pg",
                requiring("select", "5", "strict"),
                primitive("pg", "ocf:drover:pgsql-rejoin", "wait: Strict"))
            .unless("Strict => strict"));
  }

  private static List<Case> health() {
    String weak = "health-below-stickiness";
    return List.of(
        reports(
                weak,
                "app",
                APP,
                PREFERS_A,
                "option: node-health-strategy: progressive",
                "option: node-health-red: -150",
                "checks: {up: {command: x}}",
                "option: node-health-base: 1000")
            .fixed()
            .unless("score: 100 => score: 40"),
        reports(
                weak,
                "app",
                APP,
                PREFERS_A,
                "{locate: app, where: {attribute: lag, more-than: 9}, score: -150}")
            .unless("score: 100 => score: 40"),
        reports(
                weak,
                "app",
                APP,
                PREFERS_A,
                PING,
                "{locate: app, where: {attribute: pingd, defined: true}, score-attribute: pingd}")
            .fixed()
            .unless("score: 100 => score: 40"),
        reports(
                "ping-bans-all-nodes",
                "ping",
                PING,
                "{locate: site, where: {attribute: pingd, less-than: 1}, score: -INFINITY}")
            .unless("gw => gw dns")
            .unless("less-than: 1 => defined: false"),
        reports(
                "mark-needs-pair",
                "",
                NO_FENCING,
                "critical: true => x-drover-safe-to-run-twice: true",
                "witnesses: [w]")
            .unless("[w] => []"));
  }

  /** Clusters in which the obvious command would not help, or would do harm. */
  private static List<Case> commands() {
    return List.of(
        reports("fencing-disabled", "", NO_FENCING, "list: a => list: x", "witnesses: [w]")
            .butNot(),
        reports(
                "no-stickiness",
                "db-clone",
                "primitive: db => primitive: db\n      options: {resource-stickiness: 0}")
            .fixed(),
        reports(
                "failures-never-expire",
                "site",
                "failure-timeout: 2h => failure-timeout: 0, x-drover-retry-after: 0")
            .fixed(),
        reports(
                "all-nodes-red",
                "",
                "option: node-health-strategy: migrate-on-red",
                "stickiness: 100 => stickiness: 20000",
                "checks: {up: {command: x}}")
            .fixed());
  }

  /** Returns the metadata of an agent that requires the parameter {@code wait}. */
  static AgentMetadata requiring(String type, String... values) {
    AgentMetadata.Parameter wait =
        new AgentMetadata.Parameter(
            "wait", Set.of(AgentMetadata.Flag.REQUIRED), type, null, null, List.of(values), "");
    return new AgentMetadata("", "", "", List.of(wait), List.of());
  }

  private static String ofA(String parameters) {
    return "pcmk_host_list: a => " + parameters + ", pcmk_host_list: a";
  }

  private static String ofB(String parameters) {
    return "\"b:2\" => \"b:2\", " + parameters;
  }

  private static String level(int index, String devices) {
    return "fencing: [{node: a, level: %d, devices: [%s]}]".formatted(index, devices);
  }

  private static String primitive(String name, String agent, String parameters) {
    return "resource: {primitive: %s, agent: '%s', parameters: {%s}, operations: {monitor: 10s}}"
        .formatted(name, agent, parameters);
  }

  private static String group(String... members) {
    return "resource: {group: g, members: [%s]}"
        .formatted(String.join(", ", members).replace("resource: ", ""));
  }

  private static String cloneOf(String name, String member) {
    return "resource: {clone: %s, of: %s}".formatted(name, member.replace("resource: ", ""));
  }
}
