package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.change.ClusterSession;
import dev.drover.change.ClusterStore;
import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.NodeMode;
import dev.drover.change.NodeModeChange;
import dev.drover.change.OutageLimit;
import dev.drover.change.Polling;
import dev.drover.cli.common.OutageGuard;
import dev.drover.daemon.TestScripts;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.changes.LocationCommandHandler;
import dev.drover.daemon.command.changes.MigrationHandler;
import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.ResponseData.ChangePreview;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the options that judge a forecast, against simulated daemons. */
@Tag(TestLevel.SWEEPS)
class GuardedChangesTest {
  private static final String WEB =
      """
      cluster: ring
      options: {fencing-enabled: false, x-suppress-fencing-disabled: no node hangs here}
      nodes: [a, b]
      resources:
        - {primitive: web, agent: "ocf:test:service", operations: {monitor: 10s}}
      """;
  private static final String DATABASE =
      WEB
          + """
            - clone: db-clone
              options: {promotable: true}
              of: {primitive: db, agent: "ocf:test:roles"}
          constraints:
            - {locate: db-clone, on: a, role: Promoted, score: 900}
            - {locate: db-clone, on: b, role: Promoted, score: 50}
            - {colocate: web, with: db-clone, with-role: Promoted, score: INFINITY}
          """;
  static final String AGENT_WITH_ROLES =
      """
      #!/bin/sh
      state="%1$s/services/$OCF_RESOURCE_INSTANCE.$OCF_RESKEY_CRM_meta_on_node"
      case "$1" in
        monitor) exit "$(cat "$state" 2>/dev/null || echo 7)" ;;
        start) [ ! -e "$state.broken" ] && echo 0 >"$state" ;;
        demote) echo 0 >"$state" ;;
        promote) echo 8 >"$state" ;;
        stop) echo 7 >"$state" ;;
        *) exit 3 ;;
      esac
      """;

  @TempDir private Path folder;
  private CommandCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new CommandCluster("ring", folder, "a", "b", CommandCluster.WITNESS);
    TestScripts.write(folder, "ocf/resource.d/test/roles", AGENT_WITH_ROLES);
    cluster.start();
    expect(0, apply(WEB) + " --wait=1min", "web runs on a");
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.unexpectedErrors()).isEmpty();
  }

  private String apply(String text) throws IOException {
    return "config apply " + Files.writeString(folder.resolve("cluster.yaml"), text);
  }

  private void expect(int exitCode, String command, String... parts) {
    String output = cluster.run("ann", List.of(command.split(" "))).replaceAll("\\s+", " ");
    assertThat(output).as(command).startsWith(exitCode + " ");
    List.of(parts).forEach(part -> assertThat(output).as(command).contains(part));
  }

  @Test
  void safeSeesADemotionThatALaterDecisionPlans() throws IOException {
    expect(0, apply(DATABASE) + " --wait=1min");
    expect(0, "node standby a --wait=1min");
    expect(1, "node unstandby a --safe", "`web`", "would stop or move");
    expect(0, "node unstandby a --dry-run", "Start db", "Demote db", "Move web ( b -> a )");
    expect(0, "node unstandby a --no-outage");
  }

  @Test
  void noOutageAcceptsMovesAndRestartsButNoStop() throws IOException {
    expect(0, "resource restart web --no-outage");
    expect(1, "node standby a --safe", "use `--no-outage`");
    expect(0, "node standby a --no-outage --wait=1min");
    for (String command :
        List.of(
            "node standby b",
            "resource ban web b",
            "resource disable web",
            "resource delete web",
            apply(WEB.replace("web", "www")))) {
      expect(1, command + " --no-outage", "web would be down afterwards", "--may-stop web");
    }
    expect(0, "node standby b --no-outage --may-stop web");
  }

  @Test
  void operationInProgressDisturbsNothing() {
    cluster.holdStarts("slow");
    expect(0, "resource create slow ocf:test:service");
    expect(0, "resource meta web priority=1 --safe");
    cluster.releaseStarts("slow");
  }

  @Test
  void waitAcceptsACloneThatRunsWhereItCan() throws IOException {
    expect(0, "node standby b");
    expect(0, apply(DATABASE) + " --wait=1min", "has no node to run on");
    expect(0, "node unstandby b");
    Files.createFile(folder.resolve("services/cache.b.broken"));
    expect(1, "resource create cache ocf:test:roles clone --force --wait=1min", "does not run");
  }

  @Test
  void enablingNamesTheHoldThatPreventsTheStart() {
    expect(0, "resource disable web --wait=1min");
    expect(0, "resource unmanage web");
    expect(0, "resource enable web", "warning: web", "is-managed=false");
  }

  @Test
  void changeIsJudgedAgainIfAnotherCommandComesFirst() throws Exception {
    Result result = standbyInterruptedBy(() -> expect(0, "node standby b"));
    assertThat(result.message()).contains("nothing was changed", "web would be down");
  }

  @Test
  void changeIsJudgedAgainIfTheBackupIsLostMeanwhile() throws Exception {
    Result result =
        standbyInterruptedBy(() -> {
          cluster.simulation().machine("b").powerOff();
          var unused = cluster.simulation().time.runUntil(() -> false, Duration.ofSeconds(30));
        });
    assertThat(result.message()).contains("nothing was changed", "web would be down");
  }

  @Test
  void harmlessCommandInBetweenDoesNotRejectTheChange() throws Exception {
    assertThat(standbyInterruptedBy(() -> expect(0, "attribute set b rack r1")).isApplied())
        .isTrue();
  }

  @Test
  void changeIsJudgedAgainIfTheBackupReachesItsThreshold() throws Exception {
    expect(0, "resource meta web migration-threshold=3 x-drover-retry-after=0");
    String setFailures = "attribute set --transient b fail-count-web#monitor_10000 ";
    expect(0, setFailures + 1);
    Result result = standbyInterruptedBy(() -> expect(0, setFailures + 3));
    assertThat(result.message()).contains("nothing was changed", "web would be down");
  }

  @Test
  void stopOfANodeIsJudgedAgain() throws IOException {
    assertThat(stopInterruptedBy("node standby b").text()).contains("web would be down");
    expect(0, "node unstandby b");
    assertThat(stopInterruptedBy("attribute set b rack r1").succeeded()).isTrue();
  }

  private CommandResponse stopInterruptedBy(String command) throws IOException {
    try (ClusterSession session = openSession(() -> expect(0, command), response -> response)) {
      return new OutageGuard(new PrintWriter(new StringWriter()), true)
          .send(
              new OperatorRequest.StopNodes(List.of("a"), false, false),
              session::send,
              session.timer());
    }
  }

  @Test
  void safeRefusesAChangeWithoutAForecast() throws Exception {
    Mode safe = new Mode(true, true, false);
    Result result = standby("b", safe, openSession(() -> {}, GuardedChangesTest::withoutForecast));
    assertThat(result.exitCode()).isEqualTo(CommandResponse.REJECTED);
  }

  private static CommandResponse withoutForecast(CommandResponse response) {
    ChangePreview preview = response.result().preview();
    return preview == null
        ? response
        : new ChangePreview(preview.hasActions(), preview.disturbed(), preview.warnings())
            .toResponse(response.text());
  }

  @Test
  void moveAndMigrationDecideOutsideTheEventLoop() {
    expect(0, "property set pacemaker-migration=started");
    Set<String> callers = new HashSet<>();
    cluster.simulation().failsDecisionAbout =
        state -> {
          StackWalker.getInstance().forEach(frame -> callers.add(frame.getClassName()));
          return false;
        };
    expect(0, "resource move web --for 1h");
    expect(0, "migrate finish --force", "Move web");
    assertThat(callers)
        .contains(QueryThread.class.getName())
        .doesNotContain(LocationCommandHandler.class.getName(), MigrationHandler.class.getName());
  }

  /** Lets something happen between the first forecast of a standby and its commit. */
  private Result standbyInterruptedBy(Runnable event) throws Exception {
    OutageLimit limit = new OutageLimit(OutageLimit.Source.OPTION, Set.of());
    return standby(
        "a", new Mode(false, false, false, limit), openSession(event, response -> response));
  }

  private ClusterSession openSession(
      Runnable beforeFirstChange, UnaryOperator<CommandResponse> forwarder) throws IOException {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    ClusterSession real = cluster.client("ann").open();
    return new ClusterSession() {
      @Override
      public CommandResponse send(OperatorRequest request) throws IOException {
        if (request.changesCluster() && isFirst.getAndSet(false)) {
          beforeFirstChange.run();
        }
        return forwarder.apply(real.send(request));
      }

      @Override
      public Polling.Timer timer() {
        return real.timer();
      }

      @Override
      public void close() {
        real.close();
      }
    };
  }

  private Result standby(String node, Mode mode, ClusterSession session) throws Exception {
    try (ClusterStore store = new ClusterStore(cluster.site("ann"), session, true)) {
      return new NodeModeChange(NodeMode.STANDBY, true, List.of(node)).send(store, mode);
    }
  }
}
