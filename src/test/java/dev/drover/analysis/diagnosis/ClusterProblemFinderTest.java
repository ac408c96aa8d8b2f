package dev.drover.analysis.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ClusterObservation.OtherNode;
import dev.drover.analysis.observation.NodeCondition;
import dev.drover.analysis.observation.NodeHosts;
import dev.drover.analysis.observation.ReplicationState;
import dev.drover.analysis.observation.UnopenedLog;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.ControllerFixture;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.transition.OperationEffects.FailureCounter;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.format.report.ClusterStatusData.FencingReportEntry;
import dev.drover.format.report.ClusterStatusData.LinkState;
import dev.drover.format.report.ClusterStatusData.Votes;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.AgentId;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.Autostarts;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.preview.TransitionPreview;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.ConfigurationOverride.Overrides;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.StatusDraft;
import dev.drover.transport.peer.Address;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Brings a healthy cluster of three voters into trouble, and reads what is said about it. */
class ClusterProblemFinderTest {
  private static final Instant NOW = Instant.parse("2026-03-01T03:00:00Z");
  private static final Instant EARLIER = NOW.minus(Duration.ofHours(5));
  private static final String CONFIGURATION =
      """
      nodes: [a, b]
      resources:
        - primitive: web
          agent: ocf:acme:web
          operations: {monitor: 10s}
        - primitive: power
          agent: stonith:fence_acme
          parameters: {pcmk_host_list: "a,b"}
      constraints:
        - {locate: web, on: a, score: 50}
      """;

  private static Scheduler scheduler;

  private String leader = "a";
  private Votes votes = new Votes(3, 3, List.of(), List.of());
  private ReplicationState replication = replication(null, null);
  private ClusterState state;
  private final List<ConfigurationOverride> overrides = new ArrayList<>();
  private final List<FencingReportEntry> fencing = new ArrayList<>();
  private final Map<String, OtherNode> others = new HashMap<>();
  private final Map<String, NodeCondition> conditions = new HashMap<>();
  private final Map<String, Autostarts> autostartedServices = new HashMap<>();
  private String rulesProblem;

  @BeforeAll
  static void loadRules() {
    scheduler = SchedulerLoader.create(Path.of("rules"));
  }

  private final List<OperationAssignment> overdue = new ArrayList<>();

  @BeforeEach
  void startCluster() throws InputException {
    start(CONFIGURATION);
    others.put("b", node("b", true));
    others.put("w", node("w", true));
    condition("a", Duration.ofDays(300), 20_000);
    condition("b", Duration.ofDays(31), 20_000);
  }

  /** Starts all resources of a configuration. */
  private void start(String configuration) throws InputException {
    state = ClusterFileReader.read(configuration, "cluster.yaml");
    carryOutDecisions();
  }

  private void carryOutDecisions() {
    for (int i = 0; i < 4; i++) {
      state =
          TransitionPreview.create(state, scheduler.decide(state, NOW), List.of(), NOW)
              .stateAfter();
    }
  }

  private static ReplicationState replication(UnopenedLog unopenedLog, String aloneProblem) {
    return new ReplicationState(
        "a",
        unopenedLog,
        aloneProblem,
        List.of(),
        Map.of("b", new Address("10.0.0.2", 7801), "w", new Address("10.0.0.3", 7801)),
        List.of(),
        List.of(),
        null,
        null,
        false,
        false);
  }

  private static OtherNode node(String name, boolean isUp) {
    return new OtherNode(
        name,
        List.of("10.0.0." + name + ":7800", "10.1.0." + name + ":7800"),
        List.of(
            new LinkState("10.0.0." + name + ":7800", isUp, EARLIER),
            new LinkState("10.1.0." + name + ":7800", isUp, EARLIER)));
  }

  private void condition(String node, Duration certificate, long freeMegabytes) {
    conditions.put(
        node,
        new NodeCondition(NOW.plus(certificate), freeMegabytes << 20, "/var/lib/drover", null));
  }

  private void override(Kind kind, String target, String name, String value) {
    overrides.addAll(
        Overrides.change(
            List.of(),
            List.of(new ConfigurationOverride(kind, target, name, value)),
            EARLIER.toEpochMilli()));
  }

  private void editStatus(Consumer<StatusDraft> edit) {
    StatusDraft draft = new StatusDraft(state);
    edit.accept(draft);
    state = draft.toState();
  }

  private void fail(String task, String node, long intervalMs, int exitCode, String reason) {
    editStatus(status -> {
      AgentId agent = new AgentId("ocf", "acme", "web");
      OperationHistoryWriter.recordResult(
          status.node(node),
          HistoryEntry.simple("web", "web", agent, TaskName.of(task), intervalMs, 0),
          new OperationResult(OperationResult.DONE, exitCode, reason),
          EARLIER);
      FailureCounter.count(
          status.node(node),
          "web",
          TaskName.of(task),
          intervalMs,
          exitCode,
          intervalMs == 0,
          EARLIER);
    });
  }

  private void fenced(String node, FencingReportEntry.State progress, String detail) {
    fencing.add(new FencingReportEntry(node, "off", progress, "a", null, NOW, detail));
  }

  /** Returns each problem as its severity, subject, sentence and command. */
  private List<String> problems() {
    ClusterState current =
        new ClusterState(new Overrides(overrides).apply(state.configuration()), state.status());
    Decision decision = scheduler.decide(current, NOW);
    ClusterObservation observation =
        new ClusterObservation(
            NOW,
            leader,
            votes,
            replication,
            current,
            decision,
            overrides,
            fencing,
            overdue,
            List.of(),
            others.values().stream().sorted((a, b) -> a.name().compareTo(b.name())).toList(),
            new NodeHosts(Map.of()),
            conditions,
            autostartedServices,
            rulesProblem,
            List.of(),
            facts -> decision.checks().diagnose(facts).orElseThrow());
    return ClusterProblemFinder.find(observation).stream()
        .map(problem ->
            "%s %s: %s $ %s"
                .formatted(
                    problem.severity(),
                    problem.subject(),
                    problem.sentence(),
                    ShellCommand.of(problem.remedy())))
        .toList();
  }

  private void assertProblems(String... expected) {
    assertEquals(String.join("\n", expected), String.join("\n", problems()));
  }

  @Test
  void healthyClusterHasNoProblem() {
    assertProblems();
  }

  @Test
  void nodesThatNoDeviceCanFence() throws InputException {
    start(CONFIGURATION.replace("\"a,b\"", "a"));
    assertProblems(
        "WARNING b: b: no fencing device can fence this node: when it fails, its services start nowhere else. Configure a device that can fence b: it must be enabled, and list this name in `pcmk_host_list` or `pcmk_host_map`. $ drover stonith config");
    start(CONFIGURATION.replaceAll("(?s)  - primitive: power.*(?=constraints)", ""));
    assertProblems(
        "ERROR web: web does not run: fencing is enabled, but there is no fencing device. $ drover why web",
        "WARNING cluster: a, b: no fencing device can fence this node: when it fails, its services start nowhere else. Configure a device that can fence a and b: it must be enabled, and list this name in `pcmk_host_list` or `pcmk_host_map`. $ drover stonith config");
  }

  @Test
  void missingPrimaryIsAProblemUnlessItIsWanted() throws InputException {
    String clone =
        "  - {clone: db-clone, options: {promotable: true%s}, of: {primitive: db, agent: 'ocf:acme:db'}}\nconstraints:";
    start(CONFIGURATION.replace("constraints:", clone.formatted("")));
    assertThat(problems())
        .anyMatch(each -> each.startsWith("ERROR db-clone: db-clone is not promoted"));

    start(CONFIGURATION.replace("constraints:", clone.formatted(", target-role: Unpromoted")));
    assertThat(problems()).noneMatch(each -> each.contains("is not promoted"));
  }

  @Test
  void missingMember() {
    votes = new Votes(2, 3, List.of(), List.of());
    others.put("w", node("w", false));
    assertProblems(
        "ERROR w: w has been unreachable at 10.0.0.w:7800 and 10.1.0.w:7800 since 2026-02-28 22:00:00Z. Power it on if it is off, or else start its daemon; if it was reinstalled, give it new files with `drover cluster node replace` instead. $ ssh w systemctl start drover",
        "WARNING cluster: Only 2 of 3 votes are present: if one more is lost, the cluster loses quorum. $ null");
  }

  @Test
  void memberThatWasShutDownOrFenced() {
    others.put("b", node("b", false));
    editStatus(status -> status.node("b").markShutDown(Set.of()));
    assertProblems(
        "WARNING b: b was shut down at 2026-02-28 22:00:00Z. Start its daemon; if it was reinstalled, give it new files with `drover cluster node replace` instead. $ ssh b systemctl start drover");
    fenced("b", FencingReportEntry.State.SUCCESSFUL, "");
    assertProblems(
        "ERROR b: b was fenced, and has been unreachable since 2026-02-28 22:00:00Z. Fix the cause, power it on if it is off, and start its daemon; if it was reinstalled, give it new files with `drover cluster node replace` instead. $ drover why b");
  }

  @Test
  void brokenLink() {
    others.put(
        "b",
        new OtherNode(
            "b",
            List.of("10.0.0.2:7800", "[fd00::2]:7800"),
            List.of(
                new LinkState("10.0.0.2:7800", true, EARLIER),
                new LinkState("[fd00::2]:7800", false, EARLIER))));
    assertProblems(
        "WARNING b: The link with b at [fd00::2]:7800 has been down since 2026-02-28 22:00:00Z. $ ping fd00::2");
  }

  @Test
  void lostQuorum() {
    leader = null;
    votes = new Votes(1, 3, List.of(), List.of());
    others.put("b", node("b", false));
    others.put("w", node("w", false));
    assertEquals(
        "ERROR cluster: There is no quorum (1 of 3 votes): no service is started, moved or recovered until more members are back. If they are lost, see docs/disaster-recovery.md. $ null",
        problems().get(0));
    votes = new Votes(1, 2, List.of(), List.of());
    others.remove("w");
    assertEquals(
        "ERROR cluster: There is no quorum (1 of 2 votes): no service is started, moved or recovered until b is back. If you have checked that b is powered off, confirm it; otherwise its services could run twice. $ drover stonith confirm --it-is-off b",
        problems().get(0));
    editStatus(status -> status.node("b").markLost());
    assertEquals(
        "ERROR cluster: There is no quorum (1 of 2 votes): services are at most restarted in place until b is back or fenced. $ null",
        problems().get(0));
  }

  @Test
  void missingLeader() {
    leader = null;
    assertProblems(
        "ERROR cluster: The cluster has no leader: no service is started, moved or recovered. If this persists, check whether a firewall blocks the replication port 7801 of 10.0.0.2. $ nc -zv 10.0.0.2 7801");
  }

  @Test
  void memberWithoutCopyOfState() {
    replication =
        new ReplicationState(
            "a",
            null,
            null,
            List.of(),
            replication.addresses(),
            List.of("b"),
            List.of(),
            null,
            null,
            false,
            false);
    assertProblems(
        "WARNING b: b is reachable, but does not receive the cluster state, so its vote is missing. If this persists, check whether a firewall blocks the replication port 7801 of 10.0.0.2. $ nc -zv 10.0.0.2 7801");
  }

  @Test
  void newClusterThatLacksMember() {
    leader = null;
    votes = new Votes(2, 3, List.of(), List.of());
    others.put("w", node("w", false));
    replication =
        replication(new UnopenedLog(UnopenedLog.Reason.NEW_CLUSTER, List.of("w"), ""), null);
    assertEquals(
        "ERROR cluster: The cluster starts when all members have reached each other: w has not answered a yet. $ ssh w systemctl start drover",
        problems().get(0));
  }

  @Test
  void memberThatWaitsForOthersAfterBoot() {
    leader = null;
    votes = new Votes(1, 3, List.of(), List.of());
    others.put("b", node("b", false));
    others.put("w", node("w", false));
    replication =
        replication(
            new UnopenedLog(UnopenedLog.Reason.MAYBE_OUTDATED, List.of("b", "w"), ""), null);
    assertEquals(
        "ERROR cluster: a waits for one of b and w, which may have continued while a was off: until then, no service is started, moved or recovered. $ ssh b systemctl start drover",
        problems().get(0));
    votes = new Votes(1, 2, List.of(), List.of());
    others.remove("w");
    replication =
        replication(new UnopenedLog(UnopenedLog.Reason.MAYBE_OUTDATED, List.of("b"), ""), null);
    assertEquals(
        "ERROR cluster: a waits for b, which may have continued while a was off: until then, no service is started, moved or recovered. If b is off and will never return, you can continue without the changes that only it has. $ drover stonith confirm --it-is-off --accept-data-loss b",
        problems().get(0));
  }

  @Test
  void differentOrUnavailableLogs() {
    leader = null;
    replication =
        replication(
            new UnopenedLog(
                UnopenedLog.Reason.DIFFERENT_ORIGIN, List.of("b"), "/var/lib/drover/log"),
            null);
    assertProblems(
        "ERROR cluster: a and b have different copies of the cluster state, possibly because one was restored: no service is started, moved or recovered. On the node with the wrong one, stop Drover, move the directory aside, and start Drover. $ mv /var/lib/drover/log /var/lib/drover/log.wrong");
    replication =
        replication(
            new UnopenedLog(
                UnopenedLog.Reason.ADDRESS_UNAVAILABLE, List.of(), "10.0.0.1:7801 is in use"),
            null);
    assertProblems(
        "ERROR cluster: a cannot take part in replication: 10.0.0.1:7801 is in use. $ ssh a ss -ltnp");
  }

  @Test
  void survivorThatMayNotContinueAlone() {
    leader = null;
    votes = new Votes(1, 2, List.of(), List.of());
    others.remove("w");
    others.put("b", node("b", false));
    replication = replication(null, "no contact with `b` since this machine was booted");
    assertEquals(
        "ERROR cluster: There is no quorum (1 of 2 votes): no service is started, moved or recovered until b is back. a does not continue alone: no contact with b since this machine was booted. If b is off and will never return, you can continue without the changes that only it has. $ drover stonith confirm --it-is-off --accept-data-loss b",
        problems().get(0));
    replication =
        new ReplicationState(
            "a",
            null,
            null,
            List.of(new Address("10.0.0.254", 53)),
            replication.addresses(),
            List.of(),
            List.of(),
            null,
            null,
            false,
            false);
    assertEquals(
        "ERROR cluster: There is no quorum (1 of 2 votes): services are at most restarted in place until b is back, or this node has a network: it does not fence b, because none of 10.0.0.254:53 answers. Repair the network; or, if you have checked that b is powered off, run `drover stonith confirm --it-is-off b`. $ ping 10.0.0.254",
        problems().get(0));
  }

  @Test
  void votesThatDifferFromSiteFile() {
    votes = new Votes(3, 3, List.of("c"), List.of("w"));
    assertProblems(
        "WARNING c: c has a vote, but is missing from the site file. Add it there, or remove its vote if it is permanently off. $ drover stonith confirm --it-is-off c",
        "WARNING w: w currently has no vote: it regains it when its daemon rejoins. $ ssh w journalctl -u drover");
  }

  @Test
  void manyMissingWorkerNodesAreReportedTogether() {
    LinkState down = new LinkState("10.0.0.1:7800", false, EARLIER);
    for (int i = 1; i <= 7; i++) {
      others.put("x" + i, new OtherNode("x" + i, List.of(), List.of(down)));
    }
    assertProblems(
        "ERROR cluster: 7 worker nodes are unreachable: x1, x2, x3, x4 and 3 more. $ drover status --full");
    others.keySet().removeIf(name -> name.startsWith("x") && !name.equals("x5"));
    assertProblems(
        "ERROR x5: x5 has been unreachable since 2026-02-28 22:00:00Z. Power it on if it is off, or else start its daemon; if it was reinstalled, give it new files with `drover cluster node replace` instead. $ ssh x5 systemctl start drover");
  }

  @Test
  void expiredCertificateOfANodeIsNoProblem() {
    condition("a", Duration.ofDays(12), 20_000);
    condition("b", Duration.ofDays(-1), 20_000);
    assertProblems();
  }

  @Test
  void fullDisk() {
    condition("b", Duration.ofDays(100), 400);
    assertProblems(
        "WARNING b: b has only 400 MB left for its data: it cannot store the cluster state when the disk is full. $ ssh b df -h /var/lib/drover");
  }

  @Test
  void unusedRules() {
    rulesProblem = "3-score/a.drl:5: found `Nod`\nhint: did you mean `Node`?";
    assertProblems(
        "ERROR cluster: The cluster's rules are not in use: 3-score/a.drl:5: found `Nod`; hint: did you mean `Node`? $ drover policy apply DIR");
  }

  @Test
  void lostNodeThatIsNotFencedYet() {
    editStatus(status -> status.node("b").markLost());
    assertProblems(
        "ERROR b: b is not fenced yet, although it does not answer: its services cannot start elsewhere until it is fenced. If you have checked that b is powered off, confirm it; otherwise its services could run twice. $ drover stonith confirm --it-is-off b");
    fenced("b", FencingReportEntry.State.FAILED, "the switch does not answer");
    assertProblems(
        "ERROR b: b could not be fenced (the switch does not answer): its services cannot start elsewhere until it is fenced. If you have checked that b is powered off, confirm it; otherwise its services could run twice. $ drover stonith confirm --it-is-off b");
    fenced("b", FencingReportEntry.State.PENDING, "");
    assertProblems(
        "ERROR b: b could not be fenced (the switch does not answer): its services cannot start elsewhere until it is fenced. If you have checked that b is powered off, confirm it; otherwise its services could run twice. $ drover stonith confirm --it-is-off b");
    fencing.remove(0);
    assertProblems(
        "ERROR b: b is being fenced, because it does not answer: its services start elsewhere afterwards. $ null");
  }

  @Test
  void standbyAndMaintenance() throws InputException {
    override(Kind.NODE_ATTRIBUTE, "b", "standby", "on");
    override(Kind.NODE_ATTRIBUTE, "a", "maintenance", "true");
    assertProblems(
        "WARNING a: a is in maintenance (since 2026-02-28 22:00:00Z): if a service fails there, the cluster does nothing. $ drover node maintenance --off a",
        "WARNING b: b is in standby (since 2026-02-28 22:00:00Z): nothing runs there. $ drover node unstandby b");
    overrides.clear();
    start(CONFIGURATION.replace("[a, b]", "{a: , b: {attributes: {standby: true}}}"));
    assertProblems(
        "WARNING b: b is in standby: nothing runs there. $ drover attribute set b standby false");
    override(Kind.NODE_ATTRIBUTE, "b", "standby", "false");
    assertProblems();
  }

  @Test
  void clusterInMaintenance() throws InputException {
    start(CONFIGURATION + "options: {maintenance-mode: true}\n");
    assertProblems(
        "WARNING cluster: The whole cluster is in maintenance (`maintenance-mode` is `true`): if a service fails, nothing happens. $ drover property unset maintenance-mode");
  }

  @Test
  void resourceThatWasMovedOrBanned() throws InputException {
    override(Kind.LOCATION, "web", "a", "INFINITY");
    override(Kind.LOCATION, "web", "b", "-INFINITY");
    assertProblems(
        "WARNING web: web is pinned to a (since 2026-02-28 22:00:00Z): it moves back there whenever it can. Clear the moves and bans of web when they are no longer needed. $ drover resource clear web",
        "WARNING web: web is banned from b (since 2026-02-28 22:00:00Z): it cannot run there if other nodes fail. Clear the moves and bans of web when they are no longer needed. $ drover resource clear web");
    overrides.replaceAll(override -> override.withEnd(NOW.plusSeconds(60)));
    assertProblems();
    overrides.clear();
    start(CONFIGURATION + "  - {id: cli-prefer-web, locate: web, on: a, score: INFINITY}\n");
    assertProblems(
        "WARNING web: web is pinned to a by `cli-prefer-web`: it moves back there whenever it can. Clear the moves and bans of web when they are no longer needed. $ drover resource clear web");
  }

  @Test
  void failedStart() {
    fail("start", "a", 0, 1, "port 80 is in use");
    assertProblems(
        "WARNING web: web did not start on a at 2026-02-28 22:00:00Z: port 80 is in use. Fix the cause, and then clean up the failures of web. $ drover resource cleanup web");
    fail("start", "b", 0, 5, "");
    carryOutDecisions();
    assertProblems(
        "ERROR web: web does not run: it did not start on a at 2026-02-28 22:00:00Z: port 80 is in use. Fix the cause, and then clean up the failures of web. $ drover resource cleanup web",
        "ERROR web: web does not run: it did not start on b at 2026-02-28 22:00:00Z: not installed. Fix the cause, and then clean up the failures of web. $ drover resource cleanup web");
    fail("start", "b", 0, 1, "port 80 is in use");
    carryOutDecisions();
    assertProblems(
        "ERROR web: web does not run: it did not start on a and b at 2026-02-28 22:00:00Z: port 80 is in use. Fix the cause, and then clean up the failures of web. $ drover resource cleanup web");
  }

  @Test
  void failedMonitor() {
    fail("monitor", "a", 10_000, 7, "");
    assertProblems(
        "WARNING web: web failed on a at 2026-02-28 22:00:00Z: not running. Fix the cause, and then clean up the failures of web. $ drover resource cleanup web");
  }

  @Test
  void blockedResource() throws InputException {
    start(
        CONFIGURATION.replace(
            "{monitor: 10s}", "{monitor: 10s, stop: {interval: 0, on-fail: block}}"));
    fail("stop", "a", 0, 1, "cannot unmount /srv");
    assertProblems(
        "ERROR web: web is blocked: it could not be stopped on a at 2026-02-28 22:00:00Z: cannot unmount /srv. Make sure that web has stopped, fix the cause, and then clean up its failures. $ drover resource cleanup web");
  }

  @Test
  void removedResourceThatDoesNotStop() throws InputException {
    String withoutFencing = CONFIGURATION + "options: {fencing-enabled: false}\n";
    start(withoutFencing);
    fail("stop", "a", 0, 1, "cannot unmount /srv");
    state =
        new ClusterState(
            ClusterFileReader.read(withoutFencing.replace("web", "db"), "cluster.yaml")
                .configuration(),
            state.status());
    carryOutDecisions();
    assertProblems(
        "ERROR web: web was removed from the configuration, but may still run: it could not be stopped on a at 2026-02-28 22:00:00Z: cannot unmount /srv. Make sure that web has stopped, fix the cause, and then clean up its failures. $ drover resource cleanup web");
  }

  @Test
  void resourceThatShouldRun() throws InputException {
    start(
        CONFIGURATION
            + "  - {locate: web, on: a, score: -INFINITY, id: x}\n  - {locate: web, on: b, score: -INFINITY}\n");
    assertProblems(
        "ERROR web: web does not run: the constraint `x` bans it from a, and the constraint `web-on-b` bans it from b. $ drover why web");
    start(
        CONFIGURATION.replace("ocf:acme:web", "ocf:acme:web\n    options: {target-role: Stopped}"));
    assertProblems();
  }

  @Test
  void serviceThatNodeStartsAtBoot() throws InputException {
    start(
        """
        options: {x-suppress-signer-without-handover: They sign nothing.}
        nodes: [a, b]
        resources:
          - group: ledger
            members:
              - {primitive: Peer, agent: "systemd:validator", options: {x-drover-refuse-foreign-starts: false}}
              - {primitive: proxy, agent: "lsb:haproxy"}
              - {primitive: web, agent: "systemd:web"}
          - clone: clocks
            of: {primitive: clock, agent: "systemd:chrony"}
          - clone: signers
            options: {clone-max: 1}
            of: {primitive: signer, agent: "service:signer"}
          - primitive: shop
            agent: compose:podman
            parameters: {project_directory: /srv/shop}
          - {primitive: blog, agent: "compose:docker", parameters: {project_directory: /srv/blog}}
          - primitive: power
            agent: stonith:fence_acme
            parameters: {pcmk_host_list: "a,b"}
        """);
    List<String> harmless =
        List.of("chrony.service", "web.service", "init.d/web.service", "signer.service", "blog");
    autostartedServices.put("a", new Autostarts(harmless, List.of()));
    autostartedServices.put(
        "b", new Autostarts(List.of("chrony.service", "validator.service"), List.of()));
    assertProblems(
        "ERROR b: b starts Peer at boot, even while it runs on another node. $ ssh b systemctl disable validator");
    autostartedServices.put(
        "a", new Autostarts(List.of("haproxy.service", "removed.service"), List.of()));
    autostartedServices.put(
        "b",
        new Autostarts(
            List.of("signer.service", "init.d/signer.service", "podman:shop"), List.of()));
    assertProblems(
        "ERROR a: a starts proxy at boot, even while it runs on another node. $ ssh a systemctl disable haproxy",
        "ERROR b: b starts shop at boot, even while it runs on another node. $ ssh b systemctl disable podman-restart.service",
        "ERROR b: b starts signer at boot, even while it runs on another node. $ ssh b systemctl disable signer");
  }

  @Test
  void unmanagedResource() throws InputException {
    start(CONFIGURATION.replace("ocf:acme:web", "ocf:acme:web\n    options: {is-managed: false}"));
    assertProblems(
        "WARNING web: web is not managed, because of the option `is-managed` or `maintenance`: if it fails, nothing happens. Remove an option `maintenance` with `drover resource meta`. $ drover resource manage web");
  }

  @Test
  void probeThatFoundResourceRunningIsNoFailure() {
    editStatus(status ->
        OperationHistoryWriter.recordResult(
            status.node("a"),
            HistoryEntry.simple("web", "web", null, Task.MONITOR, 0, 7),
            OperationResult.exited(0),
            EARLIER));
    assertProblems();
  }

  @Test
  void overdueOperation() {
    ControllerFixture leader =
        new ControllerFixture(
            new ClusterState(state.configuration(), ClusterStateSnapshot.empty().status()),
            new LeaderToken(1, 1, 0));
    leader.startNodes("a", "b");
    leader.controller.pendingOperations().stream()
        .filter(probe -> EventLine.subject(probe.operation()).equals("web on a: probe"))
        .forEach(overdue::add);

    assertEquals(
        List.of(
            "ERROR web: web on a: probe is overdue: there is no result after its timeout of 20 s, and the actions that follow it wait. $ ssh a journalctl -u drover"),
        problems());
  }

  @Test
  void memberOfPairHasNoLog() {
    leader = null;
    replication =
        new ReplicationState(
            "a", null, null, List.of(), Map.of(), List.of(), List.of(), "b", null, false, false);

    assertTrue(
        problems().get(0).contains("b has lost its copy of the cluster state"),
        problems()::toString);
  }
}
