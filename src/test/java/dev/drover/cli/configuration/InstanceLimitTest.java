package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the number of instances that a running cluster accepts. */
@Tag(TestLevel.SWEEPS)
class InstanceLimitTest extends SignerAndWebCluster {
  private static String clone(String name, int instances) {
    return "  - {clone: %s, options: {clone-max: %d, target-role: Stopped}, of: {primitive: %1$s-slot, agent: \"ocf:test:service\"}}\n"
        .formatted(name, instances);
  }

  @Test
  void largeCloneIsRejectedHoweverItIsMade() throws IOException {
    String limit = "101 instances of `pool`, expected at most 100";
    expect(65, apply(FILE + clone("pool", 101)) + " --force", limit);
    expect(0, apply(FILE + clone("pool", 100)));
    expect(65, "resource meta pool clone-max=101", limit);
  }

  @Test
  void instancesOfAllClonesAreLimited() throws IOException {
    String clones =
        IntStream.rangeClosed(0, 100)
            .mapToObj(number -> clone("pool" + number, 100))
            .collect(Collectors.joining());

    expect(65, apply(FILE + clones), "10100 instances", "expected at most 10000");
  }

  @Test
  void storedCloneOnlyCannotGrow() throws IOException {
    String stored = FILE + clone("pool", 150);
    try (ClusterStore store = cluster.client("ann").openStore(false)) {
      store.send(
          new ApplyConfiguration(new ConfigurationFile("cluster.yaml", stored, false, true), -1));
    }
    String backup = folder.resolve("backup.tar.gz").toString();

    expect(0, "cluster backup " + backup);
    expect(0, "resource meta web priority=1");
    expect(0, apply(stored + WEB.replace("web", "extra")));
    expect(65, "resource meta pool clone-max=151", "expected at most 100");
    expect(0, "resource meta pool clone-max=120");
    expect(0, "cluster restore " + backup, "restored");
  }
}
