package dev.drover.simulator.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.fencing.FencingRequest;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.simulator.fencing.SimulatedDevices.Health;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedDevicesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "fence_x | pcmk_host_map: 'DOCK=1;quay:2' | WORKS | SUCCEEDED after 2 s",
        "fence_x | pcmk_host_list: quay Dock | WORKS | SUCCEEDED after 2 s",
        "fence_x | pcmk_host_map: 'quay:dock' | WORKS | no device",
        "fence_x | pcmk_host_check: static-list | WORKS | no device",
        "fence_x | pcmk_host_check: none, pcmk_host_list: quay | WORKS | SUCCEEDED after 2 s",
        "fence_x | pcmk_host_check: dynamic-list, pcmk_host_map: 'dock:1' | WORKS | SUCCEEDED after 2 s",
        "fence_x | pcmk_delay_base: ' DOCK:3s;quay=4s', pcmk_delay_max: 9s | WORKS | SUCCEEDED after 5 s",
        "fence_x | pcmk_host_list: dock | FAILS | FAILED after 2 s",
        "fence_x | plug: 5 | HANGS | FAILED after 60 s",
        "fence_x | pcmk_host_list: dock, pcmk_reboot_timeout: 7s | HANGS | FAILED after 7 s",
        "external/ec2 | pcmk_host_list: dock | WORKS | FAILED after 0 s"
      })
  void optionsOfADeviceHaveTheirLiveEffect(
      String agent, String parameters, Health health, String expected) throws InputException {
    ClusterState state =
        ClusterFileReader.read(
            "nodes: [dock, quay]\nresources: [{primitive: d, agent: 'stonith:%s', parameters: {%s}}]"
                .formatted(agent, parameters),
            "test");
    FencingRequest request =
        new FencingAssignment(LeaderToken.NONE, 1, "dock", "reboot", 0, 0, 0, null)
            .toRequest("quay");
    assertThat(
            new SimulatedDevices(request, device -> health, true)
                .fence(state, Instant.EPOCH)
                .map(
                    result -> result.certainty() + " after " + result.duration().toSeconds() + " s")
                .orElse("no device"))
        .isEqualTo(expected);
  }
}
