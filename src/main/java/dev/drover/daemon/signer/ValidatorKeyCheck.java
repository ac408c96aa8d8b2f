package dev.drover.daemon.signer;

import dev.drover.model.config.Configuration;
import dev.drover.model.signer.KeyMistake;
import dev.drover.model.signer.SignerConfig;
import java.util.List;
import java.util.Optional;

/** Rejects options about a validator's key that are invalid. */
public final class ValidatorKeyCheck {
  private ValidatorKeyCheck() {}

  /**
   * Checks what a change adds to the present configuration.
   *
   * @param next the configuration after the change, with all overrides
   * @return the reason for a rejection; empty if there is none
   */
  public static Optional<String> findProblem(Configuration next, Configuration present) {
    List<String> knownMistakes = describeMistakes(present);
    return describeMistakes(next).stream()
        .filter(mistake -> !knownMistakes.contains(mistake))
        .findFirst();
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
}
