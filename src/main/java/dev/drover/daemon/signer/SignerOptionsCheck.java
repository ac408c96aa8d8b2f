package dev.drover.daemon.signer;

import dev.drover.model.config.Configuration;
import dev.drover.model.signer.KeyMistake;
import dev.drover.model.signer.PathMistake;
import dev.drover.model.signer.SignerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rejects options about a signer's key and paths that are invalid. */
public final class SignerOptionsCheck {
  private SignerOptionsCheck() {}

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
    List<String> mistakes = new ArrayList<>();
    for (SignerConfig signer : SignerConfig.in(configuration)) {
      KeyMistake.find(signer, configuration)
          .ifPresent(each -> mistakes.add(describe(each.option(), signer, each.expected())));
      PathMistake.findAll(signer, configuration)
          .forEach(each -> mistakes.add(describe(each.option(), signer, each.expected())));
    }
    return mistakes;
  }

  /** Omits the value, which may be a private key by mistake. */
  private static String describe(String option, SignerConfig signer, String expected) {
    return "found `%s` in `%s`, expected %s".formatted(option, signer.resource(), expected);
  }
}
