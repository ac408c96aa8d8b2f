package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A resource waits for something.
 *
 * @param resource the resource's name, without an instance number
 * @param nodeName the node on which it waits
 * @param awaited what it waits for
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedWait(String resource, String nodeName, Awaited awaited) {
  /** Lists what a resource can wait for. */
  public enum Awaited {
    /** A probe that has had no result for a while. */
    PROBE,
    /** The boot of the guest node on which it starts. */
    GUEST,
    /** A block after the end of the previous signer. */
    BLOCK
  }
}
