package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States which protections a signer has. A primitive without a handover has this fact too, if its
 * name, agent, options or follower are those of a signer.
 *
 * @param resource the primitive's base name
 * @param handover whether it has {@code x-drover-handover-margin}; if not, the other fields are
 *     empty or false
 * @param chain the {@code block-time} of its checks, such as {@code icon}; empty without one
 * @param separateFollower whether another primitive reports its block times
 * @param remoteSigner whether it has {@code x-drover-remote-signer: true}
 * @param address whether it has {@code x-drover-validator-address}
 * @param followerKeyFile whether it has {@code x-drover-follower-key-file}
 * @param watermarkProgram its {@code x-drover-watermark-program}; may be empty
 * @param dataDirectory its {@code x-drover-data-directory}; may be empty
 */
@InputFact(from = Stage.VERIFY)
public record SignerSetup(
    String resource,
    boolean handover,
    String chain,
    boolean separateFollower,
    boolean remoteSigner,
    boolean address,
    boolean followerKeyFile,
    String watermarkProgram,
    String dataDirectory) {

  /** Describes a signer that has no handover. */
  public static SignerSetup withoutHandover(String resource) {
    return new SignerSetup(resource, false, "", false, false, false, false, "", "");
  }
}
