package dev.drover.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperatingSettingsTest {
  private static final String CLUSTER =
      """
      cluster: ring
      options: {fencing-enabled: true}
      nodes: [a, b]
      resources:
        - group: all
          members:
            - primitive: web
              agent: ocf:test:service
              options: {priority: 2}
      """;

  private static Configuration read(String text) throws InputException {
    return ClusterFileReader.read(text, "c.yaml").configuration();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "{priority: 2}; {priority: 2, target-role: Stopped}; true",
        "{priority: 2}; {priority: 2, is-managed: false}; true",
        "- group: all; - group: all\\n    options: {target-role: Stopped}; true",
        "{priority: 2}; {priority: 3, target-role: Stopped}; false",
        "{priority: 2}; {priority: 2, requires: nothing}; false",
        "fencing-enabled: true; fencing-enabled: false; false",
        "ocf:test:service; ocf:test:other; false",
        "'[a, b]'; [a]; false",
        "'[a, b]'; {a: {attributes: {rack: r1}}, b: {}}; true",
        "'[a, b]'; {a: {attributes: {rack: r1, terminate: true}}, b: {}}; false",
        "'[a, b]'; {a: {attributes: {\"#node-unfenced\": 1}}, b: {}}; false",
        "'[a, b]'; {a: {utilization: {cpu: 1}}, b: {}}; false",
        "nodes:; alerts: [{alert: call, path: /tmp/other}]\\nnodes:; false",
      })
  void onlyStatesAndHarmlessAttributesMayDiffer(String old, String changed, boolean isAllowed)
      throws InputException {
    assertEquals(
        isAllowed,
        OperatingSettings.isOnlyDifference(
            read(CLUSTER), read(CLUSTER.replace(old, changed.replace("\\n", "\n")))));
  }
}
