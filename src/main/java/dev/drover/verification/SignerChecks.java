package dev.drover.verification;

import dev.drover.model.fact.Finding;
import java.util.Set;

/** The checks that find a signer without one of its protections. */
public final class SignerChecks {
  static final Set<String> IDS =
      Set.of(
          "handover-attribute-shared",
          "handover-margin-too-short",
          "signer-needs-virtual-watchdog",
          "signer-without-handover",
          "signer-without-key-check",
          "signer-without-data-directory",
          "signer-without-watermark",
          "signer-with-restart-policy",
          "watermark-not-in-unit");

  private SignerChecks() {}

  /** Whether a finding is one of theirs. Unlike other dangers, these reject a migration too. */
  public static boolean haveFound(Finding finding) {
    return IDS.contains(finding.check());
  }
}
