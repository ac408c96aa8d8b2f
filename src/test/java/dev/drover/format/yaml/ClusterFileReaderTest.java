package dev.drover.format.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterState;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterFileReaderTest {
  private static final String TWO_NODES =
      """
      nodes: [a, b]
      resources:
        - primitive: web
          agent: systemd:nginx
          operations: {monitor: 10s}
      """;

  private static ClusterState read(String text) throws InputException {
    return ClusterFileReader.read(text, "test.yaml");
  }

  private static InputProblem problem(String text) {
    List<InputProblem> problems = assertThrows(InputException.class, () -> read(text)).problems();
    assertEquals(1, problems.size(), problems::toString);
    return problems.get(0);
  }

  @Test
  void readsValidatorPair() throws InputException {
    Configuration pair =
        ClusterFiles.read(Path.of("scenarios/validator-pair/cluster.yaml")).configuration();
    ResourceConfig peer = pair.resources().get(0);
    assertEquals(ResourceKind.GROUP, peer.kind());
    assertEquals(
        List.of("VIP1", "peerservice"), peer.members().stream().map(ResourceConfig::id).toList());
    assertEquals(new AgentId("ocf", "heartbeat", "IPaddr2"), peer.members().get(0).agent());
    assertEquals("192.0.2.11", peer.members().get(0).parameters().get(0).values().get("ip"));
    assertEquals("1min", peer.members().get(1).operations().get(0).interval());
    assertEquals(Score.MINUS_INFINITY, pair.colocations().get(0).score());
    assertEquals("Ctz-with-Peer", pair.colocations().get(0).id());
    assertEquals("stop", pair.orders().get(0).firstAction());
    assertEquals("start", pair.orders().get(0).thenAction());
    assertEquals("validator-pair", pair.options().get(0).values().get("cluster-name"));
  }

  @Test
  void nodesAreOnlineByDefault() throws InputException {
    assertEquals("online", read(TWO_NODES).status().nodes().get(1).daemonStatus());
    assertTrue(read("start: unseen\n" + TWO_NODES).status().nodes().isEmpty());
    String mixed =
        "nodes: {a: {state: offline}, b: {state: lost}, c: {state: unseen}, d: {kind: remote}, e: }";
    ClusterState state = read(mixed);
    assertEquals(5, state.configuration().nodes().size());
    assertEquals(NodeKind.REMOTE, state.configuration().nodes().get(3).kind());
    assertEquals(
        List.of("a", "b", "e"), state.status().nodes().stream().map(each -> each.name()).toList());
    assertEquals("down", state.status().nodes().get(0).expected());
    assertEquals("member", state.status().nodes().get(1).expected());
    assertEquals("e", state.status().leader());
  }

  @Test
  void readsEveryKindOfConstraint() throws InputException {
    Configuration configuration =
        read("""
        nodes: {a: {attributes: {rack: r1}}, b: }
        resources:
          - {primitive: x, agent: ocf:pacemaker:Dummy}
          - {primitive: y, agent: ocf:pacemaker:Dummy}
          - clone: z
            options: {promotable: true, promoted-max: 1}
            of: {primitive: inner, agent: ocf:pacemaker:Stateful}
        tags: {both: [x, y]}
        constraints:
          - {locate: x, on: a, score: 50}
          - {locate: z, where: {attribute: rack, is: r1}, score: INFINITY, role: Promoted}
          - {locate-pattern: "[xy]", on: b, score: -10, discovery: never}
          - {colocate: x, with: z, with-role: Promoted, score: 10, influence: false, id: follow}
          - colocate-sets: [[x, y], {resources: [z], role: Promoted, sequential: false}]
            score: INFINITY
          - {order: [promote z, start x], kind: Optional, symmetrical: false}
          - order-sets: [{resources: [x, y], require-all: false, sequential: false}, [z]]
          - {ticket: T, resource: both, loss-policy: fence}
        """)
            .configuration();
    assertEquals("x-on-a", configuration.locations().get(0).id());
    assertEquals(
        new ConditionExpression.AttributeTest("rack", "eq", null, "r1", "literal"),
        configuration.locations().get(1).rules().get(0).condition());
    assertEquals(Role.PROMOTED, configuration.locations().get(1).rules().get(0).role());
    assertEquals("never", configuration.locations().get(2).discovery());
    assertEquals("follow", configuration.colocations().get(0).id());
    assertEquals(Boolean.FALSE, configuration.colocations().get(0).influence());
    assertEquals(List.of("x", "y"), configuration.colocations().get(1).sets().get(0).resources());
    assertEquals("promote", configuration.orders().get(0).firstAction());
    assertEquals(false, configuration.orders().get(1).sets().get(0).requireAll());
    assertEquals("both", configuration.tickets().get(0).resource());
  }

  @Test
  void readsConditionalSettings() throws InputException {
    List<SettingSet> sets =
        read("""
        nodes: [a]
        resources:
          - primitive: x
            agent: ocf:pacemaker:Dummy
            options:
              - when: {date: {during: {hours: 9-16, weekdays: 1-5}}}
                score: 2
                values: {resource-stickiness: INFINITY}
              - values: {resource-stickiness: 0}
        """)
            .configuration()
            .resources()
            .get(0)
            .meta();
    assertEquals(new Score(2), sets.get(0).score());
    assertEquals(
        new ConditionExpression.DateTest(
            "date_spec", null, null, Map.of(), Map.of("hours", "9-16", "weekdays", "1-5")),
        sets.get(0).condition());
    assertNull(sets.get(1).condition());
  }

  @Test
  void readsTemplatesBundlesTicketsAndFencingLevels() throws InputException {
    ClusterState state =
        read(
            """
            nodes: [a]
            templates:
              - {template: vm, agent: ocf:heartbeat:VirtualDomain, options: {allow-migrate: true},
                 operations: {monitor: 30s, start: {timeout: 90s}}}
            resources:
              - {primitive: vm1, template: vm, operations: {monitor: {interval: 30s, timeout: 5s}}}
              - bundle: web
                container: {engine: podman, image: "web:1", replicas: 3}
                network: {ip-range-start: 10.0.0.1}
                ports: [{port: 80}]
                of: {primitive: httpd, agent: ocf:heartbeat:apache}
              - {primitive: f, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: a}}
            fencing: [{node: a, level: 1, devices: [f]}]
            tickets: {T: granted}
            """);
    ResourceConfig vm = state.configuration().resources().get(0);
    assertEquals("vm", vm.template());
    assertEquals(
        List.of("5s", "90s"),
        vm.operations().stream().map(o -> o.attributes().get("timeout")).toList());
    ResourceConfig web = state.configuration().resources().get(1);
    assertEquals("httpd", web.members().get(0).id());
    assertEquals(Map.of("port", "80"), web.container().ports().get(0));
    assertEquals(List.of("f"), state.configuration().fencingLevels().get(0).devices());
    assertTrue(state.status().tickets().get(0).granted());
  }

  @Test
  void suggestsSimilarOptionForUnknownOne() {
    InputProblem problem = problem("options: {no-quorom-policy: stop}\n" + TWO_NODES);
    assertEquals(1, problem.line());
    assertEquals(11, problem.column());
    assertEquals("no-quorom-policy", problem.found());
    assertEquals("did you mean `no-quorum-policy`?", problem.suggestion());
  }

  @Test
  void readsAFormerNameAsTheCurrentOne() throws InputException {
    assertEquals(
        ClusterFileReader.read("options: {fencing-enabled: false}\n" + TWO_NODES, "test"),
        ClusterFileReader.read("options: {stonith-enabled: false}\n" + TWO_NODES, "test"));
    assertEquals(
        "remove it, because `fencing-enabled` is the same option",
        problem("options: {stonith-enabled: false, fencing-enabled: true}\n" + TWO_NODES)
            .suggestion());
  }

  @Test
  void reportsPositionOfInvalidValue() {
    InputProblem problem = problem("options:\n  no-quorum-policy: sotp\n" + TWO_NODES);
    assertEquals("test.yaml:2:21", problem.toString().split(": ")[0]);
    assertTrue(problem.expected().contains("stop, freeze"), problem.expected());
    assertEquals("did you mean `stop`?", problem.suggestion());
  }

  @Test
  void reportsUnknownNamesKeysAndAgents() {
    assertEquals(
        "did you mean `web`?",
        problem(TWO_NODES + "constraints: [{locate: wbe, on: a, score: 1}]").suggestion());
    assertEquals("c", problem(TWO_NODES + "constraints: [{locate: web, on: c, score: 1}]").found());
    assertEquals("did you mean `resources`?", problem("nodes: [a]\nresource: []").suggestion());
    assertEquals(
        "did you mean `ocf:heartbeat:IPaddr2`?",
        problem("nodes: [a]\nresources: [{primitive: x, agent: 'ocf:IPaddr2'}]").suggestion());
  }

  @Test
  void reportsMissingAndDuplicateValues() {
    assertEquals(
        "a primitive without `agent`", problem("nodes: [a]\nresources: [{primitive: x}]").found());
    assertEquals("b", problem("nodes: [b, b]").found());
    assertEquals("web", problem(TWO_NODES + "  - {primitive: web, agent: 'systemd:x'}").found());
    assertEquals("nodes", problem("nodes: [a]\nnodes: [b]").found());
    assertEquals(
        "a",
        problem(
                "nodes: [n]\nresources: [{group: a, members: [{primitive: a, agent: 'systemd:x'}]}]")
            .found());
  }

  @Test
  void reportsAllProblemsTogether() {
    String text =
        "options: {maintenance-mode: perhaps}\nnodes: [a]\nresources: [{primitive: x, agent: y}]";
    assertEquals(2, assertThrows(InputException.class, () -> read(text)).problems().size());
  }

  @Test
  void reportsPositionOfInvalidYaml() {
    InputProblem problem = problem("nodes: [a\nresources: x]: y");
    assertTrue(problem.line() >= 1 && problem.expected().equals("YAML"), problem.toString());
    assertEquals("a YAML document", problem("").expected());
    assertEquals("a cluster as a map", problem("hello").expected());
  }

  @Test
  void rejectsDeepNestingAndMultiplyingAliases() {
    assertThrows(InputException.class, () -> read("[".repeat(5_000)));
    StringBuilder bomb =
        new StringBuilder("nodes: [a]\ntags:\n  t0: &t0 [x, x, x, x, x, x, x, x, x, x]\n");
    for (int i = 1; i < 9; i++) {
      String alias = "*t" + (i - 1) + ", ";
      bomb.append("  t")
          .append(i)
          .append(": &t")
          .append(i)
          .append(" [")
          .append(alias.repeat(9))
          .append("a]\n");
    }
    assertEquals("a smaller file", problem(bomb.toString()).expected());
  }

  @Test
  void resolvesAliases() throws InputException {
    String text =
        """
        nodes: [a]
        resources:
          - {primitive: x, agent: systemd:x, operations: &ops {monitor: 10s}}
          - {primitive: y, agent: systemd:y, operations: *ops}
        """;
    assertEquals(
        "10s", read(text).configuration().resources().get(1).operations().get(0).interval());
  }
}
