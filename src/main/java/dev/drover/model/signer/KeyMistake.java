package dev.drover.model.signer;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SignerOptions;
import java.util.List;
import java.util.Optional;

/**
 * A reason why an option about the validator's key protects nothing.
 *
 * @param expected what the option needs
 */
public record KeyMistake(String option, String expected) {
  /** Returns the first mistake in the options of a signer. */
  public static Optional<KeyMistake> find(SignerConfig signer, Configuration configuration) {
    ValidatorKey key = signer.key();
    if (!key.isConfigured()) {
      return Optional.empty();
    }
    if (signer.hasRemoteSigner()) {
      return Optional.of(
          new KeyMistake(
              SignerOptions.REMOTE_SIGNER,
              "the removal of `%s` and `%s`, because a remote signer gives both clients one address"
                  .formatted(ValidatorKey.ADDRESS, ValidatorKey.FOLLOWER_FILE)));
    }
    if (key.address().isEmpty()) {
      return Optional.of(
          new KeyMistake(ValidatorKey.FOLLOWER_FILE, "`" + ValidatorKey.ADDRESS + "` beside it"));
    }
    if (!key.followerFile().matches("(/\\P{Cc}+)?")) {
      return Optional.of(new KeyMistake(ValidatorKey.FOLLOWER_FILE, "an absolute path"));
    }
    List<CheckConfig> checks = signer.checksIn(configuration);
    if (checks.isEmpty() || checks.stream().map(KeyFormat::of).anyMatch(Optional::isEmpty)) {
      return Optional.of(
          new KeyMistake(
              ValidatorKey.ADDRESS,
              "`block-time` checks that all use `http`, for `icon` or `cometbft`"));
    }
    return checks.stream()
        .flatMap(check -> KeyFormat.of(check).stream())
        .filter(format -> !format.isAddress(key.address()))
        .findFirst()
        .map(format -> new KeyMistake(ValidatorKey.ADDRESS, format.description()));
  }
}
