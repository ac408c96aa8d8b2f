package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A resource cannot take a role unless another one has its role. This sets no order: see {@link
 * Precedes}.
 *
 * @param dependent the dependent resource, of any kind
 * @param dependentRole {@code STARTED}, or {@code PROMOTED} if only its promotion does
 * @param provider the resource that it depends on
 * @param providerRole {@code STARTED} or {@code PROMOTED}
 * @param onSameNode whether each instance depends only on the instance on its own node
 * @param toKeepRole whether it also gives up its role without the provider
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.ORDER)
public record DependsOn(
    String dependent,
    Role dependentRole,
    String provider,
    Role providerRole,
    boolean onSameNode,
    boolean toKeepRole) {
  /** The dependent runs only while the provider does. */
  public static DependsOn toRun(String dependent, String provider) {
    return toKeep(dependent, Role.STARTED, provider, Role.STARTED);
  }

  /** The dependent has its role only while the provider has its own. */
  public static DependsOn toKeep(
      String dependent, Role dependentRole, String provider, Role providerRole) {
    return new DependsOn(dependent, dependentRole, provider, providerRole, false, true);
  }

  /** The dependent needs the provider to take its role, but not to keep it. */
  public static DependsOn toTake(
      String dependent, Role dependentRole, String provider, Role providerRole) {
    return new DependsOn(dependent, dependentRole, provider, providerRole, false, false);
  }

  /** Returns this need for each instance and the instance on its node. */
  public DependsOn forEachNode() {
    return new DependsOn(dependent, dependentRole, provider, providerRole, true, toKeepRole);
  }
}
