package dev.drover.daemon.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.check.CheckReading;
import dev.drover.format.InputException;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.status.NodeFlag;
import dev.drover.state.PolicyRevision;
import java.math.BigDecimal;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {
  private SampleMetrics sample;

  @BeforeEach
  void startCluster() throws InputException {
    sample = new SampleMetrics();
  }

  @AfterEach
  void stopCluster() {
    sample.close();
  }

  /** Returns the values of a metric that are not 0. */
  private static String values(String text, String metric) {
    return text.lines()
        .filter(line -> line.matches(metric + "[{ ].*") && !line.endsWith(" 0.0"))
        .sorted()
        .map(line -> line.substring(metric.length()) + "\n")
        .collect(Collectors.joining());
  }

  private void assertValues(String metric, String expected) {
    assertEquals(expected, values(sample.scrape(), metric));
  }

  @Test
  void describesNodesAsPacemakerDoes() {
    assertValues(
        "ha_cluster_pacemaker_nodes",
        """
        {node="a",status="dc",type="member"} 1.0
        {node="a",status="expected_up",type="member"} 1.0
        {node="a",status="online",type="member"} 1.0
        {node="b",status="expected_up",type="member"} 1.0
        {node="b",status="online",type="member"} 1.0
        """);
  }

  @Test
  void describesAttributesOfOnlineNodesWithoutInternalAndSecretOnes() {
    sample.causeTrouble();
    sample.setTransientAttribute("a", "site", "south");
    sample.setTransientAttribute("a", "master-db", "5");
    sample.setTransientAttribute("a", "#health-cpu", "green");
    String ofFirstNode =
        """
        {name="master-db",node="a",value="5"} 1.0
        {name="rack",node="a",value="r1"} 1.0
        %s{name="site",node="a",value="south"} 1.0
        """;
    assertValues(
        "ha_cluster_pacemaker_node_attributes",
        ofFirstNode.formatted("{name=\"rack\",node=\"b\",value=\"r2\"} 1.0\n"));
    sample.loseNode("b");
    assertValues("ha_cluster_pacemaker_node_attributes", ofFirstNode.formatted(""));
  }

  @Test
  void describesRemoteNodesButNoGuestWhoseMachineIsStopped() throws InputException {
    sample.useRemoteNodes();
    assertThat(sample.scrape())
        .contains("nodes{node=\"far\",status=\"online\",type=\"remote\"} 1.0")
        .doesNotContain("nodes{node=\"guest\"");
  }

  @Test
  void describesTheChecksOfThisNode() {
    Map<String, String> settings = Map.of("command", "a", "attribute", "height", "startup", "0");
    sample.runCheck(new CheckConfig("height", settings), new CheckReading(null, BigDecimal.TEN));
    sample.runCheck(new CheckConfig("up", settings), CheckReading.failed("exit code 1"));
    assertValues(
        "drover_check_state",
        """
        {check="height",node="a",resource="web",state="passing"} 1.0
        {check="up",node="a",resource="web",state="failing"} 1.0
        """);
    assertValues("drover_check_value", "{check=\"height\",node=\"a\",resource=\"web\"} 10.0\n");
  }

  @Test
  void showsTheTimeOfSyncs() {
    sample.causeTrouble();

    assertValues("drover_data_sync_seconds", " 0.6\n");
  }

  @Test
  void reportsMaintenanceMode() throws Exception {
    assertThat(sample.scrape()).contains("\nha_cluster_pacemaker_maintenance_mode_enabled 0.0\n");
    sample.beginMaintenance();
    assertValues("ha_cluster_pacemaker_maintenance_mode_enabled", " 1.0\n");
  }

  @Test
  void describesResourcesWithTheirGroupAndClone() {
    assertValues(
        "ha_cluster_pacemaker_resources",
        """
        {agent="ocf:acme:db",clone="",group="shop",managed="true",node="a",resource="db",role="started",status="active"} 1.0
        {agent="ocf:acme:web",clone="",group="shop",managed="true",node="a",resource="web",role="started",status="active"} 1.0
        {agent="systemd:logger",clone="log",group="",managed="true",node="a",resource="logger",role="started",status="active"} 1.0
        """);
    assertThat(sample.scrape())
        .as("an instance that may not run on b")
        .contains("node=\"\",resource=\"logger\",role=\"stopped\",status=\"active\"} 0.0");
  }

  @Test
  void countsFailuresBesideTheirLimit() {
    sample.causeTrouble();
    assertValues(
        "ha_cluster_pacemaker_fail_count",
        """
        {node="a",resource="web"} +Inf
        {node="b",resource="db"} 2.0
        """);
    String thresholds = values(sample.scrape(), "ha_cluster_pacemaker_migration_threshold");
    assertTrue(thresholds.contains("{node=\"a\",resource=\"db\"} 3.0"), thresholds);
    assertTrue(thresholds.contains("{node=\"a\",resource=\"web\"} 5.0"), thresholds);
    assertTrue(thresholds.contains("{node=\"a\",resource=\"logger\"} +Inf"), thresholds);
  }

  @Test
  void reportsServiceThatCannotFailOver() {
    assertTrue(sample.scrape().contains("drover_failover_ready{resource=\"web\"} 0.0"));
    assertTrue(
        sample
            .scrape()
            .contains("drover_failover_seconds{fault=\"power-loss\",resource=\"web\"} +Inf"));
  }

  @Test
  void showsScoresOfConstraints() {
    assertValues(
        "ha_cluster_pacemaker_location_constraints",
        """
        {constraint="log-on-b",node="b",resource="log",role=""} -Inf
        {constraint="shop-on-a",node="a",resource="shop",role=""} 50.0
        """);
  }

  @Test
  void showsVotesAndBrokenLinks() {
    assertValues(
        "ha_cluster_corosync_quorum_votes",
        """
        {type="expected_votes"} 3.0
        {type="highest_expected"} 3.0
        {type="quorum"} 2.0
        {type="total_votes"} 2.0
        """);
    assertValues("ha_cluster_corosync_quorate", " 1.0\n");
    assertValues("ha_cluster_corosync_ring_errors", " 1.0\n");
    assertValues("drover_link_up", "{address=\"h2:7800\",node=\"b\"} 1.0\n");
  }

  @Test
  void countsWhatHappenedSinceTheStart() {
    assertValues("drover_fencings_total", "");
    sample.causeTrouble();
    assertValues("drover_fencings_total", "{result=\"failed\"} 1.0\n");
    assertValues("drover_elections_total", " 1.0\n");
    assertValues("drover_heartbeats_lost_total", "{node=\"b\"} 1.0\n");
    assertValues("drover_decision_seconds_count", " 1\n");
  }

  @Test
  void namesOnlyTheCurrentRevisionOfThePolicy() {
    assertValues("drover_policy_revision", "{revision=\"built-in\"} 1.0\n");
    sample.rules = Map.of("a.drl", "rule");
    assertValues(
        "drover_policy_revision",
        "{revision=\"%s\"} 1.0\n".formatted(PolicyRevision.fingerprintOf(sample.rules)));
  }

  @Test
  void countsTheRefusalsOnAllNodes() {
    sample.setFlag("a", NodeFlag.REFUSAL_COUNT.name(), "2");
    sample.setFlag("b", NodeFlag.REFUSAL_COUNT.name(), "1");
    assertValues("drover_gate_refusals_total", " 3.0\n");
  }

  @Test
  void reportsProblemOfNodeAsWarning() {
    sample.causeTrouble();
    String problems = values(sample.scrape(), "drover_problems");
    assertTrue(
        problems.contains("{kind=\"node\",severity=\"warning\",subject=\"b\"} 1.0"), problems);
  }

  @Test
  void reportsStoppedResourceAsError() {
    sample.stopWeb();
    String problems = values(sample.scrape(), "drover_problems");
    assertTrue(
        problems.contains("{kind=\"resource\",severity=\"error\",subject=\"web\"} 1.0"), problems);
  }

  @Test
  void reportsFailedChecksUntilTheyPass() {
    String name = "drover_resource_unhealthy";
    assertTrue(sample.scrape().contains(name + "{resource=\"logger\"} 0.0"));

    sample.markUnhealthy("a", "logger");
    assertTrue(values(sample.scrape(), name).contains("{resource=\"logger\"} 1.0"));
    String problems = values(sample.scrape(), "drover_problems");
    assertTrue(problems.contains("severity=\"error\",subject=\"logger\"} 1.0"), problems);

    String later = Long.toString(SampleMetrics.NOW.toEpochMilli() + 1);
    sample.setTransientAttribute("a", "#check-passed-logger", later);
    assertTrue(sample.scrape().contains(name + "{resource=\"logger\"} 0.0"));
  }

  @Test
  void forgetsTheClusterWhileTheDaemonHangs() {
    sample.scrape();
    String text = sample.scrapeWhileHanging();
    assertTrue(text.contains("\ndrover_event_loop_responds 0.0\n"), text);
    assertFalse(text.contains("ha_cluster_pacemaker_nodes{"), text);
  }
}
