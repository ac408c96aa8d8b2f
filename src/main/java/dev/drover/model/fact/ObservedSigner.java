package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States which protections a signer of the running cluster has, as {@link SignerSetup} does.
 *
 * @param resource the primitive's base name
 * @param handover whether it has {@code x-drover-handover-margin}
 * @param chain the {@code block-time} of its checks, such as {@code icon}; empty without one
 * @param separateFollower whether another primitive reports its block times
 * @param remoteSigner whether it has {@code x-drover-remote-signer: true}
 * @param address whether it has {@code x-drover-validator-address}
 * @param followerKeyFile whether it has {@code x-drover-follower-key-file}
 * @param watermarkProgram its {@code x-drover-watermark-program}; may be empty
 * @param dataDirectory its {@code x-drover-data-directory}; may be empty
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedSigner(
    String resource,
    boolean handover,
    String chain,
    boolean separateFollower,
    boolean remoteSigner,
    boolean address,
    boolean followerKeyFile,
    String watermarkProgram,
    String dataDirectory) {

  /** Creates the fact with the same fields. */
  public static ObservedSigner of(SignerSetup setup) {
    return new ObservedSigner(
        setup.resource(),
        setup.handover(),
        setup.chain(),
        setup.separateFollower(),
        setup.remoteSigner(),
        setup.address(),
        setup.followerKeyFile(),
        setup.watermarkProgram(),
        setup.dataDirectory());
  }
}
