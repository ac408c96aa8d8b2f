package dev.drover.cli.policy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.cli.OlderLeader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.TestScripts;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.format.TextArchive;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.source.RuleFolder;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.ConfigurationOverride.Overrides;
import dev.drover.state.PolicyHistory;
import dev.drover.state.PolicyRevision;
import dev.drover.transport.peer.OperatorRole;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lists, rolls back and restores revisions in a simulated cluster. Its policies are comments that
 * name the nodes which {@code web} must avoid, so that nothing is compiled.
 */
@Tag(TestLevel.SWEEPS)
class PolicyRevisionsTest {
  private static final String FILE = "3-score/own.drl";
  private static final List<String> MEMBERS = List.of("a", "b", "c");

  @TempDir private Path folder;
  private CommandCluster cluster;

  /** The policies that fail in each decision, and those that are only valid as stored rules. */
  private final Set<String> failing = new HashSet<>();

  private final Set<String> outdated = new HashSet<>();

  @BeforeEach
  void start() throws Exception {
    start(folder);
    Path file = Files.writeString(folder.resolve("c.yaml"), TestScripts.THREE_NODE_CONFIGURATION);
    succeed("config", "apply", "--force", file.toString());
    awaitWebOn("a");
  }

  private void start(Path home) throws Exception {
    folder = home;
    cluster = new CommandCluster("ring", home, "a", "b", "c");
    cluster.simulation().ruleLoader = loaderOfComments(cluster.simulation().ruleLoader);
    cluster.start();
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.unexpectedErrors()).isEmpty();
  }

  @Test
  void revisionIsNamedEverywhereAndOutlastsItsLeader() throws Exception {
    String first = apply("a", "--message", "a is 100% `slow`");
    String second = apply("a b", "--force");
    awaitWebOn("c");

    assertThat(succeed("policy", "show")).contains("Revision " + second + ", applied by ann at 20");
    assertThat(succeed("policy", "show", "--output-as=json")).contains(field("revision", second));
    assertThat(succeed("events")).contains("revision " + first + ": a is 100% `slow`");
    assertThat(succeed("history")).contains("leader, policy " + second);
    assertThat(succeed("history", "--output-as=json")).contains(field("revision", first));
    assertThat(succeed("policy", "history", "--output-as=json"))
        .containsSubsequence(
            field("revision", second),
            field("revision", first),
            field("author", "ann"),
            field("message", "a is 100% `slow`"),
            field("revision", "built-in"));

    replaceLeader();

    assertThat(succeed("policy", "rollback"))
        .contains("Rollback to revision " + first, "all members use these rules");
    assertThat(succeed("policy", "history").lines())
        .satisfiesExactly(
            line -> assertThat(line).matches("REVISION +APPLIED +BY +MESSAGE"),
            line -> assertThat(line).startsWith(first + " (current)").endsWith("from " + second),
            line -> assertThat(line).matches(second + " +20\\S+Z +ann +-"),
            line -> assertThat(line).startsWith(first).endsWith("a is 100% `slow`"),
            line -> assertThat(line).matches("built-in +- +- +-"));
    succeed("policy", "rollback", "built-in");
    awaitWebOn("a");
  }

  @Test
  void rollbackIsGuardedLikeAnyOtherChange() throws Exception {
    assertThat(run("policy", "rollback")).startsWith("1\n").contains("no earlier revision");
    String harmful = apply("a b c", "--force");
    String current = apply("a");
    awaitWebOn("b");
    cluster.addOperator("otto", OperatorRole.OPERATE);

    assertThat(cluster.run("otto", List.of("policy", "rollback"))).contains("role `administer`");
    assertThat(run("policy", "rollback")).startsWith("1\n").contains("web does not run", "--force");
    assertThat(succeed("policy", "rollback", "--dry-run")).contains("web does not run");
    assertThat(run("policy", "rollback", "abc")).contains("`abc`, expected one of " + current);
    assertThat(succeed("policy", "rollback", current)).contains("Nothing to roll back");
    assertThat(run("policy", "rollback", "--message", "two\nlines")).startsWith("64\n");
    assertThat(succeed("policy", "show")).contains(current);

    succeed("policy", "rollback", "--force", "--message", "on purpose");
    assertThat(succeed("policy", "show")).contains(harmful, ": on purpose");
  }

  @Test
  void rollbackNeedsEveryMemberUnlessItSkipsThem() throws Exception {
    apply("a");
    succeed("node", "standby", "c");
    cluster.simulation().machine("c").shutDown();
    cluster.waitUntil("c has left", () -> !cluster.simulation().machine("c").isRunning());
    cluster.access().timer().pause(Duration.ofSeconds(10));

    assertThat(run("policy", "rollback")).startsWith("69\n").contains("--skip-offline");
    assertThat(succeed("policy", "rollback", "--skip-offline")).contains("all reachable members");
  }

  @Test
  void rollbackLoadsStoredRulesWhileTheCurrentOnesFail() throws Exception {
    apply("a");
    apply("a b", "--force");
    awaitWebOn("c");
    outdated.add("a");
    failing.add("a b");
    succeed("resource", "cleanup", "web");
    cluster.waitUntil("the rules fail", () -> run("status").contains("not in use"));
    assertThat(run("policy", "apply", write("a").toString()))
        .startsWith("65\n")
        .contains("the applied rules are not in use")
        .doesNotContain("uses these rules already");

    // The previous revision decides meanwhile, so only the built-in rules would move the service.
    assertThat(succeed("policy", "rollback", "built-in", "--dry-run"))
        .doesNotContain("same decisions");
    assertThat(succeed("policy", "rollback")).contains("The current rules fail", "same decisions");

    cluster.waitUntil("the rules work", () -> !run("status").contains("not in use"));
    assertThat(run("status")).doesNotContain("cannot load");
  }

  @Test
  void backupBringsItsRevisionsToANewCluster(@TempDir Path rebuilt) throws Exception {
    String first = apply("a", "--message", "the first");
    String second = apply("a b", "--force");
    String backup = folder.resolve("backup.tar.gz").toString();
    succeed("cluster", "backup", backup);
    stop();
    start(rebuilt);

    assertThat(succeed("cluster", "restore", backup)).contains("2 revisions from the backup");

    assertThat(succeed("policy", "history"))
        .containsSubsequence(second, "restored from a backup", second, first, "the first");
    assertThat(succeed("cluster", "restore", backup)).contains("already matches the backup");
    awaitWebOn("c");
    assertThat(succeed("policy", "rollback")).contains("(revision " + first + ")");
  }

  @Test
  void damagedRevisionsOfABackupAreNamed() throws Exception {
    Path backup = folder.resolve("backup.tar.gz");
    succeed("cluster", "backup", backup.toString());
    Map<String, String> files = TextArchive.read(backup);
    files.put("policy-history.json", "{\"revisions\": []}");
    Path damaged = folder.resolve("damaged.tar.gz");
    TextArchive.write(damaged, "backup", files, Instant.EPOCH);

    assertThat(run("cluster", "restore", damaged.toString()))
        .startsWith("65\n")
        .contains("policy-history.json", "delete this file");
  }

  @Test
  void membersThatHaveForgottenRevisionsGetThemBack() throws Exception {
    apply("a", "--message", "the first");
    apply("a b", "--force", "--message", "the second");
    awaitWebOn("c");
    PolicyHistory complete = historyOn("a");
    String leader = leader();
    MEMBERS.stream().filter(member -> !member.equals(leader)).forEach(this::forgetHistory);

    // The new leader learns them from its predecessor, and passes them on.
    replaceLeader();
    cluster.waitUntil(
        "all have the revisions",
        () -> MEMBERS.stream().map(this::historyOn).allMatch(complete::equals));
  }

  @Test
  void leaderOfTheLastReleaseAppliesRulesWithoutTheirMessage() throws Exception {
    assertThat(runWithOlderLeader("policy", "apply", "--message=why", write("a").toString()))
        .startsWith("0\n")
        .contains("cannot store the message");
    assertThat(runWithOlderLeader("policy", "history")).contains("only the current", "(current)");
    assertThat(runWithOlderLeader("policy", "rollback")).startsWith("1\n").contains("upgrade it");

    assertThat(historyOn(leader()).revisions())
        .extracting(PolicyRevision::message)
        .containsOnlyNulls();
    succeed("policy", "rollback");
  }

  /** Resets the leader's machine, and waits until it has returned as a follower. */
  private void replaceLeader() throws IOException {
    String former = leader();
    cluster.simulation().machine(former).reset();
    cluster.waitUntil("another member leads", () -> !List.of("", former).contains(leader()));
    cluster.waitUntil("it is back", () -> run("quorum", "status").contains("3 of 3"));
    succeed("cluster", "wait", "1min");
  }

  private String leader() {
    return MEMBERS.stream()
        .filter(name ->
            cluster
                .simulation()
                .machine(name)
                .member()
                .map(ClusterMember::activeLeader)
                .isPresent())
        .findFirst()
        .orElse("");
  }

  private ReplicatedState stateOn(String member) {
    return cluster.simulation().machine(member).member().orElseThrow().replicatedState();
  }

  private PolicyHistory historyOn(String member) {
    return PolicyHistory.of(stateOn(member).applied());
  }

  /** Gives a member the state that it would read from a snapshot of 0.7.0. */
  private void forgetHistory(String member) {
    String snapshot = new String(stateOn(member).snapshot(), UTF_8);
    stateOn(member).restore(OlderLeader.withoutRevisions(snapshot).getBytes(UTF_8));
    assertThat(historyOn(member).revisions()).hasSize(1);
  }

  private void awaitWebOn(String node) throws IOException {
    cluster.waitUntil(
        "web runs on " + node, () -> Files.exists(folder.resolve("services/web." + node)));
  }

  private Path write(String avoidedNodes) throws IOException {
    Path policy = Files.createTempDirectory(folder, "policy");
    Files.writeString(policy.resolve("policy.yaml"), "");
    Files.createDirectory(policy.resolve("3-score"));
    Files.writeString(policy.resolve(FILE), "// " + avoidedNodes);
    return policy;
  }

  /** Applies a policy, and returns its revision. */
  private String apply(String avoidedNodes, String... options) throws IOException {
    List<String> words =
        new ArrayList<>(List.of("policy", "apply", write(avoidedNodes).toString()));
    words.addAll(List.of(options));
    String output = succeed(words.toArray(String[]::new));
    succeed("cluster", "wait", "1min");
    String revision = historyOn(leader()).current().fingerprint();
    assertThat(output).contains("(revision " + revision + ")");
    return revision;
  }

  private static String field(String name, String value) {
    return "\"%s\" : \"%s\"".formatted(name, value);
  }

  private String run(String... words) {
    return cluster.run("ann", List.of(words));
  }

  private String succeed(String... words) {
    String output = run(words);
    assertThat(output).startsWith("0\n");
    return output.substring("0\n".length());
  }

  private String runWithOlderLeader(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--site=" + folder.resolve("ann.yaml"));
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    return Drover.run(new OlderLeader(cluster.access()), out, out, all.toArray(String[]::new))
        + "\n"
        + text;
  }

  private RuleLoader loaderOfComments(RuleLoader builtIn) {
    return new RuleLoader() {
      @Override
      public TransitionPlanner load(Path rules) {
        if (Files.exists(rules.resolve(FILE)) && outdated.contains(commentIn(rules))) {
          throw new IllegalArgumentException("found a construct of an earlier release");
        }
        return loadAccepted(rules, warning -> {});
      }

      @Override
      public TransitionPlanner loadAccepted(Path rules, Consumer<String> onWarning) {
        return Files.exists(rules.resolve(FILE)) ? avoiding(commentIn(rules)) : builtIn.load(rules);
      }
    };
  }

  private static String commentIn(Path rules) {
    return RuleFolder.readFiles(rules).textsByName().get(FILE).substring("// ".length());
  }

  private TransitionPlanner avoiding(String nodes) {
    List<ConfigurationOverride> bans =
        Stream.of(nodes.split(" "))
            .map(node -> new ConfigurationOverride(Kind.LOCATION, "web", node, "-INFINITY"))
            .toList();
    return (state, now) -> {
      if (failing.contains(nodes)) {
        throw new IllegalArgumentException("a rule divides by zero");
      }
      ClusterState banned =
          new ClusterState(new Overrides(bans).apply(state.configuration()), state.status());
      return cluster.simulation().scheduler.decideWithAgentCalls(banned, now);
    };
  }
}
