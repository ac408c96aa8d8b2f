package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A running resource, the dependent, is restarted when another one, the provider, is started or
 * promoted. This does not order their actions: add a {@link Precedes} for that. If the provider is
 * a clone of which one instance keeps its role, a primitive or group restarts only with the
 * instance on its own node.
 *
 * @param dependent the dependent resource, of any kind
 * @param dependentRole {@code STARTED} to stop and start the dependent, or {@code PROMOTED} only to
 *     demote it and promote it again
 * @param provider the resource that it depends on
 * @param providerRole {@code STARTED} if a start of the provider causes the restart, or {@code
 *     PROMOTED} if a promotion does
 * @param onSameNode whether each instance depends only on the instance on its own node
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.ORDER)
public record RestartsWith(
    String dependent, Role dependentRole, String provider, Role providerRole, boolean onSameNode) {
  /** The dependent restarts when the provider starts. */
  public static RestartsWith of(String dependent, String provider) {
    return inRoles(dependent, Role.STARTED, provider, Role.STARTED);
  }

  /**
   * Creates the fact for the given roles, for example to restart the dependent when the provider is
   * promoted.
   */
  public static RestartsWith inRoles(
      String dependent, Role dependentRole, String provider, Role providerRole) {
    return new RestartsWith(dependent, dependentRole, provider, providerRole, false);
  }

  /**
   * Returns a copy in which each instance of the dependent restarts only with the provider's
   * instance on the same node.
   */
  public RestartsWith forEachNode() {
    return new RestartsWith(dependent, dependentRole, provider, providerRole, true);
  }
}
