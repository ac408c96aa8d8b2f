package dev.drover.model.fact;

/**
 * A machine starts the unit or Compose project of a primitive at boot. Only checks know this.
 *
 * @param resource the primitive's name without instance number
 * @param nodeName the node's name
 * @param command the shell command that prevents this
 */
public record StartsAtBoot(String resource, String nodeName, String command) {}
