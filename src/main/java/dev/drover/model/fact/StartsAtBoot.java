package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A machine starts the unit or Compose project of a primitive at boot. A primitive in a clone has
 * this fact only if {@code clone-max} is 1.
 *
 * @param resource the primitive's base name
 * @param nodeName the node's name
 * @param command the shell command that prevents this
 */
@InputFact(from = Stage.VERIFY)
public record StartsAtBoot(String resource, String nodeName, String command) {}
