package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A resource gives up its role and takes it again when another one takes its role.
 *
 * @param dependent the dependent resource, of any kind
 * @param dependentRole {@code STARTED}, or {@code PROMOTED} if only its promotion does
 * @param provider the resource that it depends on
 * @param providerRole {@code STARTED} or {@code PROMOTED}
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

  /** The dependent takes its role again when the provider takes its own. */
  public static RestartsWith inRoles(
      String dependent, Role dependentRole, String provider, Role providerRole) {
    return new RestartsWith(dependent, dependentRole, provider, providerRole, false);
  }

  /** Returns this relation for each instance and the instance on its node. */
  public RestartsWith forEachNode() {
    return new RestartsWith(dependent, dependentRole, provider, providerRole, true);
  }
}
