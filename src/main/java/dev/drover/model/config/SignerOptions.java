package dev.drover.model.config;

import java.util.Map;

/** The options by which a resource is known to be a signer. */
public final class SignerOptions {
  public static final String HANDOVER_MARGIN = "x-drover-handover-margin";
  public static final String OTHER_SIGNER_EXIT_CODES = "x-drover-other-signer-exit-codes";

  private SignerOptions() {}

  /** Whether a resource itself has one of them. */
  static boolean areSetIn(ResourceConfig resource) {
    return areSetIn(SettingSet.combine(resource.meta()));
  }

  static boolean areSetIn(Map<String, String> options) {
    return options.containsKey(HANDOVER_MARGIN) || options.containsKey(OTHER_SIGNER_EXIT_CODES);
  }
}
