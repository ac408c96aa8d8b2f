package dev.drover.model.config;

import java.util.Map;

/** The options of signers. */
public final class SignerOptions {
  public static final String HANDOVER_MARGIN = "x-drover-handover-margin";
  public static final String OTHER_SIGNER_EXIT_CODES = "x-drover-other-signer-exit-codes";

  /** States that a remote signer keeps one record of signatures for all machines. */
  public static final String REMOTE_SIGNER = "x-drover-remote-signer";

  /** Names the program with which the unit of an Ethereum signer writes its watermark. */
  public static final String WATERMARK_PROGRAM = "x-drover-watermark-program";

  /** Names the directory of the database that a signer shares with its follower. */
  public static final String DATA_DIRECTORY = "x-drover-data-directory";

  private SignerOptions() {}

  /** Whether a resource itself has a handover, or exit codes for another signer. */
  static boolean areSetIn(ResourceConfig resource) {
    return areSetIn(SettingSet.combine(resource.meta()));
  }

  static boolean areSetIn(Map<String, String> options) {
    return options.containsKey(HANDOVER_MARGIN) || options.containsKey(OTHER_SIGNER_EXIT_CODES);
  }
}
