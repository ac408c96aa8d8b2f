package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.ObservedAutostart;
import dev.drover.model.fact.ObservedCheckFailure;
import dev.drover.model.fact.ObservedCheckReport;
import dev.drover.model.fact.ObservedCluster;
import dev.drover.model.fact.ObservedDeparture;
import dev.drover.model.fact.ObservedDoubleRun;
import dev.drover.model.fact.ObservedFailure;
import dev.drover.model.fact.ObservedFencing;
import dev.drover.model.fact.ObservedJobFailure;
import dev.drover.model.fact.ObservedMode;
import dev.drover.model.fact.ObservedMove;
import dev.drover.model.fact.ObservedNetworkLoss;
import dev.drover.model.fact.ObservedNode;
import dev.drover.model.fact.ObservedOtherSigner;
import dev.drover.model.fact.ObservedOverdueOperation;
import dev.drover.model.fact.ObservedResource;
import dev.drover.model.fact.ObservedSigner;
import dev.drover.model.fact.ObservedStop;
import dev.drover.model.fact.ObservedWait;
import dev.drover.model.fact.SignerSetup;
import dev.drover.rules.RuleSession;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.StageNames;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives the rules of {@code 9-diagnose} some facts, and compares all problems and remedies. */
class DiagnosisRulesTest {
  private static final Object STOP = new ObservedStop("web", "it is banned", false, false, false);
  private static final Object FENCING = new ObservedFencing("a", "it is lost", null);
  private static final Object SICK = new ObservedCheckFailure("web", "a", "a", "noon");
  private static final Object OTHER_SIGNER = new ObservedOtherSigner("web", "a", "noon");

  private record Case(String expected, List<Object> facts) {}

  static Stream<Case> cases() {
    return Stream.of(
        finds("migration-unfinished FINISH_MIGRATION", cluster("maintenance migrating")),
        finds(
            "cluster-maintenance END_CLUSTER_MAINTENANCE",
            cluster("maintenance"),
            mode("maintenance"),
            web("unmanaged")),
        finds("", cluster("maintenance conflict")),
        finds("cluster-stopped UNSET_CLUSTER_OPTION", cluster("stopsAll"), web("wanted"), STOP),
        finds("", cluster("noQuorum"), web("wanted"), STOP),
        finds("", node(""), web("wanted active")),
        finds("node-standby END_STANDBY", mode("standby"), node("standbyOnFail")),
        finds("node-standby-after-failure REPAIR_AND_CLEAN_UP_NODE", node("standbyOnFail")),
        finds("node-maintenance END_NODE_MAINTENANCE", mode("maintenance")),
        finds(
            "node-standby REMOVE_CAUSE",
            new ObservedMode("a", "standby", false, "", false, "Drain")),
        finds(
            "node-maintenance REMOVE_CAUSE",
            new ObservedMode("a", "maintenance", true, "", false, "Rest")),
        finds("fencing-pending RESTORE_QUORUM", cluster("noQuorum"), node(""), FENCING),
        finds("fencing-pending CONFIRM_FENCING", cluster("noQuorum pair"), node(""), FENCING),
        finds("node-unhealthy SHOW_ATTRIBUTES", node("red")),
        finds("client-network-lost REPAIR_NETWORK", new ObservedNetworkLoss("a", "silence", "")),
        finds(
            "client-network-lost REPAIR_NETWORK_OR_MOVE",
            new ObservedNetworkLoss("a", "silence", "web")),
        finds("resource-unmanaged MANAGE_RESOURCE", web("unmanaged")),
        finds("resource-pinned CLEAR_MOVES", move(false, false), move(true, true)),
        finds("resource-banned CLEAR_MOVES", move(true, false), move(false, true)),
        finds("fencing-pending NONE", node("beingFenced"), FENCING),
        finds("fencing-pending CONFIRM_FENCING", node(""), FENCING),
        finds(
            "fencing-pending RETURN_OR_CONFIRM",
            cluster("maintenance conflict"),
            node(""),
            FENCING),
        finds(
            "fencing-failed CONFIRM_FENCING",
            node("beingFenced"),
            new ObservedFencing("a", "it is lost", "timeout")),
        finds("node-unfenced CONFIRM_FENCING", new ObservedDeparture("a", "web", true)),
        finds("node-unfenced START_DAEMON", new ObservedDeparture("a", "web", false)),
        finds(
            "signer-without-handover ADD_HANDOVER",
            ObservedSigner.of(SignerSetup.withoutHandover("web"))),
        finds("signer-without-key-check ADD_KEY_OPTIONS", signer("cometbft", "")),
        finds("signer-without-key-check ADD_FOLLOWER_KEY_FILE", signer("icon", "address")),
        finds("", signer("icon", "address keyFile follower directory")),
        finds(
            "signer-without-data-directory ADD_DATA_DIRECTORY", signer("icon", "remote follower")),
        finds("signer-without-watermark ADD_WATERMARK", signer("ethereum", "follower")),
        finds("", signer("ethereum", "watermark"), signer("ethereum", "remote")),
        finds("starts-at-boot RUN_COMMAND", new ObservedAutostart("web", "a", "true")),
        finds("resource-blocked REPAIR_BLOCKED", web("active blocked"), failure("monitor"), SICK),
        finds("resource-blocked STOP_AND_CLEAN_UP", web("active blocked"), failure("stop")),
        finds("resource-blocked STOP_AND_CLEAN_UP", web("active blocked")),
        finds("resource-failed REPAIR_AND_CLEAN_UP", web("wanted"), failure("start"), STOP),
        finds("resource-failed REPAIR_AND_CLEAN_UP", web("wanted starting"), failure("monitor")),
        finds("resource-failed NONE", web("wanted active"), failure("stop"), node("beingFenced")),
        finds("check-failed RUN_CHECKS", new ObservedCheckReport("web", "up", "a")),
        finds("resource-unhealthy RUN_CHECKS", web("wanted active"), failure("monitor"), SICK),
        finds(
            "resource-failed REPAIR_AND_CLEAN_UP, resource-unhealthy READ_LOG",
            web("wanted active"),
            failure("start"),
            SICK),
        finds("removed-resource-active STOP_AND_CLEAN_UP", web("removed blocked"), failure("stop")),
        finds("", web("removed"), failure("monitor"), OTHER_SIGNER),
        finds(
            "",
            web("wanted"),
            failure("start"),
            STOP,
            new ObservedNode("web", false, false, true, false, false, "")),
        finds(
            "job-failed REPAIR_JOB",
            web("wanted active"),
            new ObservedJobFailure("web", "a", "on a")),
        finds("double-run FIND_FOREIGN_START", web("wanted"), STOP, new ObservedDoubleRun("web")),
        finds("other-signer STOP_OTHER_SIGNER", web("wanted"), STOP, OTHER_SIGNER),
        finds(
            "operation-overdue READ_LOG",
            web("wanted starting"),
            new ObservedOverdueOperation("web", "a", "probe", 20)),
        finds("resource-stopped ASK_WHY", web("wanted"), STOP),
        finds("", web("wanted"), STOP, waitFor(ObservedWait.Awaited.BLOCK)),
        finds(
            "resource-not-promoted ASK_WHY",
            web("wanted active promotable"),
            new ObservedStop("web", "no score", false, true, false)),
        finds(
            "",
            web("wanted active promotable"),
            new ObservedStop("web", "it is next", true, true, false)),
        finds(
            "start-waiting READ_LOG", web("wanted starting"), waitFor(ObservedWait.Awaited.PROBE)),
        finds("start-waiting NONE", web("wanted starting"), waitFor(ObservedWait.Awaited.GUEST)),
        finds(
            "",
            web("wanted active"),
            waitFor(ObservedWait.Awaited.GUEST),
            waitFor(ObservedWait.Awaited.PROBE)),
        finds("start-waiting ASK_WHY", web("wanted starting"), STOP));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void findsExactlyTheseProblems(Case example) {
    try (RuleSession session = run(example)) {
      assertThat(
              session.facts(ClusterProblem.class).stream()
                  .map(problem -> problem.id() + " " + problem.remedy().kind())
                  .sorted()
                  .collect(Collectors.joining(", ")))
          .isEqualTo(example.expected);
    }
  }

  @Test
  void onlyWhatMayStillRunIsInAnUnknownState() {
    Object address =
        new ObservedResource(
            "address", "web", 1, false, true, false, false, false, false, false, "");
    Object lost = new ObservedStop("web", "a is lost", false, false, true);
    Object stopped = new ObservedStop("address", "it needs web", false, false, false);
    Object lostPrimary = new ObservedStop("web", "a is lost", false, true, true);

    assertThat(findCauses(web("wanted"), address, lost, stopped))
        .containsExactlyInAnyOrder(
            "web is in an unknown state: a is lost", "address does not run: it needs web");
    assertThat(findCauses(web("wanted active promotable"), lostPrimary))
        .containsExactly("web is in an unknown state: a is lost");
  }

  private static List<String> findCauses(Object... facts) {
    try (RuleSession session = run(finds("", facts))) {
      return session.facts(ClusterProblem.class).stream().map(ClusterProblem::cause).toList();
    }
  }

  @Test
  void everyRuleFiresInSomeCase() {
    Set<String> fired = new HashSet<>();
    for (Case example : cases().toList()) {
      try (RuleSession session = run(example)) {
        session.conclusions().forEach(conclusion -> fired.add(conclusion.rule()));
      }
    }
    assertThat(ShippedRules.catalogue().rules())
        .filteredOn(rule -> rule.stage().equals(StageNames.DIAGNOSE))
        .filteredOn(rule -> !SwitchoverRulesTest.covers(rule))
        .extracting(RuleDescription::name)
        .containsExactlyInAnyOrderElementsOf(fired);
  }

  private static RuleSession run(Case example) {
    RuleSession session = ShippedRules.rules().diagnosis().orElseThrow().openSession();
    session.insertAll(example.facts);
    if (session.facts(ObservedCluster.class).isEmpty()) {
      session.insertAll(List.of(cluster("")));
    }
    session.fireStage(StageNames.DIAGNOSE);
    return session;
  }

  private static Case finds(String expected, Object... facts) {
    return new Case(expected, List.of(facts));
  }

  private static Object cluster(String flags) {
    return new ObservedCluster(
        !flags.contains("noQuorum"),
        flags.contains("maintenance"),
        flags.contains("stopsAll"),
        flags.contains("migrating"),
        flags.contains("conflict"),
        flags.contains("pair"));
  }

  private static Object node(String flags) {
    return new ObservedNode(
        "a",
        true,
        false,
        false,
        flags.contains("standbyOnFail"),
        flags.contains("beingFenced"),
        flags.contains("red") ? "red" : "green");
  }

  private static Object web(String flags) {
    return new ObservedResource(
        "web",
        "web",
        0,
        flags.contains("removed"),
        flags.contains("wanted"),
        flags.contains("active"),
        flags.contains("starting"),
        flags.contains("blocked"),
        flags.contains("unmanaged"),
        flags.contains("promotable"),
        "");
  }

  private static Object signer(String chain, String flags) {
    return new ObservedSigner(
        "web",
        true,
        chain,
        flags.contains("follower"),
        flags.contains("remote"),
        flags.contains("address"),
        flags.contains("keyFile"),
        flags.contains("watermark") ? "/bin/mark" : "",
        flags.contains("directory") ? "/data" : "");
  }

  private static Object mode(String attribute) {
    return new ObservedMode("a", attribute, true, "", false);
  }

  private static Object move(boolean isBan, boolean expires) {
    return new ObservedMove("web", "a", isBan, false, expires, "");
  }

  private static Object failure(String task) {
    return new ObservedFailure(
        "web", List.of("a"), task.equals("stop"), task.equals("monitor"), "failed", 1);
  }

  private static Object waitFor(ObservedWait.Awaited awaited) {
    return new ObservedWait("web", "a", awaited);
  }
}
