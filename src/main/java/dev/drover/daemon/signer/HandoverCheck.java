package dev.drover.daemon.signer;

import dev.drover.model.config.Configuration;
import dev.drover.model.signer.SignerConfig;
import java.util.List;
import java.util.Optional;

/** Rejects a handover whose margin is invalid. */
public final class HandoverCheck {
  private HandoverCheck() {}

  /**
   * Checks what a change adds to the present configuration.
   *
   * @param next the configuration after the change, with all overrides
   * @return the reason for a rejection, with a hint; empty if there is none
   */
  public static Optional<String> findProblem(Configuration next, Configuration present) {
    List<SignerConfig> known = SignerConfig.in(present);

    return SignerConfig.in(next).stream()
        .filter(signer -> !known.contains(signer))
        .filter(signer -> signer.marginMs() == 0)
        .findFirst()
        .map(HandoverCheck::describeInvalidMargin);
  }

  private static String describeInvalidMargin(SignerConfig signer) {
    return "found an invalid `%s` in `%s`, expected more than 0 and at most a day%nhint: write a duration such as `5s`; to turn the handover off, remove the option"
        .formatted(SignerConfig.MARGIN, signer.resource());
  }
}
