package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A machine starts the unit or Compose project of a primitive at boot.
 *
 * @param resource the primitive's base name
 * @param nodeName the node's name
 * @param command the shell command that prevents this
 */
@InputFact(from = Stage.VERIFY)
public record StartsAtBoot(String resource, String nodeName, String command) {}
