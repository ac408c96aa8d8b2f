package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A machine starts the unit or Compose project of a primitive at boot. Only checks know this.
 *
 * @param resource the primitive's name without instance number
 * @param nodeName the node's name
 * @param command the shell command that prevents this
 */
@InputFact(from = Stage.VERIFY)
public record StartsAtBoot(String resource, String nodeName, String command) {}
