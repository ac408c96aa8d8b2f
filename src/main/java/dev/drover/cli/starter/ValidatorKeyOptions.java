package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.model.signer.KeyFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a starter that keep a follower from signing with the validator's key. */
final class ValidatorKeyOptions {
  private static final String ADDRESS = "--validator-address";
  private static final String FOLLOWER_FILE = "--follower-key-file";
  private static final String REMOTE_SIGNER = "--remote-signer";

  @Option(
      names = ADDRESS,
      paramLabel = "ADDRESS",
      description =
          "The public address of the validator's key. A follower that has loaded this key is stopped. Required without --remote-signer.")
  private @Nullable String address;

  @Option(
      names = FOLLOWER_FILE,
      paramLabel = "PATH",
      description =
          "The follower's own key file on the nodes. The follower does not start while it is missing, or names the validator's address. Required without --remote-signer.")
  private @Nullable String followerFile;

  @Option(
      names = REMOTE_SIGNER,
      description =
          "State that a remote signer holds the key, and keeps one record of signatures for all machines.")
  private boolean hasRemoteSigner;

  /** Checks the options, and adds them to the values of a template. */
  void addTo(TemplateValues values, KeyFormat format) {
    if (hasRemoteSigner) {
      if (address != null || followerFile != null) {
        throw new UsageException(
            "found `%s`, expected neither `%s` nor `%s` beside it, because a remote signer gives both clients one address"
                .formatted(REMOTE_SIGNER, ADDRESS, FOLLOWER_FILE));
      }
      values.setFlag("remote-signer");
      return;
    }
    if (address != null && !format.isAddress(address)) {
      // The value may be a private key by mistake.
      throw new UsageException(
          "found an invalid `%s`, expected %s".formatted(ADDRESS, format.description()));
    }
    if (address == null || followerFile == null) {
      throw new UsageException(
          "found no `%s`, expected both `%s` and `%s`, which keep a follower from signing with the validator's key%nhint: if a remote signer keeps the record of signatures, use `%s` instead"
              .formatted(
                  address == null ? ADDRESS : FOLLOWER_FILE,
                  ADDRESS,
                  FOLLOWER_FILE,
                  REMOTE_SIGNER));
    }
    values.put("validator-address", address);
    values.put("follower-key-file", OptionValues.absolutePath(FOLLOWER_FILE, followerFile));
  }

  /** Says what the operator must do about the keys. */
  String describePreparation() {
    return hasRemoteSigner
        ? "Stop every other client that has the key, and let both machines use the same remote signer."
        : "Stop every other client that has the key, and give the follower a key of its own.";
  }
}
