package dev.drover.model.signer;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A port on each node at which the client of a signer or follower reports its key.
 *
 * @param clients the primitives whose checks read their block time at this port; at least one
 * @param request reads the address of the loaded key
 */
public record KeyEndpoint(
    SignerConfig signer, List<String> clients, KeyFormat format, CheckConfig request) {
  private static final Pattern PORT = Pattern.compile("\\w+://[^/?#]*:(\\d+)(?:[/?#].*)?");

  /** Returns the endpoints of all signers whose clients must have different keys. */
  public static List<KeyEndpoint> in(Configuration configuration) {
    return SignerConfig.in(configuration).stream()
        .filter(
            signer -> !signer.hasRemoteSigner() && KeyMistake.find(signer, configuration).isEmpty())
        .flatMap(signer -> of(signer, configuration).stream())
        .toList();
  }

  /** Returns the endpoints of a signer. URLs with the same port reach the same client. */
  private static List<KeyEndpoint> of(SignerConfig signer, Configuration configuration) {
    Map<String, KeyEndpoint> byPort = new LinkedHashMap<>();
    List<CheckConfig> blockChecks = signer.checksIn(configuration);
    for (String client : signer.followers()) {
      ResourceConfig resource = configuration.findResource(client).orElseThrow();
      for (CheckConfig check : CheckConfig.in(SettingSet.combine(resource.meta()))) {
        KeyFormat format = KeyFormat.of(check).orElse(null);
        if (format != null && blockChecks.contains(check)) {
          var endpoint = new KeyEndpoint(signer, List.of(client), format, format.toRequest(check));
          byPort.merge(portOf(check), endpoint, KeyEndpoint::combine);
        }
      }
    }
    return List.copyOf(byPort.values());
  }

  private static String portOf(CheckConfig check) {
    String url = check.settings().getOrDefault("http", "");
    Matcher port = PORT.matcher(url);
    if (port.matches()) {
      return port.group(1);
    }
    return url.startsWith("https:") ? "443" : "80";
  }

  private KeyEndpoint combine(KeyEndpoint other) {
    List<String> all = Stream.concat(clients.stream(), other.clients.stream()).distinct().toList();
    boolean isOtherMoreFrequent = other.request.interval().compareTo(request.interval()) < 0;
    return new KeyEndpoint(signer, all, format, isOtherMoreFrequent ? other.request : request);
  }

  /** Returns a name that no other endpoint has. */
  public String name() {
    return signer.resource() + "/" + portOf(request);
  }

  /** Whether the signer may answer here. Without a check of its own, it may use any port. */
  public boolean mayReachSigner() {
    return clients.contains(signer.resource()) || !signer.followers().contains(signer.resource());
  }
}
