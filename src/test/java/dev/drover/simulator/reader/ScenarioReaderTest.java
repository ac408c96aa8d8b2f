package dev.drover.simulator.reader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.Prose;
import dev.drover.model.config.Configuration;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScenarioReaderTest {
  private static final String CLUSTER =
      """
      scenario: s
      cluster:
        nodes: [a, b, c]
        resources:
          - {primitive: web, agent: "systemd:nginx"}
          - {primitive: f, agent: "stonith:fence_ipmilan"}
          - {clone: all, of: {primitive: one, agent: "systemd:chrony"}}
        constraints: [{locate: web, on: a, score: 5}]
      """;

  private static Scenario read(String text) throws InputException {
    return ScenarioReader.read(text, "test.yaml", Path.of("scenarios/validator-pair"));
  }

  private static List<ScenarioEvent> readEvents(String... events) throws InputException {
    return read(CLUSTER + "steps: [{when: [" + String.join(", ", events) + "]}]")
        .steps()
        .get(0)
        .events();
  }

  private static List<String> readExpectations(String... expectations) throws InputException {
    Scenario scenario =
        read(CLUSTER + "steps: [{then: [" + String.join(", ", expectations) + "]}]");
    return scenario.steps().get(0).expectations().stream().map(Expectation::description).toList();
  }

  private static InputProblem findProblem(String event, String expectation) {
    String steps = "steps: [{when: [" + event + "], then: [" + expectation + "]}]";
    List<InputProblem> problems =
        assertThrows(InputException.class, () -> read(CLUSTER + steps)).problems();
    assertEquals(1, problems.size(), problems::toString);
    return problems.get(0);
  }

  @Test
  void describesEveryEvent() throws InputException {
    List<String> sentences =
        readEvents(
                "{comes-up: [a, b]}",
                "{loses-power: a}",
                "{stops-answering: a}",
                "{answers-again: a}",
                "{shuts-down: a}",
                "{confirmed-down: a}",
                "{standby: a}",
                "{unstandby: a}",
                "{enters-maintenance: [cluster, a, web]}",
                "{leaves-maintenance: web}",
                "{reports: {node: a, name: load, value: 3}}",
                "{node-attributes: {node: a, values: {rack: r1}}}",
                "{fails: {resource: web, operation: start, on: a, code: 5, times: always}}",
                "{hangs: {resource: web, operation: stop, times: 2}}",
                "{repaired: web}",
                "{dies: {resource: web, on: a}}",
                "{started-manually: {resource: web, on: b}}",
                "{fence-device-fails: f}",
                "{fence-device-hangs: f}",
                "{fence-device-repaired: f}",
                "{quorum: lost}",
                "{network: {splits: [[a, b], [c]]}}",
                "{network: heals}",
                "{ticket: {name: T, is: granted}}",
                "{cleaned-up: everything}",
                "{cleaned-up: {resource: web, on: a}}",
                "{time-passes: 2min}",
                "{cluster-options: {no-quorum-policy: freeze, stop-all-resources: }}",
                "{resource-options: {resource: web, values: {target-role: Stopped}}}",
                "{add-constraint: {locate: web, on: b, score: INFINITY}}",
                "{remove-constraint: web-on-b}",
                "{remove-resource: f}")
            .stream()
            .map(ScenarioEvent::description)
            .toList();
    assertEquals(
        List.of(
            "a comes up",
            "b comes up",
            "a loses power",
            "a stops answering",
            "a answers again",
            "a is shut down",
            "a is confirmed to be off",
            "a gets standby=true",
            "a gets no standby",
            "the cluster gets maintenance-mode=true",
            "a gets maintenance=true",
            "web gets maintenance=true",
            "web gets no maintenance",
            "a reports load=3",
            "a gets rack=r1",
            "start of web fails on a with code 5, always",
            "stop of web hangs, 2 times",
            "web works again",
            "web dies on a",
            "web is started manually on b",
            "fencing device f fails",
            "fencing device f hangs",
            "fencing device f is repaired",
            "quorum is lost",
            "the network separates a and b from c",
            "the network heals",
            "ticket T is granted",
            "failures of everything are cleaned up",
            "failures of web on a are cleaned up",
            "120 s pass",
            "the cluster gets no-quorum-policy=freeze, no stop-all-resources",
            "web gets target-role=Stopped",
            "the constraint web-on-b is added",
            "the constraint web-on-b is removed",
            "f is removed from the configuration"),
        sentences);
  }

  @Test
  void describesEveryExpectation() throws InputException {
    assertEquals(
        List.of(
            "web runs on a and b",
            "web is Promoted on a",
            "web runs nowhere",
            "a is unclean as seen by b",
            "web is blocked",
            "web has failed 1 time on a",
            "the cluster does start web on a",
            "the cluster does nothing",
            "fence a, then start web on b",
            "the cluster does not stop web",
            "web is never active twice",
            "web and f are never on the same node",
            "the reason for start web on a contains \"quorum\"",
            "the partition of a has no quorum"),
        readExpectations(
            "{runs: web, on: [a, b]}",
            "{runs: web, on: a, role: Promoted}",
            "{stopped: web}",
            "{node: a, is: unclean, seen-by: b}",
            "{resource: web, is: blocked}",
            "{failures: web, on: a, count: 1}",
            "{happens: start web on a}",
            "{happens: nothing}",
            "{in-order: [fence a, start web on b]}",
            "{never: stop web}",
            "{never-active-twice: web}",
            "{never-together: [web, f]}",
            "{because: start web on a, says: quorum}",
            "{quorum: lost, seen-by: a}"));
  }

  @Test
  void appliesConfigurationChanges() throws InputException {
    Configuration configuration = read(CLUSTER + "steps: [{then: []}]").cluster().configuration();
    for (ScenarioEvent event :
        readEvents(
            "{cluster-options: {no-quorum-policy: freeze}}",
            "{standby: b}",
            "{resource-options: {resource: web, values: {priority: 3}}}",
            "{add-constraint: {colocate: web, with: f, score: 1}}",
            "{remove-constraint: web-on-a}",
            "{remove-resource: f}",
            "{cluster-options: {no-quorum-policy: }}")) {
      configuration = ((ConfigurationChange) event).applyTo(configuration);
    }
    assertTrue(configuration.options().get(0).values().isEmpty());
    assertEquals("true", configuration.nodes().get(1).attributes().get(0).values().get("standby"));
    assertEquals("3", configuration.resources().get(0).meta().get(0).values().get("priority"));
    assertEquals("web-with-f", configuration.colocations().get(0).id());
    assertTrue(configuration.locations().isEmpty());
    assertEquals(
        List.of("web", "all"), configuration.resources().stream().map(each -> each.id()).toList());
  }

  @Test
  void usesDefaultsForMissingKeys() throws InputException {
    Scenario three = read(CLUSTER + "steps: [{then: []}]");
    assertEquals(QuorumRule.MAJORITY, three.quorumRule());
    assertEquals(Instant.parse("2026-01-01T00:00:00Z"), three.startTime());
    assertEquals("no event", three.steps().get(0).description());
    Scenario pair = read("scenario: p\ncluster: cluster.yaml\nstart: unseen\nsteps: [{then: []}]");
    assertEquals(QuorumRule.TWO_NODE, pair.quorumRule());
    assertTrue(pair.cluster().status().nodes().isEmpty());
    assertFalse(pair.cluster().configuration().nodes().isEmpty());
  }

  @Test
  void acceptsNamesOfBundleReplicasAndGuestNodes() throws InputException {
    String cluster =
        """
        scenario: s
        cluster:
          nodes: [a]
          resources:
            - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm}}
            - bundle: box
              container: {engine: podman, image: "web:1", replicas: 2}
              network: {control-port: 3121}
              of: {primitive: web, agent: "ocf:pacemaker:Dummy"}
        """;
    Scenario scenario =
        read(
            cluster
                + "steps: [{then: [{in-order: [start vm on a, start box-podman-1 on a, start web on"
                + " box-1]}]}]");
    assertEquals(1, scenario.steps().get(0).expectations().size());
    for (String unknown : List.of("box-2", "box-podman-2", "box-01", "box-")) {
      String steps = "steps: [{then: [{stopped: " + unknown + "}]}]";
      List<InputProblem> problems =
          assertThrows(InputException.class, () -> read(cluster + steps)).problems();
      assertEquals(unknown, problems.get(0).found());
    }
  }

  @Test
  void acceptsNoBreakSpacesAndDatesWithASpace() throws InputException {
    assertEquals(
        readExpectations("{happens: start web on a}"),
        readExpectations("{happens: start\u00a0web on\u00a0a}"));
    assertEquals(
        Instant.parse("2026-01-31T12:00:00Z"),
        read(CLUSTER + "clock: 2026-01-31 12:00:00Z\nsteps: [{then: []}]").startTime());
  }

  @Test
  void reportsMistakesWithSuggestions() {
    assertEquals("did you mean `loses-power`?", findProblem("{looses-power: a}", "").suggestion());
    assertEquals("d", findProblem("{loses-power: d}", "").found());
    assertEquals("did you mean `web`?", findProblem("", "{stopped: wbe}").suggestion());
    assertEquals("did you mean `start`?", findProblem("", "{happens: strat web}").suggestion());
    assertEquals("the expectation runs without `on`", findProblem("", "{runs: web}").found());
    assertEquals("did you mean `standby`?", findProblem("", "{node: a, is: stanby}").suggestion());
    assertEquals(
        "did you mean `no-quorum-policy`?",
        findProblem("{cluster-options: {no-quorum-polcy: stop}}", "").suggestion());
    assertEquals(
        "the name of a fencing device", findProblem("{fence-device-fails: web}", "").expected());
    assertEquals(new Prose("2 events"), findProblem("{standby: a, unstandby: b}", "").found());
    assertEquals(
        "0", findProblem("{fails: {resource: web, operation: stop, code: 0}}", "").found());
    assertEquals("did you mean `all`?", findProblem("{dies: al}", "").suggestion());
    assertEquals(
        "each node in one partition only",
        findProblem("{network: {splits: [[a], [a, b]]}}", "").expected());
  }

  @Test
  void reportsProblemsOfTheClusterFileUnderItsName() {
    InputProblem problem =
        assertThrows(InputException.class, () -> read("scenario: p\ncluster: none.yaml\nsteps: []"))
            .problems()
            .get(0);
    assertEquals(Path.of("scenarios/validator-pair/none.yaml").toString(), problem.source());
  }

  @Test
  void distinguishesScenariosFromClusters() throws InputException {
    assertTrue(ScenarioReader.isScenario(CLUSTER, "x"));
    assertFalse(ScenarioReader.isScenario("nodes: [a]", "x"));
  }
}
