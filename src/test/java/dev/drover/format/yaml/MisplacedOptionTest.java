package dev.drover.format.yaml;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class MisplacedOptionTest {
  @Test
  void optionBesideTheAgentGetsItsPlace() {
    assertThatThrownBy(() -> read("migration-threshold: 3"))
        .hasMessageContaining("on a resource, under `options`");
  }

  @Test
  void optionOfAnotherScopeGetsItsPlace() {
    assertThatThrownBy(() -> read("options: {promoted-max: 1}"))
        .hasMessageContaining("on a clone, under `options`");
  }

  @Test
  void misspeltMonitorIsOneProblem() {
    assertThatThrownBy(() -> read("operations: {moniter: 10s}"))
        .hasMessageContaining("`monitor`")
        .hasMessageNotContaining("as a map");
  }

  private static void read(String setting) throws Exception {
    ClusterFileReader.read(
        "nodes: [a]\nresources: [{primitive: web, agent: 'systemd:web', " + setting + "}]",
        "c.yaml");
  }
}
