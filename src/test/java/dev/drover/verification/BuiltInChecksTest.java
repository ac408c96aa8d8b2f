package dev.drover.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.drover.format.InputException;
import dev.drover.format.yaml.DiagnosticCatalogue;
import dev.drover.levels.TestLevel;
import dev.drover.model.fact.AdvisedTimeout;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.MigratedAgent;
import dev.drover.model.fact.MissingAgent;
import dev.drover.model.fact.MissingSecretFile;
import dev.drover.model.fact.MountedAtBoot;
import dev.drover.model.fact.ParameterMistake;
import dev.drover.model.fact.ReportedUnit;
import dev.drover.model.fact.ShellDependentMount;
import dev.drover.model.fact.SignerRestartPolicy;
import dev.drover.model.fact.SiteNodeTimeout;
import dev.drover.model.fact.StartedByOtherUnit;
import dev.drover.model.fact.StartsAtBoot;
import dev.drover.model.fact.UnfencedDrbd;
import dev.drover.model.fact.Voters;
import dev.drover.model.fact.WithoutReach;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.StageNames;
import dev.drover.verification.SuggestionFollower.Change;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests each built-in check with a mistake that it reports, and a similar cluster that it accepts.
 */
class BuiltInChecksTest {
  private static final List<DiagnosticCatalogue.Entry> EXPLANATIONS =
      DiagnosticCatalogue.FINDINGS.read();

  private static final String WEB_SIGNS = ofWeb("x-drover-handover-margin: 5s");
  private static final String DB_SIGNS =
      "promotable: true => promotable: true, x-drover-handover-margin: 5s";
  private static final String ICON_FOLLOWER =
      checkOfDb("block-time: icon").replace("command: x", "http: \"http://127.0.0.1:9000/api/v3\"");
  private static final String ETHEREUM_FOLLOWER =
      checkOfDb("block-time: ethereum, genesis-time: 1606824023");
  private static final String WEB_READS_BLOCKS = checkOfWeb("block-time: cometbft");
  private static final String BACKUP_CLIENT =
      "resource: {primitive: spare, agent: \"lsb:p\", checks: {up: {command: x, block-time: cometbft}}}";
  private static final String AVOIDS_SITE = "{colocate: spare, with: site, score: -INFINITY}";
  private static final String REMOTE_SIGNER = "x-drover-remote-signer: true";
  private static final String WITH_ADDRESS =
      besideMargin("x-drover-validator-address: hx" + "a".repeat(40));
  private static final String WITH_WATERMARK =
      besideMargin("x-drover-watermark-program: /bin/mark");
  private static final String SHORT_TIMEOUTS =
      "defaults: => defaults:\n  operation: {timeout: 20s}";
  private static final String NO_FENCING = "option: fencing-enabled: false";
  private static final String NO_EFFECT = "setting-without-effect";
  private static final String CLONED_UNIT =
      "resource: {clone: c, options: {clone-max: 2}, of: {primitive: p, agent: \"systemd:p\"}}";
  private static final String NO_FAILOVER = "pair-never-fails-over";
  private static final String MARK_WEB =
      "critical: true => critical: true, x-drover-safe-to-run-twice: true";

  /** Leaves only services that are safe to run twice. */
  private static final List<Object> ALL_MARKED =
      List.of(
          NO_FENCING,
          MARK_WEB,
          "primitive: ip, => primitive: ip, options: {x-drover-safe-to-run-twice: true},",
          "    options: {promotable: true}\n => ",
          "primitive: db => primitive: db\n      options: {x-drover-safe-to-run-twice: true}",
          "with-role: Promoted,  => ",
          "promote db-clone => db-clone");

  private static final String WATCHDOG = "option: fencing-watchdog-timeout: -1";
  private static final String LEVELS =
      "fencing: [{node: a, level: 1, devices: [off-a]}, {node: a, level: 2, devices: [watchdog]}]";
  private static final String IPMI = "fence_apc => fence_ipmilan";
  private static final String VIRTUAL = "fence_apc => fence_virsh";
  private static final String THIRD_NODE = "  b:\n =>   b:\n  c:\n";
  private static final String OUTLET =
      "resource: {primitive: pdu, agent: \"stonith:fence_apc\", parameters: {pcmk_host_list: a}}";
  private static final String PING =
      "resource: {primitive: ping, agent: \"ocf:pacemaker:ping\", parameters: {host_list: x y}}";
  private static final String SECOND_GROUP =
      "resource: {group: g, members: [{primitive: p, agent: \"lsb:p\"}]}";
  private static final String MOVES_IMPORTANT = "moves-important-service";
  private static final String HELPER =
      "resource: {primitive: helper, agent: \"lsb:p\", options: {priority: 1}, operations: {monitor: 5s}}";
  private static final String EXPORTER =
      "resource: {primitive: exporter, agent: \"lsb:e\", options: {critical: false}, operations: {monitor: 5s, stop: {on-fail: block}}}";
  private static final String BESIDE_SITE = "{colocate: exporter, with: site, score: INFINITY}";
  private static final String WITH_PROMOTED =
      "{colocate: helper, with: db-clone, with-role: Promoted, score: INFINITY}";
  private static final String IMPORTANT_DB = "promotable: true => promotable: true, priority: 10";
  private static final String ROLE_COMMANDS =
      "resource: {clone: signers, options: {promotable: true}, of: {primitive: signer, agent: \"systemd:s\", roles: {promote: p, demote: d, query: q}}}";
  private static final String NO_EXPIRY = ", failure-timeout: 2h => , x-drover-retry-after: 0";
  private static final String NODE_CHECK = "checks: {uplink: {command: \"true\"}}";
  private static final String RED_BANS = "option: node-health-strategy: migrate-on-red";
  private static final String PROGRESSIVE = "option: node-health-strategy: progressive";
  private static final String ORDER = "{order: [promote db-clone, start site]} => ";
  private static final String NO_ORDER = ORDER + "{order: [db-clone, site]}";
  private static final String PROXY =
      "resource: {clone: proxy, of: {primitive: p, agent: \"lsb:p\", options: {migration-threshold: 0}, operations: {monitor: 5s}}}";
  private static final String NEEDS_PACEMAKER = "agent-needs-pacemaker";
  private static final MigratedAgent MIGRATED = new MigratedAgent("ip", List.of(), List.of());
  private static final Voters PAIR = new Voters(List.of("a", "b"), List.of(), false);
  private static final Voters WITH_WITNESS = new Voters(List.of("a", "b"), List.of("w"), false);

  /**
   * A mistake.
   *
   * @param changes edits of {@link SafeCluster}, and reported facts
   * @param harmless further changes, with each of which the check is silent
   */
  record Case(
      String check,
      String subject,
      List<Object> changes,
      List<List<Object>> harmless,
      boolean isFixedByCommand) {
    /** Adds changes after which the check is silent. */
    Case unless(Object... further) {
      List<Object> all = new ArrayList<>(changes);
      all.addAll(List.of(further));
      return butNot(all.toArray());
    }

    /** Adds other changes of the safe cluster, for which the check is silent. */
    Case butNot(Object... other) {
      return new Case(
          check,
          subject,
          changes,
          Stream.concat(harmless.stream(), Stream.of(List.of(other))).toList(),
          isFixedByCommand);
    }

    /** Adds that the finding suggests a command. Any command is followed, even without this. */
    Case fixed() {
      return new Case(check, subject, changes, harmless, true);
    }
  }

  static Case reports(String check, String subject, Object... changes) {
    return new Case(check, subject, List.of(changes), List.of(), false);
  }

  private static Object[] allMarked(Object... further) {
    return Stream.concat(ALL_MARKED.stream(), Stream.of(further)).toArray();
  }

  private static String ofWeb(String options) {
    return "critical: true => " + options;
  }

  private static String besideMargin(String option) {
    return "margin: 5s => margin: 5s, " + option;
  }

  private static String checkOfWeb(String settings) {
    return "monitor: 30s} => monitor: 30s}, checks: {up: {command: x, " + settings + "}}";
  }

  private static String checkOfDb(String settings) {
    return "primitive: db => primitive: db\n      checks: {up: {command: x, " + settings + "}}";
  }

  private static String stopOfWeb(String options) {
    return "monitor: 30s => monitor: 30s, stop: {" + options + "}";
  }

  private static String ban(String resource, String node, String further) {
    return "{locate: %s, on: %s, score: -INFINITY%s}".formatted(resource, node, further);
  }

  private static ReportedUnit unit(String type, String start, String stop, long stopTimeoutMs) {
    return new ReportedUnit(
        "web", "a", type, false, " " + start + " ;", " " + stop + " ;", stopTimeoutMs);
  }

  private static ReportedUnit mainUnit(String killMode, String command) {
    String commands = " " + command + " ;";
    return new ReportedUnit(
        "web", "a", "simple", false, commands, "", 0, false, killMode, commands);
  }

  private static final List<Case> CASES =
      List.of(
          reports("fencing-disabled", "", NO_FENCING).fixed().unless(PAIR).unless("witnesses: []"),
          reports("fencing-disabled", "", NO_FENCING, "witnesses: [w]").fixed(),
          reports(NO_FAILOVER, "", NO_FENCING).fixed().unless("witnesses: [w]").unless(THIRD_NODE),
          reports(NO_FAILOVER, "", NO_FENCING, "witnesses: []").fixed().unless(WITH_WITNESS),
          reports(NO_FAILOVER, "", NO_FENCING, MARK_WEB, PAIR)
              .butNot(allMarked(PAIR))
              .butNot(MARK_WEB, PAIR),
          reports(NO_FAILOVER, "", allMarked(PAIR, new WithoutReach("a")))
              .butNot(allMarked(WITH_WITNESS, new WithoutReach("a"))),
          reports(NO_FAILOVER, "", allMarked(PAIR, THIRD_NODE)).butNot(allMarked(THIRD_NODE)),
          reports(NO_FAILOVER, "off-a", "fence_apc => fence_scsi")
              .unless(WITH_WITNESS)
              .butNot(PAIR),
          reports(
                  NO_FAILOVER,
                  "off-a",
                  "primitive: off-a => primitive: off-a, options: {provides: unfencing}",
                  PAIR)
              .unless(NO_FENCING),
          reports("quorum-ignored", "", "option: no-quorum-policy: ignore")
              .fixed()
              .butNot("option: no-quorum-policy: freeze"),
          reports("quorum-ignored", "", "option: no-quorum-policy: ignore", "witnesses: []")
              .fixed(),
          reports(
                  "setting-without-effect",
                  "web",
                  "critical: true}, => critical: true}, utilization: {cpu: 1},")
              .unless("option: placement-strategy: utilization"),
          reports("setting-without-effect", "a", "  a:\n =>   a: {utilization: {cpu: 1}}\n")
              .unless("option: placement-strategy: utilization"),
          reports("startup-probes-disabled", "", "option: enable-startup-probes: false").fixed(),
          reports("startup-fencing-disabled", "", "option: startup-fencing: false").fixed(),
          reports("fencing-not-awaited", "web", ofWeb("requires: quorum")).fixed(),
          reports("failed-stop-blocks", "", NO_FENCING).fixed(),
          reports("failed-stop-blocks", "web", stopOfWeb("on-fail: block")).fixed(),
          reports("failed-stop-blocks", "exporter", EXPORTER).fixed().butNot(EXPORTER, BESIDE_SITE),
          reports(
                  "failed-stop-blocks",
                  "exporter",
                  EXPORTER,
                  BESIDE_SITE,
                  "{order: [site, exporter]}")
              .fixed(),
          reports(
                  "failed-stop-blocks",
                  "exporter",
                  EXPORTER,
                  BESIDE_SITE,
                  "{order: [exporter, site]}")
              .fixed(),
          reports(
                  "failed-stop-blocks",
                  "exporter",
                  EXPORTER,
                  BESIDE_SITE,
                  HELPER,
                  "{colocate: helper, with: exporter, score: INFINITY}")
              .fixed(),
          reports(
                  "failed-stop-blocks",
                  "exporter",
                  EXPORTER,
                  BESIDE_SITE,
                  HELPER,
                  "{colocate: exporter, with: helper, score: -INFINITY}")
              .fixed(),
          reports("failed-stop-ignored", "web", stopOfWeb("on-fail: ignore")).fixed(),
          reports("failed-stop-expires", "web", NO_FENCING, ofWeb("failure-timeout: 1h"))
              .fixed()
              .butNot(ofWeb("failure-timeout: 1h"))
              .butNot(allMarked("critical: true, => critical: true, failure-timeout: 1h,")),
          reports("no-fencing-device", "a", "list: a => list: a.example.org")
              .unless(WATCHDOG)
              .butNot("list: a => list: A"),
          reports("no-fencing-device", "a", ban("off-a", "b", "")).butNot(ban("off-a", "a", "")),
          reports("fencing-level-fails", "a", "fencing: [{node: a, level: 1, devices: [off-b]}]")
              .unless("[off-b] => [off-a]"),
          reports("fencing-shares-power", "a", IPMI)
              .unless(OUTLET)
              .unless(
                  OUTLET,
                  "fencing: [{node: a, level: 1, devices: [off-a]}, {node: a, level: 2, devices: [pdu]}]"),
          reports(
                  "fencing-shares-power",
                  "a",
                  IPMI,
                  OUTLET,
                  "fencing: [{node: a, level: 1, devices: [off-a, pdu]}]")
              .unless("off-a, pdu => pdu"),
          reports("fencing-shares-power", "a", IPMI, OUTLET, "fence_apc => fence_kdump")
              .unless(NO_FENCING),
          reports("watchdog-is-no-fallback", "a", IPMI, WATCHDOG).unless(OUTLET).unless(LEVELS),
          reports("watchdog-level-fails", "a", LEVELS).unless(WATCHDOG),
          reports("watchdog-level-fails", "a", LEVELS, WATCHDOG, "level: 1 => level: 3")
              .unless("level: 2 => level: 4"),
          reports("watchdog-level-fails", "a", LEVELS, WATCHDOG, PAIR)
              .butNot(LEVELS, WATCHDOG, WITH_WITNESS),
          reports("watchdog-unknown", "a", LEVELS, WATCHDOG, WITH_WITNESS).butNot(LEVELS, WATCHDOG),
          reports("fencing-method-cycle", "off-a", "list: a => list: a, method: cycle")
              .fixed()
              .unless("option: fencing-action: \"off\""),
          reports("node-warning", "a", "resource: {primitive: a, agent: \"lsb:a\"}")
              .butNot("list: a => list: x"),
          reports("node-timeout-unstated", "", new SiteNodeTimeout(20_000)).fixed(),
          reports("node-timeout-unstated", "", new SiteNodeTimeout(3_000)).unless(VIRTUAL),
          reports("node-timeout-unstated", "", VIRTUAL, new SiteNodeTimeout(20_000)).fixed(),
          reports("no-stickiness", "site", "resource-stickiness: 100 => resource-stickiness: 0")
              .butNot("resource-stickiness: 100,  => "),
          reports("no-migration-threshold", "db-clone", ", migration-threshold: 5 => ", Change.CIB)
              .butNot(", migration-threshold: 5 => "),
          reports("no-nodes", "", Change.NO_NODES).butNot(),
          reports("no-reach", "", PAIR, new WithoutReach("a"))
              .butNot(PAIR)
              .butNot(WITH_WITNESS, new WithoutReach("a")),
          reports("no-priority", "", THIRD_NODE, "priority: 10 => priority: 0")
              .butNot("priority: 10 => priority: 0")
              .unless(ofWeb("priority: 1"))
              .unless("promotable: true => promotable: true, priority: 1"),
          reports("watchdog-in-pair", "a", WATCHDOG, "list: a => list: b", PAIR)
              .butNot(WATCHDOG, "list: a => list: b", WITH_WITNESS),
          reports(
                  "witness-as-node",
                  "c",
                  THIRD_NODE,
                  new Voters(List.of("a", "b"), List.of("c"), false))
              .butNot(WITH_WITNESS),
          reports("voter-is-probed", "c", THIRD_NODE, ban("db-clone", "c", ""))
              .butNot(THIRD_NODE, ban("site", "c", ""))
              .unless("resource: {clone: all, of: {primitive: p, agent: \"lsb:p\"}}")
              .butNot(
                  THIRD_NODE,
                  ban("db-clone", "c", ", discovery: never"),
                  ban("site", "c", ", discovery: never")),
          reports("voter-is-probed", "c", THIRD_NODE, ban("db-clone", "c", ", discovery: never"))
              .fixed(),
          reports("voter-is-probed", "c", "  b:\n =>   b:\n  c: {attributes: {standby: true}}\n")
              .butNot(THIRD_NODE),
          reports("single-node", "site", ban("web", "b", ""))
              .unless(THIRD_NODE)
              .butNot("{locate: site, on: b, score: -500}"),
          reports(
                  "single-node",
                  "site",
                  THIRD_NODE,
                  ban("site", "b", ""),
                  ban("db-clone", "c", ", role: Promoted"))
              .unless("with-role: Promoted => with-role: Unpromoted"),
          reports("single-node", "site", "{locate: site, on: a, score: 0, discovery: exclusive}")
              .unless("{locate: site, on: b, score: 0, discovery: exclusive}"),
          reports(
                  "single-node",
                  "db-clone",
                  "option: symmetric-cluster: false",
                  "{locate: db-clone, on: a, score: 0}")
              .unless("{locate: db-clone, where: {attribute: ready, defined: true}, score: 0}"),
          reports(
                  "no-node",
                  "site",
                  "{locate: site, where: {attribute: \"#uname\", is-not: x}, score: -INFINITY}")
              .butNot(
                  "{locate: site, where: {attribute: pingd, defined: false}, score: -INFINITY}"),
          reports("single-node-to-promote", "db-clone", ban("db-clone", "a", ", role: Promoted"))
              .unless(THIRD_NODE),
          reports(
                  "no-node-to-promote",
                  "db-clone",
                  ban("db-clone", "a", ", role: Promoted"),
                  ban("db-clone", "b", ""))
              .unless(THIRD_NODE),
          reports("negative-score", "helper", HELPER, "{locate: helper, on: a, score: -50}")
              .unless("{locate: helper, on: a, score: 50}")
              .unless("{colocate: helper, with: site, score: INFINITY}")
              .unless("score: -50 => score: -INFINITY"),
          reports("move-not-cleared", "site", ban("site", "a", ", id: cli-ban-site-on-a"))
              .fixed()
              .butNot(ban("site", "a", "")),
          reports(
                  "move-not-cleared",
                  "web",
                  "{locate: web, on: a, score: INFINITY, id: cli-prefer-web}")
              .fixed(),
          reports("colocated-with-any-instance", "site", "with-role: Promoted,  => ")
              .fixed()
              .butNot("with-role: Promoted => with-role: Unpromoted"),
          reports(
                  MOVES_IMPORTANT,
                  "helper",
                  HELPER,
                  "{colocate: helper, with: site, score: -INFINITY}")
              .fixed()
              .unless("score: -INFINITY => score: -INFINITY, influence: false")
              .unless("score: -INFINITY => score: -500")
              .unless("priority: 1} => priority: 10}"),
          reports(
                  MOVES_IMPORTANT,
                  "helper",
                  HELPER,
                  "{colocate: helper, with: web, score: INFINITY}",
                  "resource-stickiness: 100 => resource-stickiness: INFINITY")
              .fixed()
              .unless(
                  "with: web, score: INFINITY => with: web, score: 500",
                  "resource-stickiness: INFINITY => resource-stickiness: 100")
              .unless("with: web => with: db-clone"),
          reports(MOVES_IMPORTANT, "helper", HELPER, WITH_PROMOTED, IMPORTANT_DB)
              .fixed()
              .butNot(HELPER, WITH_PROMOTED)
              .unless("score: INFINITY} => score: INFINITY, influence: false}")
              .unless("score: INFINITY => score: 5000")
              .unless("lsb:p => ocf:heartbeat:IPaddr2")
              .unless("ocf:test:database => ocf:linbit:drbd"),
          reports(
                  MOVES_IMPORTANT,
                  "helper",
                  HELPER,
                  "{colocate: helper, with: db-clone, with-role: Promoted, score: -INFINITY}",
                  "primitive: db => primitive: db\n      options: {priority: 10}",
                  "resource-stickiness: 100 => resource-stickiness: INFINITY")
              .fixed()
              .unless("score: -INFINITY => score: -5000"),
          reports(
                  MOVES_IMPORTANT,
                  "helper",
                  HELPER,
                  "{colocate: helper, with: web, score: INFINITY}",
                  "options: {priority: 10} => options: {priority: 0}",
                  "ocf:test:address => ocf:heartbeat:IPaddr2",
                  IMPORTANT_DB)
              .fixed()
              .unless("Promoted, score: INFINITY => Promoted, score: INFINITY, influence: false"),
          reports(
                  "moves-back",
                  "signers",
                  ROLE_COMMANDS,
                  "{locate: signers, on: a, role: Promoted, score: 50}")
              .unless("{locate: signers, on: b, role: Promoted, score: 50}")
              .unless(
                  HELPER, "{colocate: helper, with: signers, with-role: Promoted, score: INFINITY}")
              .butNot(ROLE_COMMANDS, "{locate: signers, on: a, score: 50}"),
          reports("failures-never-expire", "site", NO_EXPIRY)
              .fixed()
              .unless("migration-threshold: 5 => migration-threshold: INFINITY")
              .unless("migration-threshold: 5 => migration-threshold: 0"),
          reports(
                  "failures-never-expire",
                  "site",
                  ofWeb("failure-timeout: 0, x-drover-retry-after: 0"))
              .fixed()
              .unless("monitor: 30s => monitor: {interval: 30s, on-fail: ignore}"),
          reports("failures-never-expire", "db-clone", NO_EXPIRY).fixed(),
          reports(
                  "failures-never-expire",
                  "node-checks",
                  NO_EXPIRY,
                  "resource: {clone: node-checks, of: {primitive: p, agent: \"lsb:p\", operations: {monitor: 5s}}}")
              .butNot(NO_EXPIRY, NODE_CHECK),
          reports("fencing-leaves-services", "off-a", "fence_apc => fence_mpath", WEB_SIGNS)
              .butNot(WEB_SIGNS),
          reports("signer-needs-virtual-watchdog", "web", VIRTUAL, WATCHDOG, LEVELS, WEB_SIGNS)
              .butNot(VIRTUAL, WATCHDOG, LEVELS)
              .butNot(VIRTUAL, WATCHDOG, WEB_SIGNS)
              .butNot(WATCHDOG, LEVELS, WEB_SIGNS),
          reports("signer-without-handover", "web", "systemd:web => systemd:icon-validator")
              .unless(WEB_SIGNS)
              .unless(ofWeb("x-handover-margin: 5s"))
              .butNot("systemd:web => systemd:validator-exporter")
              .butNot("systemd:web => systemd:peertube"),
          reports(
                  "signer-without-handover",
                  "p",
                  CLONED_UNIT,
                  "systemd:p => systemd:peer",
                  "clone-max: 2 => clone-max: 1")
              .unless("clone-max: 1 => clone-max: 2"),
          reports("signer-without-handover", "web", ofWeb("x-drover-other-signer-exit-codes: 2"))
              .butNot(WEB_SIGNS),
          reports("signer-without-handover", "web", WEB_READS_BLOCKS, BACKUP_CLIENT, AVOIDS_SITE)
              .butNot(WEB_READS_BLOCKS, BACKUP_CLIENT)
              .butNot(BACKUP_CLIENT, AVOIDS_SITE),
          reports("signer-without-key-check", "web", WEB_SIGNS, ICON_FOLLOWER)
              .fixed()
              .unless(besideMargin(REMOTE_SIGNER))
              .butNot(WEB_SIGNS, ETHEREUM_FOLLOWER),
          reports("signer-without-key-check", "web", WEB_SIGNS, ICON_FOLLOWER, WITH_ADDRESS)
              .fixed()
              .unless(besideMargin("x-drover-follower-key-file: /key.json")),
          reports("signer-without-key-check", "db", DB_SIGNS, ICON_FOLLOWER)
              .unless(besideMargin(REMOTE_SIGNER)),
          reports(
                  "signer-without-data-directory",
                  "web",
                  WEB_SIGNS,
                  ICON_FOLLOWER,
                  besideMargin(REMOTE_SIGNER))
              .fixed()
              .butNot(WEB_SIGNS, ETHEREUM_FOLLOWER),
          reports(
                  "signer-without-data-directory",
                  "db",
                  DB_SIGNS,
                  checkOfWeb("block-time: cometbft"))
              .butNot(DB_SIGNS, checkOfDb("block-time: cometbft")),
          reports("signer-without-watermark", "web", WEB_SIGNS, ETHEREUM_FOLLOWER)
              .fixed()
              .unless(besideMargin(REMOTE_SIGNER))
              .butNot(WEB_SIGNS, ICON_FOLLOWER),
          reports(
                  "watermark-not-in-unit",
                  "web",
                  WEB_SIGNS,
                  WITH_WATERMARK,
                  unit("simple", "/bin/mark2", "", 0))
              .butNot(
                  WEB_SIGNS, WITH_WATERMARK, unit("simple", "/bin/mark keys ; /bin/sign", "", 0))
              .butNot(WEB_SIGNS, unit("simple", "/bin/sign", "", 0)),
          reports(
                  "protection-absent",
                  "web",
                  ofWeb("x-drover-handover-margin: 5s, x-drover-refuse-foreign-starts: false"))
              .butNot(WEB_SIGNS)
              .butNot(),
          reports("handover-margin-invalid", "web", ofWeb("x-drover-handover-margin: 0s"))
              .butNot(WEB_SIGNS),
          reports("handover-without-follower", "web", WEB_SIGNS, checkOfWeb("block-time: icon"))
              .unless(checkOfDb("block-time: icon")),
          reports(
                  "handover-without-follower",
                  "db",
                  DB_SIGNS,
                  checkOfDb("block-time: icon, role: Promoted"))
              .butNot(DB_SIGNS, checkOfDb("block-time: icon")),
          reports(
                  "handover-without-follower",
                  "ip",
                  "192.0.2.1} => 192.0.2.1}, options: {x-drover-handover-margin: 5s}",
                  checkOfWeb("block-time: icon"))
              .unless(checkOfDb("block-time: icon")),
          reports(
                  "handover-in-clone",
                  "db",
                  DB_SIGNS,
                  "promotable: true => promotable: true, promoted-max: 2")
              .butNot(DB_SIGNS),
          reports(
                  "handover-attribute-shared",
                  "db",
                  DB_SIGNS,
                  checkOfDb("block-time: icon"),
                  checkOfWeb("block-time: cometbft"))
              .unless("cometbft => cometbft, attribute: other"),
          reports(
                  "handover-margin-too-short",
                  "web",
                  WEB_SIGNS,
                  checkOfDb("block-time: ethereum, genesis-time: 1606824023, slot-length: 12s"))
              .unless("margin: 5s => margin: 396s"),
          reports("check-never-runs", "web", checkOfWeb("role: Promoted"))
              .butNot(checkOfWeb("role: Unpromoted")),
          reports(
                  "check-never-runs",
                  "db",
                  checkOfDb("role: Promoted"),
                  "promotable: true => promotable: false")
              .butNot(checkOfDb("role: Promoted")),
          reports(
                  "check-failures-expire",
                  "web",
                  checkOfWeb("startup: 10min"),
                  ofWeb("failure-timeout: 10min"))
              .fixed()
              .unless("startup: 10min => startup: 5min")
              .unless("migration-threshold: 5 => migration-threshold: 1")
              .unless(ban("site", "b", "")),
          reports("check-failures-expire", "db", checkOfDb("interval: 40min")).fixed(),
          reports("check-failures-expire", "db", checkOfDb("advances-within: 2h")).fixed(),
          reports("progress-not-compared", "web", checkOfWeb("advances-within: 30s"))
              .butNot(checkOfWeb("attribute: height")),
          reports(
                  "progress-not-compared",
                  "web",
                  checkOfWeb("advances-within: 30s, attribute: height"))
              .unless(checkOfDb("attribute: height")),
          reports("progress-not-compared", "db", checkOfDb("advances-within: 30s"))
              .butNot(checkOfDb("advances-within: 30s, attribute: height")),
          reports("all-nodes-red", "", NODE_CHECK, RED_BANS)
              .butNot(
                  NODE_CHECK,
                  PROGRESSIVE,
                  "option: node-health-red: -10000",
                  "option: node-health-base: 10000")
              .butNot(NODE_CHECK)
              .butNot(RED_BANS)
              .butNot(ban("node-checks", "b", ""), NODE_CHECK, RED_BANS),
          reports("all-nodes-red", "", NODE_CHECK, "option: node-health-strategy: only-green")
              .butNot(),
          reports("all-nodes-red", "", NODE_CHECK, PROGRESSIVE, "option: node-health-red: -500")
              .unless("option: node-health-base: 500")
              .unless("red: -500 => red: -50"),
          reports(
                  "all-nodes-red",
                  "",
                  RED_BANS,
                  "resource: {clone: cpus, of: {primitive: cpu, agent: \"ocf:pacemaker:HealthCPU\"}}")
              .butNot(RED_BANS, "resource: {primitive: cpu, agent: \"ocf:pacemaker:HealthCPU\"}"),
          reports("all-nodes-red", "", NODE_CHECK, RED_BANS, "option: symmetric-cluster: false")
              .butNot(NODE_CHECK, "option: symmetric-cluster: false"),
          reports("health-ignored", "", NODE_CHECK).fixed(),
          reports(MOVES_IMPORTANT, "web", ofWeb("priority: 1"))
              .fixed()
              .butNot(ofWeb("priority: 10")),
          reports(
                  "groups-share-node",
                  "",
                  SECOND_GROUP,
                  "{colocate: site, with: db-clone, with-role: Promoted, score: INFINITY} => {order: [ip, p]}")
              .unless("{colocate: p, with: web, score: -INFINITY}")
              .unless("{locate: g, on: a, score: 1}", "{locate: site, on: a, score: 1}")
              .unless(THIRD_NODE),
          reports("no-stickiness", "site", "resource-stickiness: 100,  => ", Change.CIB)
              .fixed()
              .unless(ofWeb("resource-stickiness: 1")),
          reports("order-action-omitted", "site", "start site => site", Change.CIB)
              .unless("promote db-clone => start db-clone")
              .unless("promote db-clone => db-clone"),
          reports("order-action-omitted", "off-b", "{order: [stop off-a, off-b]}")
              .butNot("{order: [stop off-a, stop off-b]}")
              .butNot("{order: [off-b, off-a]}"),
          reports(
                  "location-option-ignored",
                  "",
                  "{locate: db-clone, role: Promoted, rules: [{where: {attribute: rack, is: r1}, score: -INFINITY}]}")
              .unless("where: => role: Promoted, where:")
              .unless("Promoted, rules => Started, rules")
              .butNot(
                  "{locate: db-clone, role: Promoted, where: {attribute: rack, is: r1}, score: -INFINITY}"),
          reports(
                  "location-option-ignored",
                  "",
                  "{locate-sets: [{resources: [db-clone], role: Promoted}], where: {attribute: rack, is: r1}, score: 5}")
              .unless("where: => role: Promoted, where:")
              .unless("where: {attribute: rack, is: r1} => on: a"),
          reports(
                  "location-option-ignored",
                  "",
                  "{locate-sets: [{resources: [site], score: 7}], where: {attribute: rack, is: r1}, score: 5}")
              .unless("score: 7 => score: 5")
              .unless("where: {attribute: rack, is: r1} => on: a"),
          reports("no-order-after-promotion", "site", NO_ORDER)
              .fixed()
              .unless("{order: [promote db-clone, start ip], kind: Optional}")
              .unless(
                  "{order: [promote db-clone, start web]}",
                  "ocf:test:address => ocf:heartbeat:IPaddr2")
              .unless(SECOND_GROUP, "{order: [promote db-clone, start p]}", "{order: [g, site]}")
              .unless(
                  SECOND_GROUP,
                  "{order-sets: [{resources: [db-clone], action: promote}, {resources: [g, off-a], action: start, sequential: false, require-all: false}, {resources: [site], action: start}]}")
              .unless("score: INFINITY => score: 4000")
              .unless(
                  "ocf:test:address => ocf:heartbeat:IPaddr2",
                  "systemd:web => ocf:heartbeat:azure-lb")
              .butNot(ORDER + "{order: [start site, promote db-clone]}"),
          reports(
                  "no-order-after-promotion",
                  "site",
                  ORDER + "{order: [promote db-clone, start web]}")
              .fixed(),
          reports(
                  "no-order-after-promotion",
                  "site",
                  ORDER + "{order: [promote db-clone, promote site]}")
              .fixed(),
          reports(
                  "no-migration-threshold",
                  "proxy",
                  PROXY,
                  "{colocate: proxy, with: ip, score: INFINITY}")
              .unless("migration-threshold: 0 => migration-threshold: 2")
              .butNot(PROXY),
          reports(
                  "no-migration-threshold",
                  "proxy",
                  PROXY,
                  "{colocate: site, with: proxy, score: INFINITY}")
              .butNot(PROXY, "{colocate: site, with: proxy, score: 10}"),
          reports("no-migration-threshold", "db-clone", ", migration-threshold: 5 => ", Change.CIB)
              .unless("10s, role: Promoted => 10s, role: Promoted, on-fail: demote"),
          reports("no-migration-threshold", "site", ", migration-threshold: 5 => ", Change.CIB)
              .fixed()
              .unless(ofWeb("migration-threshold: 1")),
          reports(
                  "moves-back-and-forth",
                  "web",
                  ofWeb("migration-threshold: 1, failure-timeout: 1min"),
                  "stickiness: 100 => stickiness: 0")
              .fixed()
              .unless("1min => 24h"),
          reports(
                  "moves-back-and-forth",
                  "web",
                  ofWeb("migration-threshold: 1, failure-timeout: 1min"),
                  "{locate: site, on: a, score: 500}")
              .unless("score: 500 => score: 150"),
          reports(
                  "health-below-stickiness",
                  "site",
                  "{locate: site, where: {attribute: lag, more-than: 9}, score: -150}")
              .unless("-150 => 150", "priority: 10 => migration-threshold: 1")
              .unless("-150 => -250")
              .unless("-150 => -INFINITY"),
          reports(
                  "health-below-stickiness",
                  "site",
                  PING,
                  "{locate: site, where: {attribute: pingd, defined: true}, score-attribute: pingd}")
              .fixed()
              .unless("x y => x y, multiplier: 101"),
          reports(
                  "health-below-stickiness",
                  "site",
                  "option: node-health-strategy: progressive",
                  "option: node-health-red: -50")
              .fixed(),
          reports("health-ignored", "", "  b:\n =>   b: {attributes: {\"#health-disk\": green}}\n")
              .fixed(),
          reports(
                  "health-ignored",
                  "",
                  "resource: {primitive: cpu, agent: \"ocf:pacemaker:HealthCPU\"}")
              .fixed(),
          reports("maintenance-on", "", "option: maintenance-mode: true").fixed(),
          reports("maintenance-on", "", "option: stop-all-resources: true").fixed(),
          reports("maintenance-on", "b", "  b:\n =>   b: {attributes: {maintenance: true}}\n")
              .unless("maintenance: true => maintenance: false"),
          reports("maintenance-on", "site", "priority: 10 => maintenance: true").fixed(),
          reports("maintenance-on", "web", ofWeb("is-managed: false")).fixed(),
          reports(
                  "standby-prevents-failover",
                  "a",
                  "  a:\n =>   a: {attributes: {standby: true}}\n")
              .unless(THIRD_NODE),
          reports("no-monitor", "web", "monitor: 30s => monitor: {interval: 10s, enabled: false}")
              .fixed(),
          reports("no-monitor", "db", "role: Unpromoted => role: Stopped", Change.CIB).fixed(),
          reports("no-monitor", "db", "role: Unpromoted => role: Started")
              .fixed()
              .unless(", role: Started => "),
          reports("no-monitor", "web", "monitor: 30s => monitor: {interval: 30s, role: Unpromoted}")
              .fixed()
              .butNot("monitor: 30s => monitor: {interval: 30s, role: Started}"),
          reports(
                  "no-monitor",
                  "p",
                  "resource: {clone: c, options: {promotable: true}, of: {group: g, members: [{primitive: p, agent: \"ocf:test:p\", operations: {monitor: {interval: 5s, role: Started}}}]}}")
              .unless("role: Started => role: Unpromoted"),
          reports(
                  "no-promoted-monitor",
                  "db",
                  "10s, role: Promoted => 10s, role: Stopped",
                  Change.CIB)
              .fixed(),
          reports(
                  "stop-timeout-too-short",
                  "ip",
                  SHORT_TIMEOUTS,
                  new AdvisedTimeout("ip", "stop", 60_000))
              .fixed()
              .unless("timeout: 20s => timeout: 1min")
              .butNot(new AdvisedTimeout("ip", "stop", 60_000)),
          reports(
                  "stop-timeout-too-short",
                  "web",
                  SHORT_TIMEOUTS,
                  unit("simple", "web", "", 90_000))
              .fixed()
              .butNot(SHORT_TIMEOUTS, unit("simple", "web", "", 0))
              .butNot(unit("simple", "web", "", 90_000)),
          reports(
                  "stop-timeout-too-short",
                  "web",
                  SHORT_TIMEOUTS,
                  unit("oneshot", "up", "down", 90_000))
              .butNot(SHORT_TIMEOUTS, unit("oneshot", "up", "down", 10_000))
              .butNot(unit("oneshot", "up", "down", 90_000)),
          reports(
                  "timeout-too-short",
                  "ip",
                  SHORT_TIMEOUTS,
                  new AdvisedTimeout("ip", "monitor", 30_000))
              .fixed()
              .butNot(SHORT_TIMEOUTS, new AdvisedTimeout("ip", "promote", 30_000))
              .butNot(new AdvisedTimeout("ip", "monitor", 30_000)),
          reports(
                  "timeout-too-short",
                  "db",
                  SHORT_TIMEOUTS,
                  new AdvisedTimeout("db", "promote", 30_000))
              .fixed(),
          reports(
                  "failure-timeout-too-short",
                  "web",
                  ofWeb("failure-timeout: 1min"),
                  stopOfWeb("timeout: 2min"))
              .fixed()
              .butNot(ofWeb("failure-timeout: 1min")),
          reports("needs-dlm", "ip", "ocf:test:address => ocf:pacemaker:controld").butNot(),
          reports(
                  "needs-dlm",
                  "ip",
                  "ocf:test:address => ocf:heartbeat:Filesystem",
                  "ip: 192.0.2.1 => fstype: gfs2")
              .unless("gfs2 => xfs"),
          reports(
                  "needs-dlm",
                  "ip",
                  "ocf:test:address => ocf:heartbeat:LVM-activate",
                  "ip: 192.0.2.1 => vg_access_mode: lvmlockd")
              .unless("lvmlockd => system_id"),
          reports(NEEDS_PACEMAKER, "ip", "192.0.2.1 => 'lrm://'").butNot(MIGRATED),
          reports(NEEDS_PACEMAKER, "off-a", "fence_apc => fence_scsi")
              .unless("list: a => list: a, key: 1"),
          reports(NEEDS_PACEMAKER, "off-a", "fence_apc => external/ec2").unless("ec2 => sbd"),
          reports(NEEDS_PACEMAKER, "ip", "address => booth-site").butNot(),
          reports(
                  NEEDS_PACEMAKER,
                  "ip",
                  "address => ClusterMon",
                  "ip: 192.0.2.1 => extra_options: -r -E x")
              .unless("-E x => -n"),
          reports(NEEDS_PACEMAKER, "ip", "address => drbd", MIGRATED).butNot("address => drbd"),
          reports(NEEDS_PACEMAKER, "ip", "address => storage-mon", MIGRATED)
              .butNot("address => storage-mon"),
          reports(NEEDS_PACEMAKER, "ip", "address => SAPHana", MIGRATED)
              .unless("Hana => HanaTopology"),
          reports(NEEDS_PACEMAKER, "ip", new MigratedAgent("ip", List.of("crm"), List.of()))
              .butNot(MIGRATED),
          reports(
                  NEEDS_PACEMAKER,
                  "ip",
                  new MigratedAgent("ip", List.of(), List.of("corosync-cfgtool")))
              .butNot(MIGRATED),
          reports(
                  "agent-missing",
                  "ip",
                  new MissingAgent("ip", "a", ""),
                  new MissingAgent("ip", "b", ""))
              .butNot(),
          reports("moves-back", "site", "{locate: site, on: a, score: 500}")
              .fixed()
              .unless("500 => 200")
              .unless("{locate: site, on: b, score: 300}")
              .unless(ban("site", "b", "")),
          reports("moves-back", "site", "{locate: web, on: a, score: INFINITY}").fixed(),
          reports(
                  "health-exemption-ignored",
                  "db",
                  "primitive: db => primitive: db\n      options: {allow-unhealthy-nodes: true}")
              .fixed(),
          reports(
                  "roles-unused",
                  "p",
                  "resource: {clone: c, of: {primitive: p, agent: \"lsb:p\", roles: {promote: a, demote: b, query: c}}}")
              .unless("clone: c, => clone: c, options: {promotable: true},"),
          reports(NO_EFFECT, "web", "monitor: 30s => monitor: 30s, stop: {on-fail: standby}")
              .unless("standby => block"),
          reports(NO_EFFECT, "db", "role: Unpromoted => role: Unpromoted, on-fail: demote")
              .butNot("10s, role: Promoted => 10s, role: Promoted, on-fail: demote"),
          reports(NO_EFFECT, "web", "monitor: 30s => start: {on-fail: restart-container}")
              .unless("critical: true => container: ip"),
          reports(NO_EFFECT, "web", NO_FENCING, "monitor: 30s => start: {on-fail: fence}")
              .unless("enabled: false => enabled: true"),
          reports(NO_EFFECT, "db", "role: Unpromoted => role: Stopped")
              .unless("promotable: true => promotable: true, globally-unique: true"),
          reports(
                  NO_EFFECT,
                  "web",
                  "monitor: 30s => monitor: {interval: 30s, start-delay: 7s, interval-origin: '2026-01-01'}")
              .unless("7s => 0s"),
          reports(NO_EFFECT, "c", CLONED_UNIT, "clone-max: 2 => globally-unique: true")
              .unless("systemd:p => ocf:test:p"),
          reports(NO_EFFECT, "c", CLONED_UNIT, "clone-max => clone-node-max")
              .unless("systemd:p => ocf:test:p"),
          reports(NO_EFFECT, "site", "priority: 10 => resource-stickiness: -5").unless("-5 => 0"),
          reports(NO_EFFECT, "site", "{locate: site, on: a, role: Promoted, score: 5}")
              .unless("{locate: site => {locate-pattern: '.*'"),
          reports("cannot-promote", "p", CLONED_UNIT, "clone-max: 2 => promotable: true")
              .unless("primitive: p, => primitive: p, roles: {promote: p, demote: d, query: q},"),
          reports(NO_EFFECT, "db-clone", "promotable: true => promotable: false")
              .unless("with-role: Promoted,  => "),
          reports(NO_EFFECT, "site", "with-role: => role:")
              .unless("db-clone, role: Promoted => db-clone, role: Started"),
          reports(NO_EFFECT, "site", "priority: 10 => target-role: Unpromoted")
              .unless("target-role: Unpromoted => target-role: Stopped"),
          reports(
                  NO_EFFECT,
                  "db",
                  "promotable: true => promotable: false",
                  ", role: Unpromoted => ")
              .butNot(", role: Unpromoted => "),
          reports(
                  NO_EFFECT,
                  "box",
                  "resource: {bundle: box, container: {image: i}, network: {control-port: 3121}, of: {primitive: p, agent: \"ocf:test:p\"}}",
                  "{locate: box, on: a, role: Promoted, score: 5}",
                  "{colocate: site, with: box, with-role: Promoted, score: 5}")
              .unless("image: i => image: i, promoted-max: 1"),
          reports("needs-sbd", "off-a", "fence_apc => fence_sbd").butNot(IPMI),
          reports("needs-sbd", "", "option: have-watchdog: true").butNot(WATCHDOG),
          reports(
                  "bundle-with-resource",
                  "box",
                  "resource: {bundle: box, container: {engine: podman, image: web}, network: {control-port: 3121}, of: {primitive: p, agent: \"lsb:p\"}}")
              .unless(", of: {primitive: p, agent: \"lsb:p\"} => "),
          reports("agent-missing", "ip", new MissingAgent("ip", "b", ""))
              .unless(ban("site", "b", "")),
          reports("agent-missing", "ip", new MissingAgent("ip", "", "ocf:test:addresses")).butNot(),
          reports("parameter-unknown", "ip", new ParameterMistake("ip", "ip", false, ""))
              .butNot(new ParameterMistake("ip", "ip", true, "")),
          reports("parameter-missing", "off-a", ClassicMistakes.requiring("integer"))
              .fixed()
              .butNot(new ParameterMistake("off-a", "nic", false, "")),
          reports(
                  "signer-with-restart-policy",
                  "web",
                  new SignerRestartPolicy("web", "b", "the service `node` has `restart: always`"))
              .butNot(),
          reports(
                  "mount-depends-on-shell",
                  "web",
                  new ShellDependentMount("web", "b", "the service `db` mounts /data at /data"))
              .butNot(),
          reports(
                  "disk-mounted-at-boot",
                  "web",
                  new MountedAtBoot("web", "b", "/etc/fstab mounts /dev/sdb1 at /srv"))
              .unless("{locate: site, on: b, score: -INFINITY}"),
          reports(
                  "drbd-without-fencing",
                  "web",
                  new UnfencedDrbd("web", "b", "the DRBD resource `r0` lacks the handler"))
              .butNot(),
          reports("secret-file-missing", "off-a", new MissingSecretFile("off-a", "b", "password"))
              .butNot(),
          reports(
                  "stop-undone-by-trigger",
                  "web",
                  new StartedByOtherUnit("web", "a", "web.socket (trigger)", false))
              .butNot(new StartedByOtherUnit("web", "a", "web.socket (trigger)", true)),
          reports("starts-at-boot", "web", new StartsAtBoot("web", "a", "systemctl disable web"))
              .butNot(),
          reports(
                  "unit-hides-containers",
                  "web",
                  unit("oneshot", "/usr/bin/docker compose -f x.yml up -d", "", 0))
              .butNot(
                  unit("oneshot", "/usr/bin/docker compose -f x.yml up -d", "", 0).withGuard(true))
              .butNot(unit("simple", "/usr/bin/docker run web", "", 0))
              .butNot(unit("oneshot", "/usr/sbin/nft -f /etc/docker.nft", "", 0)),
          reports("unit-hides-containers", "web", unit("oneshot", "/opt/up", "docker stop web", 0))
              .butNot(unit("oneshot", "/opt/up", "/opt/down", 0)),
          reports(
                  "unit-stop-unconfirmed",
                  "web",
                  new ReportedUnit("web", "a", "simple", true, " up ;", "", 0))
              .butNot(new ReportedUnit("web", "a", "simple", false, " up ;", "", 0)),
          reports(
                  "unit-stop-unconfirmed",
                  "web",
                  new ReportedUnit("web", "a", "oneshot", true, " up ;", " down ;", 0, true))
              .butNot(unit("oneshot", "up", "down", 0)),
          reports("unit-abandons-container", "web", mainUnit("mixed", "docker run --name web img"))
              .butNot(unit("simple", "docker run --name web img", "docker stop web", 0))
              .butNot(mainUnit("mixed", "docker exec web run now"))
              .butNot(mainUnit("mixed", "/usr/sbin/dockerd")),
          reports("unit-abandons-container", "web", mainUnit("", "sh -c exec podman start -a web"))
              .butNot(),
          reports("unit-abandons-container", "web", mainUnit("", "/bin/docker compose -f x.yml up"))
              .butNot(),
          reports("unit-leaves-processes", "web", mainUnit("process", "cron -f"))
              .butNot(mainUnit("mixed", "cron -f"))
              .butNot(
                  mainUnit("process", "cron -f"), ofWeb("x-drover-allow-leftover-processes: true")),
          reports("unit-stop-waived", "web", ofWeb("x-drover-allow-unconfirmed-stop: true"))
              .butNot(ofWeb("x-drover-allow-unconfirmed-stop: false")),
          reports("unit-is-target", "web", "systemd:web => systemd:web.target").butNot(),
          reports(
                  "unit-changes-cluster",
                  "web",
                  unit("simple", "web", "/usr/sbin/pcs resource disable db", 0))
              .butNot(unit("simple", "/usr/bin/drover resource status", "/opt/crm/stop", 0)),
          reports(
                  "unit-changes-cluster",
                  "web",
                  unit("simple", "web", "/bin/sh -c drover node standby a", 0))
              .butNot());

  @TempDir Path folder;

  @TestFactory
  Stream<DynamicTest> eachCheckReportsItsMistakeAndNothingSimilar() {
    SuggestionFollower follower = new SuggestionFollower(folder);
    return Stream.of(
            Stream.of(
                dynamicTest(
                    "the safe cluster has no finding",
                    () ->
                        assertThat(
                                SafeCluster.verify(SafeCluster.with(List.of()), List.of())
                                    .findings())
                            .isEmpty())),
            allCases()
                .map(each ->
                    dynamicTest(each.check() + " " + each.changes(), () -> check(each, follower))),
            Stream.of(
                dynamicTest("every rule has fired", BuiltInChecksTest::checkCoverage),
                dynamicTest("every command was followed", follower::checkCoverage)))
        .flatMap(tests -> tests);
  }

  @TestFactory
  @Tag(TestLevel.SWEEPS)
  Stream<DynamicTest> noSuggestedCommandLosesAFailover() {
    SuggestionFollower follower = new SuggestionFollower(folder);
    return allCases()
        .map(each ->
            dynamicTest(
                each.check() + " " + each.changes(), () -> compareFailovers(each, follower)));
  }

  private static Stream<Case> allCases() {
    return Stream.concat(CASES.stream(), ClassicMistakes.cases());
  }

  private static void compareFailovers(Case mistake, SuggestionFollower follower)
      throws InputException, IOException {
    String text = text(mistake.changes());
    for (Finding finding : find(mistake, text, mistake.changes())) {
      if (!finding.command().isEmpty()) {
        follower.compareFailovers(finding, text);
      }
    }
  }

  private static void check(Case mistake, SuggestionFollower follower)
      throws InputException, IOException {
    List<Finding> findings = find(mistake, text(mistake.changes()), mistake.changes());
    assertThat(findings).as("%s with %s", mistake.check(), mistake.changes()).isNotEmpty();
    assertThat(mistake.isFixedByCommand() || !mistake.harmless().isEmpty()).isTrue();
    for (List<Object> changes : mistake.harmless()) {
      assertThat(find(mistake, text(changes), changes)).as("with %s", changes).isEmpty();
    }
    if (mistake.isFixedByCommand()) {
      assertThat(findings.get(0).command()).isNotEmpty();
    }
    for (Finding finding : findings) {
      if (!finding.command().isEmpty()) {
        follower.follow(finding, text(mistake.changes()), reported(mistake.changes()));
      }
    }
  }

  private static List<Object> reported(List<Object> changes) {
    return changes.stream().filter(change -> !(change instanceof String)).toList();
  }

  private static String text(List<Object> changes) {
    return SafeCluster.with(
        changes.stream().filter(String.class::isInstance).map(String::valueOf).toList());
  }

  private static List<Finding> find(Case mistake, String text, List<Object> changes)
      throws InputException {
    List<Finding> findings = SuggestionFollower.verify(text, reported(changes));
    findings.forEach(BuiltInChecksTest::checkExplainedSeverity);
    return findings.stream()
        .filter(finding ->
            finding.check().equals(mistake.check()) && finding.subject().equals(mistake.subject()))
        .toList();
  }

  private static void checkExplainedSeverity(Finding finding) {
    assertThat(EXPLANATIONS)
        .filteredOn(entry -> entry.id().equals(finding.check()))
        .flatExtracting(DiagnosticCatalogue.Entry::severities)
        .as("the severity of %s in findings.yaml", finding.check())
        .contains(finding.severity().name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  private static void checkCoverage() throws InputException {
    assertThat(
            SafeCluster.RULES.catalogue().rules().stream()
                .filter(rule -> rule.stage().equals(StageNames.VERIFY))
                .map(RuleDescription::name)
                .filter(name -> !SafeCluster.FIRED_RULES.contains(name)))
        .isEmpty();
    assertThat(EXPLANATIONS)
        .as("the ids in findings.yaml")
        .extracting(DiagnosticCatalogue.Entry::id)
        .containsExactlyInAnyOrderElementsOf(
            SafeCluster.verify(text(List.of()), List.of()).checks());
  }
}
