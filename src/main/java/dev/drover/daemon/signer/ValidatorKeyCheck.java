package dev.drover.daemon.signer;

import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.signer.KeyMistake;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.ValidatorKey;
import dev.drover.protocol.Capability;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Rejects options about a validator's key that are invalid, or that a node would disregard. */
public final class ValidatorKeyCheck {
  private ValidatorKeyCheck() {}

  /**
   * Checks what a change adds to the present configuration.
   *
   * @param next the configuration after the change, with all overrides
   * @return the reason for a rejection; empty if there is none
   */
  public static Optional<String> findProblem(
      Configuration next,
      Configuration present,
      List<String> members,
      NodeProtocolVersions versions) {
    List<String> knownMistakes = describeMistakes(present);
    return describeMistakes(next).stream()
        .filter(mistake -> !knownMistakes.contains(mistake))
        .findFirst()
        .or(
            () ->
                namesKey(next) && !namesKey(present)
                    ? findOlderNodes(next, members, versions)
                    : Optional.empty());
  }

  private static List<String> describeMistakes(Configuration configuration) {
    return SignerConfig.in(configuration).stream()
        .flatMap(
            signer ->
                KeyMistake.find(signer, configuration)
                    .map(mistake -> describe(mistake, signer))
                    .stream())
        .toList();
  }

  /** Omits the value, which may be a private key by mistake. */
  private static String describe(KeyMistake mistake, SignerConfig signer) {
    return "found `%s` in `%s`, expected %s"
        .formatted(mistake.option(), signer.resource(), mistake.expected());
  }

  private static boolean namesKey(Configuration configuration) {
    return SignerConfig.in(configuration).stream().anyMatch(signer -> signer.key().isConfigured());
  }

  private static Optional<String> findOlderNodes(
      Configuration configuration, List<String> members, NodeProtocolVersions versions) {
    Set<String> older = new TreeSet<>(versions.nodesBefore(Capability.VALIDATOR_KEY, members));
    configuration.nodes().stream()
        .map(NodeConfig::name)
        .filter(node -> versions.hasReportedOlder(node, Capability.VALIDATOR_KEY))
        .forEach(older::add);
    return older.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "found `%s`, but %s runs an older release that would disregard it, or has not reported its release yet%nhint: start or upgrade every node first"
                .formatted(ValidatorKey.ADDRESS, String.join(", ", older)));
  }
}
