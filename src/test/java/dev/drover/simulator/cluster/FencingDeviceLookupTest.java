package dev.drover.simulator.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.TestClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FencingDeviceLookupTest {
  private final FencingDeviceLookup devices =
      lookup(
          TestClusters.of(
              List.of("dock", "quay"),
              TestClusters.device(
                  "power-dock", Map.of("pcmk_host_list", "dock", "pcmk_delay_base", "5s")),
              TestClusters.device(
                  "plug",
                  Map.of(
                      "pcmk_host_map", "dock:1;quay:2", "pcmk_delay_base", "dock:3s;quay:1min"))));

  private static FencingDeviceLookup lookup(ClusterState state) {
    return new FencingDeviceLookup(
        state, Instant.EPOCH, ExecutionPolicy.UNLIMITED, List.of("quay"), "dock");
  }

  @Test
  void triesEachDeviceThatCanFenceTheNode() {
    assertEquals(List.of(List.of("power-dock"), List.of("plug")), devices.deviceGroups("dock"));
    assertEquals(List.of(List.of("plug")), devices.deviceGroups("quay"));
  }

  @Test
  void findsNoDeviceForAnUnknownNode() {
    assertEquals(List.of(), devices.deviceGroups("pier"));
  }

  @Test
  void readsEveryFormOfHostParameters() {
    assertEquals(List.of(List.of("d")), deviceGroups(Map.of("pcmk_host_map", "DOCK=1;quay:2")));
    assertEquals(List.of(List.of("d")), deviceGroups(Map.of("pcmk_host_list", "quay Dock")));
    assertEquals(List.of(), deviceGroups(Map.of("pcmk_host_map", "quay:dock")));
    assertEquals(List.of(), deviceGroups(Map.of("pcmk_host_check", "static-list")));
    assertEquals(
        List.of(List.of("d")),
        deviceGroups(Map.of("pcmk_host_check", "none", "pcmk_host_list", "quay")));
    assertEquals(List.of(List.of("d")), deviceGroups(Map.of("plug", "5")));
  }

  private static List<List<String>> deviceGroups(Map<String, String> parameters) {
    return lookup(TestClusters.of(List.of("dock", "quay"), TestClusters.device("d", parameters)))
        .deviceGroups("dock");
  }

  @Test
  void readsDelaysForSingleNodes() {
    assertEquals(Duration.ofSeconds(5), devices.delayBefore(List.of("power-dock"), "dock"));
    assertEquals(Duration.ofSeconds(60), devices.delayBefore(List.of("plug"), "quay"));
    assertEquals(Duration.ZERO, devices.delayBefore(List.of("plug"), "pier"));
  }

  @Test
  void readsDelaysLikeRealDevices() {
    FencingDeviceLookup device =
        lookup(
            TestClusters.of(
                List.of("dock", "quay"),
                TestClusters.device("d", Map.of("pcmk_delay_base", " DOCK:3s;quay=4s"))));
    assertEquals(Duration.ofSeconds(3), device.delayBefore(List.of("d"), "dock"));
    assertEquals(Duration.ofSeconds(4), device.delayBefore(List.of("d"), "quay"));
  }
}
