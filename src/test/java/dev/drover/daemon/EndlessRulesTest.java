package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.rules.AddedRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Gives a running cluster rules that never stop firing. The cluster must continue to decide. */
@ResourceLock(TestCluster.SECOND_LOCK)
class EndlessRulesTest {
  @TempDir Path folder;

  private static CommandResponse setRackAttribute(TestCluster cluster, String... value)
      throws Exception {
    Map<String, String> arguments = new TreeMap<>(Map.of("node", "b", "name", "rack"));
    List.of(value).forEach(each -> arguments.put("value", each));
    return cluster.sendCommand("attribute-set", arguments);
  }

  @Test
  void endlessRulesAreRejectedOrReplacedByWorkingRules() throws Exception {
    Map<String, String> rules = AddedRules.withShippedRules();
    try (TestCluster cluster = new TestCluster(folder, "a", "b")) {
      cluster.start("a", "b").applyConfiguration(TestScripts.TWO_NODE_CONFIGURATION);
      cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
      assertEquals(0, setRackAttribute(cluster, "1").exitCode());
      CommandResponse response = cluster.sendCommand("policy-apply", rules);
      assertEquals(CommandResponse.INVALID, response.exitCode(), response::text);
      assertTrue(response.text().contains("1-assess/endless.drl:5"), response::text);
      assertTrue(response.text().contains("One more failure follows each failure"), response::text);
      assertEquals(
          Map.of(), cluster.daemon("a").member().replicatedState().current().snapshot().rules());

      assertEquals(0, setRackAttribute(cluster).exitCode());
      cluster.waitUntil(
          "both members accept the rules",
          () -> cluster.sendCommand("policy-apply", rules).exitCode() == CommandResponse.OK);
      assertEquals(0, setRackAttribute(cluster, "1").exitCode());
      cluster.waitUntil(
          "the status contains the problem",
          () -> cluster.status().contains("The cluster's rules are not used:"));
      assertTrue(
          cluster
              .status()
              .replaceAll("\\s+", " ")
              .contains("One more failure follows each failure"),
          cluster::status);

      long starts = cluster.countLogLines("web on a: start succeeded");
      cluster.stopService("web", "a");
      cluster.waitUntil(
          "the cluster decides", () -> cluster.countLogLines("web on a: start succeeded") > starts);
      assertEquals(List.of(), cluster.fencedNodes(), cluster::log);
    }
  }
}
