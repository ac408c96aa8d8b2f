package dev.drover.verification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.TestRuleEngines;
import dev.drover.scheduler.Scheduler;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A cluster file without any finding, which tests edit. */
final class SafeCluster {
  static final Instant NOW = Instant.parse("2026-03-02T10:00:00Z");
  static final Set<String> FIRED_RULES = ConcurrentHashMap.newKeySet();

  /** The rules that have fired in the latest verification on this thread. */
  static final ThreadLocal<Set<String>> LATEST_RULES = ThreadLocal.withInitial(HashSet::new);

  static final RuleEngine RULES =
      TestRuleEngines.withListener(RuleEngine.load(Path.of("rules")), SafeCluster::recordFiring);
  static final Scheduler SCHEDULER = DefaultScheduler.withRules(RULES);

  private static final String TEXT =
      """
      options:
        priority-fencing-delay: 15s
      defaults:
        resource: {resource-stickiness: 100, migration-threshold: 5, failure-timeout: 2h}
      nodes:
        a:
        b:
      resources:
        - group: site
          options: {priority: 10}
          members:
            - {primitive: ip, agent: "ocf:test:address", parameters: {ip: 192.0.2.1}, operations: {monitor: 10s}}
            - {primitive: web, agent: "systemd:web", options: {critical: true}, operations: {monitor: 30s}}
        - clone: db-clone
          options: {promotable: true}
          of:
            primitive: db
            agent: ocf:test:database
            operations:
              - {operation: monitor, interval: 10s, role: Promoted}
              - {operation: monitor, interval: 11s, role: Unpromoted}
        - {primitive: off-a, agent: "stonith:fence_apc", parameters: {pcmk_host_list: a}}
        - {primitive: off-b, agent: "stonith:fence_wti", parameters: {pcmk_host_map: "b:2"}}
      constraints:
        - {colocate: site, with: db-clone, with-role: Promoted, score: INFINITY}
        - {order: [promote db-clone, start site]}
      """;

  private SafeCluster() {}

  private static void recordFiring(String rule) {
    FIRED_RULES.add(rule);
    LATEST_RULES.get().add(rule);
  }

  /**
   * Returns the file with changes.
   *
   * @param edits each is {@code OLD => NEW}, {@code option: …}, {@code resource: …}, or lines for
   *     the end
   */
  static String with(List<String> edits) {
    String text = TEXT;
    for (String edit : edits) {
      String[] sides = edit.split(" => ", -1);
      if (sides.length == 2) {
        assertThat(text).contains(sides[0]);
        text = text.replace(sides[0], sides[1]);
      } else if (edit.startsWith("option: ")) {
        text =
            text.replaceFirst(
                "options:\n", "options:\n  " + edit.substring("option: ".length()) + "\n");
      } else if (edit.startsWith("resource: ")) {
        text =
            text.replace(
                "constraints:", "  - " + edit.substring("resource: ".length()) + "\nconstraints:");
      } else {
        text += (edit.startsWith("{") ? "  - " : "") + edit + "\n";
      }
    }
    return text;
  }

  static Verification verify(String text, List<Object> reported, Suppression... further)
      throws InputException {
    return verify(
        ClusterFileReader.read(text, "c.yaml"),
        new Observations(reported, List.of(), Secrets.WITHOUT_METADATA),
        further);
  }

  static Verification verify(
      ClusterState state, Observations observations, Suppression... further) {
    LATEST_RULES.remove();
    return Verification.of(
        SCHEDULER.decide(state, NOW), state, NOW, observations, List.of(further));
  }
}
