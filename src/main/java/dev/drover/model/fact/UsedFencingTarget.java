package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A member would use a device to fence a node.
 *
 * @param nodeName the node's name
 * @param device the device's name
 * @param key equal for all that switch the same machine
 * @param description names what is switched
 */
@InternalFact(from = Stage.VERIFY)
public record UsedFencingTarget(String nodeName, String device, String key, String description) {
  /** Leaves out the key, which is made of parameters. */
  @Override
  public String toString() {
    return description + " for " + nodeName;
  }
}
