package dev.drover.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.cib.CibReader;
import dev.drover.model.status.ClusterState;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that failed probes are reported only for nodes that are online. */
class FailedProbesTest {
  private static final String ONLINE = "uname=\"b\" in_ccm=\"true\" crmd=\"online\"";
  private static final String LOST = "uname=\"b\" in_ccm=\"false\" crmd=\"offline\"";

  private static Map<String, Integer> failedProbes(String text) throws Exception {
    ClusterState state =
        CibReader.read(
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "x", warning -> {});
    return ShippedRules.scheduler(ShippedRules.rules())
        .decide(state, Instant.ofEpochSecond(1_767_225_700))
        .assessment()
        .resources()
        .stream()
        .filter(view -> view.id().equals("web"))
        .map(resource -> resource.failures().probes())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void lostNodeHasNoFailedProbes() throws Exception {
    String text =
        Files.readString(Path.of("scenarios", "recorded", "interrupted.xml"))
            .replace(
                "name=\"stonith-enabled\" value=\"false\"",
                "name=\"stonith-enabled\" value=\"true\"")
            .replace("0:7;1:0:7", "0:5;1:0:7")
            .replace("rc-code=\"7\"", "rc-code=\"5\"");
    assertEquals(Map.of("b", 5), failedProbes(text));
    assertEquals(Map.of(), failedProbes(text.replace(ONLINE, LOST)));
  }
}
