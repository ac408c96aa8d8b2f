package dev.drover.analysis.switchover;

import dev.drover.format.configuration.CheckEndpoint;
import dev.drover.model.config.ClientEndpoint;
import dev.drover.model.config.Configuration;
import dev.drover.state.SwitchoverRecord;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses where the nodes ask a switched service. A page that fails even before the switchover, for
 * example because it needs a login, is replaced by its port, which still reveals a firewall.
 */
public final class AskedEndpoints {
  private AskedEndpoints() {}

  /** Returns each configured endpoint, and the port of each page. */
  public static List<ClientEndpoint> beforeMove(
      SwitchoverRecord record, Configuration configuration) {
    return ClientEndpoint.of(record.expectedParts(), configuration).stream()
        .flatMap(endpoint -> Stream.of(endpoint, portOf(endpoint)))
        .distinct()
        .toList();
  }

  /** Returns one endpoint for each configured one. */
  public static List<ClientEndpoint> afterMove(
      SwitchoverRecord record, Configuration configuration) {
    return ClientEndpoint.of(record.expectedParts(), configuration).stream()
        .map(endpoint -> record.hasAnswered(endpoint) ? endpoint : portOf(endpoint))
        .toList();
  }

  private static ClientEndpoint portOf(ClientEndpoint endpoint) {
    return CheckEndpoint.parseUrl(endpoint.address())
        .map(url -> ClientEndpoint.hostAndPort(url.host(), url.port()))
        .map(address -> new ClientEndpoint(endpoint.resource(), address))
        .orElse(endpoint);
  }
}
