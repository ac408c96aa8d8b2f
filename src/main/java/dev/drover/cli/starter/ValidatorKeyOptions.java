package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.model.signer.KeyFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a starter that keep a follower from signing with the validator's key. */
final class ValidatorKeyOptions {
  private static final String ADDRESS = "--validator-address";
  private static final String FOLLOWER_FILE = "--follower-key-file";

  @Option(
      names = ADDRESS,
      paramLabel = "ADDRESS",
      description =
          "The public address of the validator's key. A follower that has loaded this key is stopped.")
  private @Nullable String address;

  @Option(
      names = FOLLOWER_FILE,
      paramLabel = "PATH",
      description =
          "The follower's own key file on the nodes. The follower does not start while it is missing, or names the validator's address.")
  private @Nullable String followerFile;

  /** Checks the options, and adds them to the values of a template. */
  void addTo(TemplateValues values, KeyFormat format) {
    if (address != null && !format.isAddress(address)) {
      // The value may be a private key by mistake.
      throw new UsageException(
          "found an invalid `%s`, expected %s".formatted(ADDRESS, format.description()));
    }
    values.put("validator-address", address);
    if (followerFile != null) {
      if (address == null) {
        throw OptionValues.invalid(FOLLOWER_FILE, followerFile, "also `" + ADDRESS + "`");
      }
      values.put("follower-key-file", OptionValues.absolutePath(FOLLOWER_FILE, followerFile));
    }
  }

  /** Says what the operator must do about the keys, and what these options leave unprotected. */
  String describePreparation() {
    String task =
        "Stop every other client that has the key, and give the follower a key of its own.";
    if (address == null) {
      return task
          + " Without `%s`, Drover does not notice a follower that signs with the validator's key."
              .formatted(ADDRESS);
    }
    return followerFile == null
        ? task
            + " Without `%s`, a follower with the validator's key can sign before it is stopped."
                .formatted(FOLLOWER_FILE)
        : task;
  }
}
