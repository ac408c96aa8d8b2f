package dev.drover.model.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SidecarsTest {
  private static final String FILE =
      """
      nodes: [n1, n2]
      resources:
        - {primitive: signer, agent: "systemd:signer", options: {x-drover-handover-margin: 5s}}
        - {primitive: exporter, agent: "systemd:exporter", operations: {stop: {timeout: 30s}}}
        - {primitive: web, agent: "systemd:web"}
      constraints:
        - {colocate: exporter, with: signer, score: INFINITY}
      """;

  private static Configuration read(String text) {
    return ConfigurationTextReader.read("cluster.yaml", text, mistake -> {});
  }

  private static ResourceConfig exporterIn(Configuration configuration) {
    return configuration.findResource("exporter").orElseThrow();
  }

  private static Map<String, String> stopOptions(List<OperationConfig> operations) {
    return operations.stream()
        .filter(operation -> operation.name().equals("stop"))
        .findFirst()
        .orElseThrow()
        .attributes();
  }

  private static Map<String, String> stopOptionsInForce(Configuration configuration) {
    return stopOptions(
        DefaultSettings.of(configuration).withStopResponse(exporterIn(configuration)));
  }

  @Test
  void cibStatesTheDefaultsOfASidecar() {
    ResourceConfig exporter = exporterIn(StatedDefaults.forCib(read(FILE), Set.of()));

    assertThat(SettingSet.combine(exporter.meta())).containsEntry("critical", "false");
    assertThat(stopOptions(exporter.operations()))
        .isEqualTo(Map.of("timeout", "30s", "on-fail", "block"));
  }

  @Test
  void dependentOfACibStaysCriticalInAClusterFile() {
    Configuration file = StatedDefaults.forClusterFile(read(FILE).withFileDefaults(null));

    assertThat(SettingSet.combine(exporterIn(file).meta())).containsEntry("critical", "true");
    assertThat(stopOptionsInForce(file)).doesNotContainKey("on-fail");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{order: [signer, exporter]}",
        "{order: [exporter, web]}",
        "{order: [stop exporter, start web], symmetrical: false}",
        "{colocate: web, with: exporter, score: INFINITY}",
        "{colocate: web, with: exporter, score: -INFINITY}"
      })
  void awaitedStopDoesNotBlock(String constraint) {
    assertThat(stopOptionsInForce(read(FILE + "  - " + constraint))).doesNotContainKey("on-fail");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{order: [signer, exporter], symmetrical: false}",
        "{order: [signer, exporter], kind: Optional}",
        "{colocate: web, with: exporter, score: 100}"
      })
  void stopThatNothingAwaitsBlocks(String constraint) {
    assertThat(stopOptionsInForce(read(FILE + "  - " + constraint)))
        .containsEntry("on-fail", "block");
  }

  @Test
  void statedResponseToAFailedStopWins() {
    assertThat(stopOptionsInForce(read(FILE.replace("timeout: 30s", "on-fail: fence"))))
        .containsEntry("on-fail", "fence");
  }

  @Test
  void upgradeDoesNotMoveASignerThatIsWhereItsSidecarPrefersToBe() {
    Configuration file = read(FILE + "  - {locate: exporter, on: n2, score: 50}");
    FileDefaults ofStoredFile = new FileDefaults(1, List.of(), List.of(), true);

    assertThat(new Sidecars(file).find()).containsExactly("exporter");
    assertThat(new Sidecars(file.withFileDefaults(ofStoredFile)).find()).isEmpty();
  }
}
