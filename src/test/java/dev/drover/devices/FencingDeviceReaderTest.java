package dev.drover.devices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FencingDevice.DeviceDelay;
import dev.drover.devices.FencingDevice.DeviceHosts;
import dev.drover.devices.FencingDevice.DeviceOptions;
import dev.drover.devices.FencingDevice.HostCheck;
import dev.drover.format.InputException.InputProblem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the separation of cluster parameters and agent parameters. */
class FencingDeviceReaderTest {
  @Test
  void usesDefaultOptions() {
    FencingDeviceReader.ParsedDevice parsedDevice =
        readDevice(Map.of("ip", "10.0.0.1", "password", "s3cret"));
    assertEquals(List.of(), parsedDevice.problems());
    assertEquals(
        new DeviceOptions(
            new DeviceHosts(List.of(), Map.of()), null, null, DeviceDelay.NONE, 1, Map.of(), false),
        parsedDevice.device().options());
    assertEquals(
        Map.of("ip", "10.0.0.1", "password", "s3cret"), parsedDevice.device().parameters());
  }

  @Test
  void separatesAgentParameters() {
    FencingDeviceReader.ParsedDevice parsedDevice =
        readDevice(
            Map.of(
                "action", "off",
                "stonith-timeout", "3",
                "crm_feature_set", "3.20",
                "CRM_meta_timeout", "20000",
                "provides", "unfencing",
                "pcmk_host_check", "none",
                "port", "7"));
    assertEquals(Map.of("port", "7"), parsedDevice.device().parameters());
    assertEquals(List.of(), parsedDevice.problems());
    assertTrue(parsedDevice.device().options().requiresUnfencing());
    assertEquals(HostCheck.NONE, parsedDevice.device().options().hostCheck());
  }

  @Test
  void readsHostListAndHostMap() {
    assertEquals(
        new DeviceHosts(
            List.of("n1", "n2", "n3"), Map.of("n1", "1", "n2", "2,3", "n3", "rack 7;x")),
        readOptions(
                Map.of(
                    "pcmk_host_list",
                    "n1, n2 n3,",
                    "pcmk_host_map",
                    " n1:1;n2=2,3; n3:rack\\ 7\\;x;"))
            .hosts());
  }

  @Test
  void readsDelayOfAllNodesOrPerNode() {
    assertEquals(
        new DeviceDelay(Duration.ofSeconds(5), Map.of(), Duration.ofMinutes(1)),
        readOptions(Map.of("pcmk_delay_base", "5s", "pcmk_delay_max", "PT1M")).delay());
    assertEquals(
        new DeviceDelay(
            Duration.ZERO,
            Map.of("n1", Duration.ofSeconds(1), "n2", Duration.ofMinutes(2)),
            Duration.ZERO),
        readOptions(Map.of("pcmk_delay_base", "N1:1;n2:2min")).delay());
  }

  @Test
  void readsActionOptions() {
    DeviceOptions options =
        readOptions(
            Map.of(
                "pcmk_reboot_action", "cycle",
                "pcmk_off_timeout", "90",
                "pcmk_list_retries", "5",
                "pcmk_metadata_timeout", "3s",
                "pcmk_action_limit", "-1"));
    assertEquals("cycle", options.actionName(FenceAgentAction.REBOOT));
    assertEquals("off", options.actionName(FenceAgentAction.OFF));
    assertEquals(
        Duration.ofSeconds(90), options.timeout(FenceAgentAction.OFF, Duration.ofSeconds(60)));
    assertEquals(
        Duration.ofSeconds(60), options.timeout(FenceAgentAction.ON, Duration.ofSeconds(60)));
    assertEquals(5, options.maxAttempts(FenceAgentAction.LIST));
    assertEquals(2, options.maxAttempts(FenceAgentAction.OFF));
    assertEquals(1000, options.maxConcurrent());
  }

  @Test
  void reportsAndIgnoresInvalidValues() {
    FencingDeviceReader.ParsedDevice parsedDevice =
        readDevice(
            Map.of(
                "pcmk_host_check", "static",
                "pcmk_delay_max", "soon",
                "pcmk_action_limit", "many",
                "pcmk_host_map", "n1:1;n2",
                "pcmk_delay_base", "n1:1s;n2:late",
                "pcmk_hosts_list", "n1"));
    assertEquals(
        List.of(
            "fencing device d, pcmk_action_limit: found `many`, expected an integer",
            "fencing device d, pcmk_delay_base: found `n2:late`, expected a node and a duration, such as node1:5s",
            "fencing device d, pcmk_delay_max: found `soon`, expected a duration such as 30s, 5min or PT1H",
            "fencing device d, pcmk_host_check: found `static`, expected one of static-list,"
                + " dynamic-list, status, none",
            "fencing device d, pcmk_host_map: found `n2`, expected a node and its port, such as"
                + " node1:1",
            "fencing device d: found `pcmk_hosts_list`, expected a parameter of the cluster"
                + System.lineSeparator()
                + "hint: did you mean `pcmk_host_list`?"),
        parsedDevice.problems().stream().map(InputProblem::toString).sorted().toList());
    DeviceOptions options = parsedDevice.device().options();
    assertNull(options.hostCheck());
    assertEquals(1, options.maxConcurrent());
    assertEquals(Map.of("n1", "1"), options.hosts().portsByNode());
    assertEquals(Duration.ZERO, options.delay().maximum());
  }

  @Test
  void hidesPasswordsInProblems() {
    FencingDeviceReader.ParsedDevice parsedDevice =
        readDevice(Map.of("password", "s3cret", "pcmk_delay_max", "soon"));
    assertThat(parsedDevice.problems().toString()).doesNotContain("s3cret");
  }

  private static FencingDeviceReader.ParsedDevice readDevice(Map<String, String> parameters) {
    return FencingDeviceReader.read("d", "fence_test", parameters);
  }

  private static DeviceOptions readOptions(Map<String, String> parameters) {
    FencingDeviceReader.ParsedDevice parsedDevice = readDevice(parameters);
    assertEquals(List.of(), parsedDevice.problems());
    return parsedDevice.device().options();
  }
}
