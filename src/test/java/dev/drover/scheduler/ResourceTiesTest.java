package dev.drover.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import org.junit.jupiter.api.Test;

class ResourceTiesTest {
  private static final String FILE =
      """
      nodes: [n1]
      resources:
        - {primitive: a, agent: "systemd:a"}
        - {primitive: b, agent: "systemd:b"}
        - {group: both, members: [{primitive: c, agent: "systemd:c"}, {primitive: d, agent: "systemd:d"}]}
        - {primitive: e, agent: "systemd:e"}
      tags: {front: [a]}
      constraints:
        - {colocate: front, with: b, score: INFINITY}
        - {colocate: both, with: b, score: 100}
        - {colocate: e, with: a, score: -INFINITY}
        - {order: [a, b]}
        - {order: [b, c]}
      """;

  @Test
  void followsGroupsTagsAndChains() throws InputException {
    ResourceTies ties =
        new ResourceTies(ClusterFileReader.read(FILE, "cluster.yaml").configuration());
    assertThat(ties.runningWith("a")).containsExactlyInAnyOrder("a", "b", "c", "d");
    assertThat(ties.startingAfter("b")).containsExactlyInAnyOrder("b", "c", "d");
  }
}
