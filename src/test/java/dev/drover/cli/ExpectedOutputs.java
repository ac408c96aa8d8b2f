package dev.drover.cli;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine;

/** What the examples in the help of commands print if they work. */
final class ExpectedOutputs {
  /**
   * A part of the output for each command; a command without text prints nothing. A command that
   * changes a part of the configuration needs no line if it prints {@code applied}. A bar separates
   * the outputs of different formats.
   */
  private static final String TABLE =
      """
      alert list: chat
      attribute set: done
      attribute show: rack=r0
      attribute unset: done
      cluster backup: Saved
      cluster cib:
      cluster cib-push: nothing to change
      cluster init: Created the files
      cluster node cancel: Nothing to cancel
      cluster node list: node1: member at
      cluster operator add: Created
      cluster operator remove: done
      cluster renew: Renewed
      cluster report: Saved
      cluster restore: The cluster already matches the backup.
      cluster verify: The configuration is valid
      cluster wait:
      config apply: configuration
      config checkpoint: -
      config convert: cluster: examples
      config diff: difference
      config init cometbft: Created
      config init ethereum: Created
      config init icon: Created
      config init postgresql: Created
      config init proxy: Created
      config init service: Created
      config restore: nothing to change
      config show: cluster: examples
      constraint list: web prefers node1
      constraint ref: web prefers node1
      events: web on node1
      explain: is a finding
      explore: violation in | : no difference in
      stonith confirm: done
      history: by node | Downtime
      inspect facts: of the type Active
      inspect rule: Decision
      policy diff: would change
      resource group list: site
      migrate prepare: Created
      node maintenance: done
      node standby: done
      node unmaintenance: nothing to change
      node unstandby: nothing to change
      policy apply: all members use these rules
      policy export: Saved
      policy history: (current)
      policy rollback: Rollback to revision built-in
      policy init: drover test --rules
      policy show: The cluster uses
      policy upgrade: rules
      property list: no-quorum-policy: stop
      quorum status: with quorum
      resource agents: ocf:heartbeat:IPaddr2
      resource ban: done
      resource check: web has no health checks
      resource cleanup: clean
      resource clear: nothing to change
      resource config: ip: 192.0.2.1
      resource describe: ip
      resource failcount reset: cleaned up web on node1
      resource failcount show: No failcounts
      resource list: site
      resource manage: nothing to change
      resource move: done
      resource switchover: is complete
      resource providers: heartbeat
      resource refresh: cleaned up
      resource restart: web runs on
      resource skip-wait: web has no wait to skip
      resource standards: ocf
      rules: rules in
      rules check: no problems
      rules edit: Copied the rule
      rules facts: Active
      rules new: drover simulate --rules
      rules show: rule
      rules weights: INFINITY
      simulate: Transition Summary
      status: Cluster Summary | <pacemaker-result
      stonith config: fence-node1
      stonith describe: pcmk_host_list
      stonith enable: nothing to change
      stonith history: No node has been fenced.
      stonith level config: fence-node1
      stonith level verify: All nodes and devices
      stonith list: stonith:fence_ipmilan
      stonith test: node2: works
      tag list: databases
      test: 1 scenario passed
      ticket grant: the ticket siteA is granted
      ticket revoke: the ticket siteA is revoked
      ticket standby: the ticket siteA is standby
      why: node1
      """;

  private static final Map<String, String> BY_COMMAND = parseTable();

  private ExpectedOutputs() {}

  private static Map<String, String> parseTable() {
    Map<String, String> outputs = new TreeMap<>();
    for (String line : TABLE.lines().toList()) {
      int colon = line.indexOf(':');
      outputs.put(line.substring(0, colon), line.substring(colon + 1).strip());
    }
    return outputs;
  }

  /** Returns the commands that the table names. */
  static Set<String> commands() {
    return BY_COMMAND.keySet();
  }

  /**
   * Compares the result of an example with what is expected.
   *
   * @param result the exit code and the output
   * @return what is wrong; empty if the example works
   */
  static String findProblem(CommandLine command, boolean isInCluster, String result) {
    boolean isChange = CommandExamples.changesConfiguration(command);
    String name = CommandExamples.name(command);
    String listed = BY_COMMAND.getOrDefault(name, isChange ? "applied" : null);
    String expected =
        isChange && !isInCluster && !"nothing to change".equals(listed) ? "changed " : listed;
    if (expected == null) {
      return "add to ExpectedOutputs what the examples of `" + name + "` print, such as\n" + result;
    }
    // The file of the examples has an ungranted ticket, and a node without a fencing device.
    boolean mayFail =
        name.equals("explore")
            && (result.contains("Even without a fault")
                || result.contains("did not serve before the first fault"));
    String exitCode = mayFail ? "1\n" : "0\n";
    boolean isAsExpected =
        expected.isEmpty()
            ? result.equals("0\n")
            : result.startsWith(exitCode)
                && Stream.of(expected.split(" \\| ", -1)).anyMatch(result::contains);
    return isAsExpected ? "" : "expected `" + expected + "`, found\n" + result;
  }
}
