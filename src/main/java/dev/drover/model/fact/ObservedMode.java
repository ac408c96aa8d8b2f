package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node is in standby or in maintenance, until an operator ends that.
 *
 * @param nodeName the node's name
 * @param attribute {@code standby} or {@code maintenance}
 * @param byCommand whether a command has set it, and not the configuration
 * @param since since when, in parentheses after a space; may be empty
 * @param keepsResources whether a hold keeps resources on the node
 * @param ownRule the name of the user's rule that causes it; empty if there is none
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedMode(
    String nodeName,
    String attribute,
    boolean byCommand,
    String since,
    boolean keepsResources,
    String ownRule) {
  /** Creates a mode that no rule of a user has caused. */
  public ObservedMode(
      String nodeName, String attribute, boolean byCommand, String since, boolean keepsResources) {
    this(nodeName, attribute, byCommand, since, keepsResources, "");
  }

  /** The rule that causes it, as words after a space; empty if there is none. */
  public String cause() {
    return ownRule.isEmpty() ? "" : " because of the rule \"" + ownRule + "\"";
  }
}
