package dev.drover.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the choice of a gateway from routing tables of little-endian machines. */
class DefaultGatewayTest {
  private static final String LOCAL_ROUTES =
      """
      Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
      eth0\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
      eth0\t006433C6\t090200C0\t0003\t0\t0\t0\t00FFFFFF\t0\t0\t0
      wg0\t00000000\t00000000\t0001\t0\t0\t0\t00000000\t0\t0\t0
      """;

  private static final String DEFAULT_ROUTES =
      """
      eth0\t00000000\tFD0200C0\t0003\t0\t0\t600\t00000000\t0\t0\t0
      eth0\t00000000\tFE0200C0\t0003\t0\t0\t100\t00000000\t0\t0\t0
      """;

  @TempDir private Path folder;

  @Test
  void takesTheDefaultRouteWithTheLowestMetric() throws IOException {
    Path routes = Files.writeString(folder.resolve("route"), LOCAL_ROUTES + DEFAULT_ROUTES);

    assertThat(DefaultGateway.find(routes)).contains("192.0.2.254");
  }

  @Test
  void findsNoneWithoutADefaultRouteThroughAGateway() throws IOException {
    assertThat(DefaultGateway.find(Files.writeString(folder.resolve("route"), LOCAL_ROUTES)))
        .isEmpty();
    assertThat(DefaultGateway.find(folder.resolve("missing"))).isEmpty();
  }
}
