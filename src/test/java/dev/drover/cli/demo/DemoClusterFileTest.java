package dev.drover.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that the demo's cluster file differs from that of the validator pair only in agents,
 * timeouts and what needs a real signer.
 */
class DemoClusterFileTest {
  private static Configuration original;
  private static Configuration adapted;

  @BeforeAll
  static void read() throws Exception {
    String text = Files.readString(Path.of("scenarios/validator-pair/cluster.yaml"));
    original = ClusterFileReader.read(text, "real").configuration();
    adapted = ClusterFileReader.read(DemoFolder.adaptClusterFile(text), "demo").configuration();
  }

  @Test
  void usesOnlyDummyAgents() {
    Set<String> agents =
        resources(adapted)
            .map(ResourceConfig::agent)
            .filter(Objects::nonNull)
            .map(Object::toString)
            .collect(Collectors.toSet());
    assertEquals(Set.of("ocf:demo:dummy", "stonith:fence_demo"), agents);
  }

  @Test
  void hasNoSettingsThatNeedAUnitOrAChain() {
    assertThat(
            resources(adapted)
                .flatMap(resource -> resource.meta().stream())
                .flatMap(set -> set.values().keySet().stream()))
        .contains("priority")
        .noneMatch(name -> name.contains("drover-"));
  }

  @Test
  void keepsResourceNamesAndConstraints() {
    assertEquals(names(original), names(adapted));
    assertEquals(original.colocations(), adapted.colocations());
    assertEquals(original.orders(), adapted.orders());
    assertEquals(original.locations(), adapted.locations());
  }

  private static List<String> names(Configuration configuration) {
    return resources(configuration).map(ResourceConfig::id).toList();
  }

  private static Stream<ResourceConfig> resources(Configuration configuration) {
    return configuration.allResources();
  }
}
