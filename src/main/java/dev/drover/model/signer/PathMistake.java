package dev.drover.model.signer;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.SignerOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A reason why a signer's option with a path protects nothing.
 *
 * @param expected what the option needs
 */
public record PathMistake(String option, String expected) {
  private static final String ABSOLUTE_PATH = "an absolute path below `/`";

  /** Returns at most one mistake for each option. */
  public static List<PathMistake> findAll(SignerConfig signer, Configuration configuration) {
    List<PathMistake> mistakes = new ArrayList<>();
    String program = signer.watermarkProgram();
    if (!program.isEmpty() && !isAbsolute(program)) {
      mistakes.add(new PathMistake(SignerOptions.WATERMARK_PROGRAM, ABSOLUTE_PATH));
    }
    findInDataDirectory(signer, configuration).ifPresent(mistakes::add);
    return mistakes;
  }

  static Optional<PathMistake> findInDataDirectory(
      SignerConfig signer, Configuration configuration) {
    if (signer.dataDirectory().isEmpty()) {
      return Optional.empty();
    }
    if (!isAbsolute(signer.dataDirectory())) {
      return Optional.of(new PathMistake(SignerOptions.DATA_DIRECTORY, ABSOLUTE_PATH));
    }
    return signer.chainIn(configuration).flatMap(DatabaseLayout::of).isEmpty()
        ? Optional.of(
            new PathMistake(
                SignerOptions.DATA_DIRECTORY, "a `block-time` check for `icon` or `cometbft`"))
        : Optional.empty();
  }

  private static boolean isAbsolute(String path) {
    return path.matches("/\\P{Cc}{1,1000}");
  }
}
