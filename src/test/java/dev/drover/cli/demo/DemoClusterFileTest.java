package dev.drover.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.PackagedText;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that the demo's cluster is that of the README, with dummy agents. */
class DemoClusterFileTest {
  private static Configuration readme;
  private static Configuration demo;

  @BeforeAll
  static void read() throws Exception {
    String example = Files.readString(Path.of("scenarios/validator/cluster.yaml"));
    readme = ClusterFileReader.read(example, "readme").configuration();
    String own = PackagedText.read(DemoCluster.class, "cluster.yaml");
    demo = ClusterFileReader.read(own, "demo").configuration();
  }

  @Test
  void usesOnlyDummyAgents() {
    assertThat(demo.allResources().map(resource -> String.valueOf(resource.agent())))
        .containsOnly("ocf:demo:dummy", "stonith:fence_demo");
  }

  @Test
  void hasTheNamesOfTheReadme() {
    assertThat(nodesOf(demo)).isEqualTo(nodesOf(readme)).isEqualTo(DemoCluster.MEMBERS);
    assertThat(demo.allResources().map(ResourceConfig::id).toList())
        .isEqualTo(readme.allResources().map(ResourceConfig::id).toList());
  }

  @Test
  void hasTheConstraintsOfTheReadme() {
    assertThat(demo.colocations()).isEqualTo(readme.colocations());
    assertThat(demo.orders()).isEqualTo(readme.orders());
    assertThat(demo.locations()).isEqualTo(readme.locations());
  }

  private static List<String> nodesOf(Configuration configuration) {
    return configuration.nodes().stream().map(NodeConfig::name).toList();
  }
}
