package dev.drover.explanation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.format.cib.CibReader;
import dev.drover.model.Score;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.plan.SubjectExplanation.NodeSuitability;
import dev.drover.model.plan.SubjectExplanation.ScorePart;
import dev.drover.model.problem.Remedy;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestPlanners;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the first sentence for each situation in which people ask why. */
class DecisionExplanationTest {
  private static final String CLONED_GROUP =
      """
      {clone: sites, of: {group: site, members: [
            {primitive: ip, agent: "ocf:pacemaker:Dummy"},
            {primitive: page, agent: "ocf:pacemaker:Dummy", options: {is-managed: false}}]}}\
      """;

  private static final String BUNDLE =
      """
      {bundle: box, container: {engine: podman, image: "web:1", replicas: 1}, network: {ip-range-start: 192.0.2.10},
            of: {primitive: inside, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}}\
      """;

  private static Scheduler scheduler;

  @BeforeAll
  static void loadRules() {
    scheduler = SchedulerLoader.create(Path.of("rules"));
  }

  /** A cluster of two nodes with a resource "web", and what happens in it. */
  private static final class Story {
    private String options = "fencing-enabled: false";
    private String nodes = "{n1: , n2: }";
    private String web = "";
    private String resources = "";
    private String constraints = "";
    private String rest = "";
    private String events = "";

    Story options(String text) {
      options = text;
      return this;
    }

    Story nodes(String text) {
      nodes = text;
      return this;
    }

    Story web(String text) {
      web = ", " + text;
      return this;
    }

    Story resource(String text) {
      resources += "    - " + text + "\n";
      return this;
    }

    Story constraint(String text) {
      constraints += "    - " + text + "\n";
      return this;
    }

    Story rest(String text) {
      rest = "  " + text + "\n";
      return this;
    }

    Story then(String... happening) {
      events += "  - when: [" + String.join(", ", happening) + "]\n";
      return this;
    }

    /** Returns the decision at the end of the story. */
    Decision decision() {
      String text =
          """
          scenario: story
          cluster:
            options: {%s}
            nodes: %s
            resources:
              - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}%s}
          %s%s%ssteps:
            - when: []
          %s
          """
              .formatted(
                  options,
                  nodes,
                  web,
                  resources,
                  constraints.isEmpty() ? "" : "  constraints:\n" + constraints,
                  rest,
                  events);
      try {
        List<StepReport> steps =
            ScenarioSimulator.run(
                TestPlanners.withScores(scheduler),
                ScenarioReader.read(text, "story.yaml", Path.of(".")));
        return steps.get(steps.size() - 1).views().get(0).decision();
      } catch (InputException invalid) {
        throw new IllegalArgumentException(text, invalid);
      }
    }

    SubjectExplanation explain(String subject) {
      return decision().explanation().explain(subject).orElseThrow();
    }

    /** Returns the settings and failures that leave a resource no place. */
    List<String> proof(String subject) {
      return decision().explanation().explainWithProof(subject).orElseThrow().proof().stream()
          .map(SubjectExplanation.Cause::text)
          .toList();
    }

    /** Returns the names of the resources that should run and do not. */
    List<String> stoppedResources() {
      return decision().explanation().stoppedResources().stream()
          .map(StoppedResource::name)
          .toList();
    }

    /** Checks the sentence, which must be the same wherever it is shown. */
    void assertWhy(String subject, String sentence) {
      Decision decision = decision();
      assertEquals(
          sentence, decision.explanation().explain(subject).orElseThrow().sentence(), subject);
      for (StoppedResource stopped : decision.explanation().stoppedResources()) {
        if (stopped.resource().equals(subject)) {
          assertEquals(sentence, stopped.sentence());
        }
      }
    }

    /** Checks what lets "web" run. */
    void assertChanges(StateReference... alternatives) {
      assertChanges("web", alternatives);
    }

    void assertChanges(String subject, StateReference... alternatives) {
      assertEquals(
          List.of(alternatives).stream().map(List::of).toList(), explain(subject).changes());
    }
  }

  /** Returns events after which a resource has ended and does not start again. */
  private static String[] failsForever(String resource) {
    return new String[] {
      "fails: {resource: %s, operation: start, code: 1, times: always}".formatted(resource),
      "dies: " + resource,
      "time-passes: 1min"
    };
  }

  private static StateReference reference(Kind kind, String owner, String name) {
    return new StateReference(kind, owner, name);
  }

  @Test
  void disabledResource() {
    Story story = new Story().web("options: {target-role: Stopped}");
    story.assertWhy("web", "web does not run: it is disabled (target-role=Stopped).");
    story.assertChanges(reference(Kind.RESOURCE_OPTION, "web", "target-role"));
    assertEquals(
        List.of(),
        story.decision().explanation().stoppedResources(),
        "nobody wants a disabled resource to run");
  }

  @Test
  void unmanagedResource() {
    Story story = new Story().web("options: {is-managed: false}");
    story.assertWhy("web", "web does not run: the cluster does not manage it (is-managed=false).");
    story.assertChanges(reference(Kind.RESOURCE_OPTION, "web", "is-managed"));
  }

  @Test
  void maintenanceOfClusterAndNode() {
    new Story()
        .options("fencing-enabled: false, maintenance-mode: true")
        .assertWhy("web", "web does not run: it is in maintenance (maintenance-mode=true).");
    new Story()
        .then("enters-maintenance: n1")
        .assertWhy(
            "web", "web runs on n1: n1 is in maintenance, and Drover would not notice a failure.");
  }

  @Test
  void bannedResource() {
    Story story =
        new Story()
            .constraint("{id: cli-ban-web-on-n1, locate: web, on: n1, score: -INFINITY}")
            .constraint("{id: away, locate: web, on: n2, score: -INFINITY}");
    story.assertWhy(
        "web",
        "web does not run: it is banned from n1 by a command, and the constraint `away` bans it from n2.");
    story.assertChanges(
        reference(Kind.CONSTRAINT, "web", "cli-ban-web-on-n1"),
        reference(Kind.CONSTRAINT, "web", "away"));
  }

  @Test
  void failedResource() {
    Story story =
        new Story()
            .web("options: {migration-threshold: 1}")
            .then("fails: {resource: web, operation: monitor, on: n1, code: 1}")
            .then("fails: {resource: web, operation: monitor, on: n2, code: 1}");
    story.assertWhy(
        "web",
        "web does not run: its monitor on n1 and n2 failed (error occurred; migration-threshold=1).");
    story.assertChanges(
        reference(Kind.FAILURES, "web", "n1"),
        reference(Kind.FAILURES, "web", "n2"),
        reference(Kind.RESOURCE_OPTION, "web", "migration-threshold"));
  }

  @Test
  void failureThatEndsAllAttempts() {
    new Story()
        .then(failsForever("web"))
        .assertWhy(
            "web",
            "web does not run: its start on n1 and n2 failed (error occurred; start-failure-is-fatal=true).");
  }

  @Test
  void otherResourceIsMissing() {
    Story db =
        new Story()
            .resource(
                "{primitive: db, agent: \"ocf:pacemaker:Dummy\", options: {target-role: Stopped}}");
    db.constraint("{order: [db, web]}")
        .assertWhy(
            "web",
            "web does not run: db, which must start first, does not run: it is disabled (target-role=Stopped).");
    new Story()
        .resource(
            "{primitive: db, agent: \"ocf:pacemaker:Dummy\", options: {target-role: Stopped}}")
        .constraint("{colocate: web, with: db, score: INFINITY}")
        .assertWhy(
            "web",
            "web does not run: db, which must be on the same node, does not run: it is disabled (target-role=Stopped).");
  }

  @Test
  void memberOfClonedGroupRunsNowhere() {
    Story story = new Story().resource(CLONED_GROUP).then("standby: n1");
    assertEquals(List.of("page"), story.stoppedResources(), "ip has an instance on n2");
    String sentence = "page does not run: the cluster does not manage it (is-managed=false).";
    story.assertWhy("page:1", sentence);
    story.assertWhy("sites", sentence.replace("page", "page, a member of sites,"));
  }

  @Test
  void resourceInBundleDoesNotRun() {
    Story story = new Story().resource(BUNDLE);
    assertEquals(List.of(), story.stoppedResources());
    story.then(failsForever("inside"));
    assertEquals(List.of("inside"), story.stoppedResources());
    story.assertWhy(
        "inside:0",
        "inside does not run: its start on box-0 failed (error occurred; start-failure-is-fatal=true).");
    assertEquals(
        List.of("web", "box-podman-0", "inside"),
        new Story().resource(BUNDLE).then("standby: n1", "standby: n2").stoppedResources());
  }

  @Test
  void waitsForFencing() {
    new Story()
        .options("fencing-max-attempts: 2")
        .resource("{primitive: power, agent: \"stonith:fence_xvm\"}")
        .then("fence-device-fails: power", "loses-power: n1")
        .assertWhy(
            "web",
            "web may still run: n1 has to be fenced first, because it does not answer, but 2 attempts with power have failed.");
  }

  @Test
  void namesWhatLastsLongerThanFencing() {
    new Story()
        .options("fencing-max-attempts: 2")
        .resource("{primitive: power, agent: \"stonith:fence_xvm\"}")
        .then("standby: n2")
        .then("fence-device-fails: power", "loses-power: n1")
        .assertWhy(
            "web",
            "web is in an unknown state: n1 has to be fenced, because it does not answer, but 2 attempts with power have failed, and n2 is in standby.");
  }

  @Test
  void noFencingDevice() {
    new Story()
        .options("")
        .assertWhy("web", "web does not run: fencing is enabled, but there is no fencing device.");
  }

  @Test
  void startThatHangs() throws IOException, InputException {
    String cib =
        """
        <cib have-quorum="1"><configuration>
          <crm_config><cluster_property_set id="o">
            <nvpair id="o-1" name="stonith-enabled" value="false"/>
          </cluster_property_set></crm_config>
          <nodes><node id="1" uname="n1"/></nodes>
          <resources>
            <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
            <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
          </resources>
          <constraints><rsc_order id="o1" first="db" then="web"/></constraints>
        </configuration>
        <status>
          <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
            <lrm id="1"><lrm_resources>
              <lrm_resource id="db" type="Dummy" class="ocf" provider="pacemaker">
                <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" transition-key="1:1:0:x" transition-magic="-1:193;1:1:0:x" call-id="-1" rc-code="193" op-status="-1" interval="0"/>
              </lrm_resource>
              <lrm_resource id="web" type="Dummy" class="ocf" provider="pacemaker">
                <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" transition-key="2:1:7:x" transition-magic="0:7;2:1:7:x" call-id="2" rc-code="7" op-status="0" interval="0"/>
              </lrm_resource>
            </lrm_resources></lrm>
          </node_state>
        </status></cib>
        """;
    Decision decision =
        scheduler.decide(
            CibReader.read(
                new ByteArrayInputStream(cib.getBytes(StandardCharsets.UTF_8)),
                "cib.xml",
                warning -> {}),
            Instant.ofEpochSecond(1_000_000));
    assertEquals(
        "db does not run yet: its start on n1 has not completed yet.",
        decision.explanation().explain("db").orElseThrow().sentence());
    assertEquals(
        "web does not run yet: the start of db on n1 has not completed yet.",
        decision.explanation().explain("web").orElseThrow().sentence());
  }

  @Test
  void noQuorum() {
    Story story = new Story().then("quorum: lost");
    story.assertWhy("web", "web does not run: the cluster has no quorum.");
    story.assertChanges(reference(Kind.QUORUM, "", ""));
  }

  @Test
  void noCapacity() {
    Story story =
        new Story()
            .options("fencing-enabled: false, placement-strategy: utilization")
            .nodes("{n1: {utilization: {cpu: 1}}, n2: {utilization: {cpu: 2}}}")
            .web("utilization: {cpu: 4}");
    story.assertWhy(
        "web", "web does not run: n1 lacks capacity (3 cpu), and n2 lacks capacity (2 cpu).");
    List<NodeSuitability> nodes = story.explain("web").nodes();
    assertEquals("n1 lacks capacity (3 cpu)", nodes.get(0).obstacle());
  }

  @Test
  void clusterThatMustBeOptedIn() {
    new Story()
        .options("fencing-enabled: false, symmetric-cluster: false")
        .assertWhy(
            "web",
            "web does not run: no constraint allows it on n1 and n2 (symmetric-cluster=false).");
  }

  @Test
  void missingTicket() {
    Story story = new Story().constraint("{ticket: site-1, resource: web}");
    story.assertWhy("web", "web does not run: the ticket `site-1` is not granted.");
    assertThat(story.explain("web").changes())
        .contains(List.of(reference(Kind.TICKET, "", "site-1")));
  }

  @Test
  void nodesInBadHealthAndInStandby() {
    Story story =
        new Story()
            .options("fencing-enabled: false, node-health-strategy: migrate-on-red")
            .then("reports: {node: n1, name: \"#health-disk\", value: red}", "standby: n2");
    story.assertWhy(
        "web", "web does not run: n1 is unhealthy (#health-disk=red), and n2 is in standby.");
    story.assertWhy("n2", "n2 is in standby.");
  }

  @Test
  void runningResource() {
    Story story =
        new Story()
            .web("options: {resource-stickiness: 100}")
            .constraint("{id: near, locate: web, on: n2, score: 50}");
    story.assertWhy(
        "web",
        "web runs on n2: its score there is the highest, because of its `resource-stickiness` and the constraint `near`.");
    NodeSuitability node = story.explain("web").nodes().get(1);
    assertEquals(null, node.obstacle());
    assertEquals(
        List.of(
            new ScorePart("near", "the constraint `near`", new Score(50)),
            new ScorePart("stickiness", "its `resource-stickiness`", new Score(100))),
        node.parts());
    assertEquals(new Score(150), node.score());
  }

  @Test
  void changesThatLetNodeRunResources() {
    StateReference standby = reference(Kind.NODE_ATTRIBUTE, "n2", "standby");
    StateReference maintenance = reference(Kind.NODE_ATTRIBUTE, "n2", "maintenance");
    new Story().assertChanges("n1");
    new Story().then("standby: n2").assertChanges("n2", standby);
    new Story().then("enters-maintenance: n2").assertChanges("n2", maintenance);
    assertEquals(
        List.of(List.of(standby, maintenance)),
        new Story().then("standby: n2", "enters-maintenance: n2").explain("n2").changes());
    new Story()
        .web("options: {target-role: Stopped}")
        .assertChanges("n1", reference(Kind.RESOURCE_OPTION, "web", "target-role"));
  }

  @Test
  void nodes() {
    new Story().assertWhy("n1", "n1 runs web.");
    new Story().assertWhy("n2", "n2 runs nothing: web is on n1.");
    new Story()
        .nodes("{n1: , n2: {state: pending}}")
        .options("")
        .resource("{primitive: power, agent: \"stonith:fence_xvm\"}")
        .assertWhy("n2", "n2 has not joined the cluster yet.");
    new Story()
        .options("fencing-max-attempts: 2")
        .resource("{primitive: power, agent: \"stonith:fence_xvm\"}")
        .then("fence-device-fails: power", "loses-power: n1")
        .assertWhy(
            "n1",
            "n1 has to be fenced, because it does not answer, but 2 attempts with power have failed.");
  }

  @Test
  void proofIncludesTheBanThatKeepsThePrimaryAway() {
    Story story =
        new Story()
            .resource("{primitive: db, agent: \"ocf:pacemaker:Dummy\"}")
            .resource("{primitive: mail, agent: \"ocf:pacemaker:Dummy\"}")
            .constraint("{id: together, colocate: web, with: db, score: INFINITY}")
            .constraint("{id: web-off-n1, locate: web, on: n1, score: -INFINITY}")
            .constraint("{id: db-off-n2, locate: db, on: n2, score: -INFINITY}")
            .constraint("{id: mail-off-n2, locate: mail, on: n2, score: -INFINITY}");

    assertThat(story.proof("web"))
        .containsExactlyInAnyOrder(
            "the constraint `together`",
            "the constraint `web-off-n1`",
            "the constraint `db-off-n2`");
    assertThat(story.proof("db")).isEmpty();
  }

  @Test
  void proofNamesOnlyOneOfTwoCausesThatAreEachEnough() {
    Story story =
        new Story()
            .nodes("{n1: , n2: {attributes: {standby: \"on\"}}}")
            .constraint("{id: off-n1, locate: web, on: n1, score: -INFINITY}")
            .constraint("{id: off-n2, locate: web, on: n2, score: -INFINITY}");

    assertThat(story.proof("web"))
        .containsExactlyInAnyOrder("the constraint `off-n1`", "the constraint `off-n2`");
  }

  @Test
  void proofNamesFailuresWithTheirThreshold() {
    Story story =
        new Story()
            .web("options: {migration-threshold: 1}")
            .nodes("{n1: , n2: {attributes: {standby: \"on\"}}}")
            .then("{fails: {resource: web, operation: monitor, on: n1, code: 7, times: 1}}");

    assertThat(story.proof("web"))
        .containsExactlyInAnyOrder(
            "failures of web on n1", "migration-threshold=1 of web", "standby=on of n2");
  }

  @Test
  void proofNamesTheResourcesThatFillTheNodes() {
    Story story =
        new Story()
            .options("fencing-enabled: false, placement-strategy: utilization")
            .nodes("{n1: {utilization: {cpu: 4}}, n2: {utilization: {cpu: 2}}}")
            .web("utilization: {cpu: 3}")
            .resource(
                "{primitive: db, agent: \"ocf:pacemaker:Dummy\", utilization: {cpu: 3}, options: {priority: 1}}")
            .resource("{primitive: mail, agent: \"ocf:pacemaker:Dummy\", utilization: {cpu: 1}}");

    assertThat(story.proof("web")).containsExactlyInAnyOrder("web needs cpu=3", "db needs cpu=3");
  }

  @Test
  void proofInAnOptInClusterKeepsTheLocationsThatAdmit() {
    Story story =
        new Story()
            .options("fencing-enabled: false, symmetric-cluster: false")
            .nodes("{n1: {attributes: {standby: \"on\"}}, n2: }")
            .constraint("{locate: web, on: n1, score: INFINITY}");

    assertThat(story.proof("web"))
        .containsExactlyInAnyOrder("symmetric-cluster=false", "standby=on of n1");
  }

  @Test
  void proofLeavesOutAnAbsentNodeThatWouldNotHelp() {
    Story story =
        new Story()
            .resource(
                "{primitive: db, agent: \"ocf:pacemaker:Dummy\", options: {target-role: Stopped}}")
            .constraint("{id: db-first, order: [db, web]}")
            .then("{shuts-down: n2}");

    assertThat(story.proof("web"))
        .containsExactlyInAnyOrder("the constraint `db-first`", "target-role=Stopped of db");
  }

  @Test
  void proofKeepsAnOptionThatOverridesADefault() {
    Story story =
        new Story()
            .web("options: {target-role: Started}")
            .rest("defaults: {resource: {target-role: Stopped}}")
            .resource(
                "{primitive: db, agent: \"ocf:pacemaker:Dummy\", options: {target-role: Started}}")
            .constraint("{id: together, colocate: web, with: db, score: INFINITY}")
            .constraint("{id: web-off-n1, locate: web, on: n1, score: -INFINITY}")
            .constraint("{id: db-off-n2, locate: db, on: n2, score: -INFINITY}");

    assertThat(story.proof("web")).hasSize(3).allMatch(text -> text.startsWith("the constraint"));
  }

  @Test
  void blockedOrderComesBeforeTheRoomThatOthersHaveTaken() {
    new Story()
        .options("fencing-enabled: false, placement-strategy: utilization")
        .nodes("{n1: {utilization: {cpu: 4}}}")
        .web("utilization: {cpu: 4}, options: {priority: 10}")
        .resource("{primitive: mail, agent: \"ocf:pacemaker:Dummy\", utilization: {cpu: 4}}")
        .resource(
            "{primitive: db, agent: \"ocf:pacemaker:Dummy\", options: {target-role: Stopped}}")
        .constraint("{order: [db, web]}")
        .assertWhy(
            "web",
            "web does not run: db, which must start first, does not run: it is disabled (target-role=Stopped).");
  }

  @Test
  void firstMemberInAnOptInClusterDoesNotPointAtItsFollower() {
    new Story()
        .options("fencing-enabled: false, symmetric-cluster: false")
        .resource(
            "{group: site, members: [{primitive: ip, agent: \"ocf:pacemaker:Dummy\"}, {primitive: page, agent: \"ocf:pacemaker:Dummy\"}]}")
        .constraint("{locate: site, on: n1, score: 0}")
        .assertWhy("ip", "ip runs on n1: no constraint allows it on n2 (symmetric-cluster=false).");
  }

  @Test
  void higherPriorityIsNotAdvisedIfTheResourceHasItAlready() {
    Story story =
        new Story()
            .options("fencing-enabled: false, placement-strategy: utilization")
            .nodes("{n1: {utilization: {cpu: 2}}}")
            .web("utilization: {cpu: 4}, options: {priority: 10}");

    assertThat(story.explain("web").advice())
        .extracting(Remedy::advice)
        .containsExactly("raise the capacity of a node, or lower what web needs");
  }

  @Test
  void switchoverForADependentNamesItsColocation() {
    Story story =
        new Story()
            .nodes(
                "{n1: {attributes: {master-db: 100}}, n2: {attributes: {master-db: 50}}, n3: {attributes: {master-db: 10}}}")
            .resource(
                "{clone: dbs, options: {promotable: true}, of: {primitive: db, agent: \"ocf:pacemaker:Stateful\"}}")
            .constraint(
                "{id: apart, colocate: web, with: dbs, with-role: Promoted, score: -INFINITY}")
            .then(
                "{add-constraint: {locate: web, on: n2, score: -INFINITY}}",
                "{add-constraint: {locate: web, on: n3, score: -INFINITY}}");

    assertThat(story.explain("dbs").history()).singleElement().asString().contains("`apart`");
  }
}
