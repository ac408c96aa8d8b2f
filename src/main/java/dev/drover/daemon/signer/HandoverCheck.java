package dev.drover.daemon.signer;

import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.model.config.Configuration;
import dev.drover.model.signer.SignerConfig;
import dev.drover.protocol.Capability;
import java.util.List;
import java.util.Optional;

/** Rejects a handover whose margin is invalid, or that a member would disregard as the leader. */
public final class HandoverCheck {
  private HandoverCheck() {}

  /**
   * Checks what a change adds to the present configuration.
   *
   * @param next the configuration after the change, with all overrides
   * @return the reason for a rejection, with a hint; empty if there is none
   */
  public static Optional<String> findProblem(
      Configuration next,
      Configuration present,
      List<String> members,
      NodeProtocolVersions versions) {
    List<SignerConfig> known = SignerConfig.in(present);
    // If the handover is in use, the members that are down have known it.
    List<String> older =
        versions.nodesBefore(Capability.HANDOVER, members).stream()
            .filter(
                member -> known.isEmpty() || versions.hasReportedOlder(member, Capability.HANDOVER))
            .toList();
    return SignerConfig.in(next).stream()
        .filter(signer -> !known.contains(signer))
        .flatMap(signer -> findProblem(signer, older).stream())
        .findFirst();
  }

  private static Optional<String> findProblem(SignerConfig signer, List<String> older) {
    if (signer.marginMs() == 0) {
      return Optional.of(
          "found an invalid `%s` in `%s`, expected more than 0 and at most a day%nhint: write a duration such as `5s`; to turn the handover off, remove the option"
              .formatted(SignerConfig.MARGIN, signer.resource()));
    }
    if (!older.isEmpty()) {
      return Optional.of(
          "found `%s` in `%s`, but %s runs an older release that would disregard it, or has not reported its release yet%nhint: start or upgrade every member first"
              .formatted(SignerConfig.MARGIN, signer.resource(), String.join(", ", older)));
    }
    return Optional.empty();
  }
}
