package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the hints to end a maintenance leave nothing in the configuration. */
@Tag(TestLevel.SWEEPS)
class EndOfMaintenanceHintsTest extends SignerAndWebCluster {
  @ParameterizedTest
  @CsvSource({
    "property set maintenance-mode=true, property unset maintenance-mode",
    "property set stop-all-resources=true, property unset stop-all-resources",
    "resource meta web maintenance=true, resource meta web maintenance=",
    "resource unmanage web, resource manage web"
  })
  void hintRestoresTheFile(String begin, String end) {
    String before = expect(0, "config show");
    expect(0, begin);
    assertThat(cluster.run("ann", List.of("cluster", "verify"))).contains("`drover " + end + "`");
    assertThat(cluster.run("ann", List.of("status"))).doesNotContain("=false");
    expect(0, end);
    assertThat(expect(0, "config show")).isEqualTo(before);
  }

  @Test
  void maintenanceOfANodeInTheFileEndsWithoutAnOverride() throws IOException {
    expect(0, apply(FILE.replace("[a, b]", "{a: {attributes: {maintenance: true}}, b: {}}")));
    expect(0, "status", "drover node maintenance --off a");
    expect(0, "node maintenance --off a");
    assertThat(expect(0, "status --full")).doesNotContain("maintenance");
  }
}
