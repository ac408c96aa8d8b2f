package dev.drover.format.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.format.InputException;
import dev.drover.model.DurationParser;
import dev.drover.model.fact.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests durations with a fraction or several units. */
class CompoundDurationsTest {
  private static final String WEB = "resources: [{primitive: web, agent: 'systemd:web', %s}]";
  private static final String DEVICE =
      "resources: [{primitive: f, agent: 'stonith:fence_x', parameters: {%s}}]";
  private static final List<String> PLACES =
      List.of(
          "options: {fencing-timeout: TIME}",
          "options: {fencing-watchdog-timeout: TIME}",
          "defaults: {operation: {timeout: TIME}}",
          WEB.formatted("options: {failure-timeout: TIME}"),
          WEB.formatted("operations: {monitor: TIME}"),
          WEB.formatted("operations: {monitor: {interval: TIME, timeout: TIME}}"),
          WEB.formatted("checks: {up: {command: x, interval: TIME, startup: TIME}}"),
          DEVICE.formatted("pcmk_delay_max: TIME"),
          DEVICE.formatted("pcmk_reboot_timeout: TIME"),
          DEVICE.formatted("pcmk_delay_base: 'a:TIME;b:TIME'"));

  private static String file(String place, String time) {
    return "nodes: [a, b]\n" + place.replace("TIME", time);
  }

  @ParameterizedTest
  @CsvSource({
    "0.5s, 500ms",
    "1m30s, 90s",
    "1.5min, 90s",
    "1h 2min 0.25s, 3720250ms",
    "1s500ms, 1500ms"
  })
  void meansTheSameAsItsSimpleForm(String written, String simple) throws InputException {
    assertThat(DurationParser.parseTyped(written)).isEqualTo(DurationParser.parse(simple));
    for (String place : PLACES) {
      if (place.contains("checks") && simple.length() > "999999ms".length()) {
        continue; // A check takes at most six digits.
      }
      assertThat(ClusterFileReader.read(file(place, written), "c"))
          .as(place)
          .isEqualTo(ClusterFileReader.read(file(place, simple), "c"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0005s", "1m30", "1.5", "1.5.0s"})
  void unclearFormIsRejected(String written) {
    assertThatThrownBy(() -> ClusterFileReader.read(file(PLACES.get(0), written), "c"))
        .hasMessageContaining("found `" + written + "`, expected a duration");
  }

  @Test
  void rulesReadOwnOptionsInFullAndThoseOfACibAsPacemakerDoes() {
    Operation operation =
        new Operation("", "web", "stop", 0, true, Map.of("x-wait", "1m30s", "timeout", "1m30s"));
    assertThat(operation.millis("x-wait")).isEqualTo(Duration.ofSeconds(90).toMillis());
    assertThat(operation.timeoutMs()).isEqualTo(Duration.ofMinutes(1).toMillis());
  }

  /** Another text would count as a changed parameter, and restart the connection. */
  @Test
  void reconnectIntervalStaysAsItIsWritten() throws InputException {
    String connection =
        "resources: [{primitive: r, agent: 'ocf:pacemaker:remote', parameters: {reconnect_interval: TIME}}]";
    assertThat(ClusterFileReader.read(file(connection, "1m30s"), "c").configuration().toString())
        .contains("1m30s")
        .doesNotContain("90s");
  }
}
