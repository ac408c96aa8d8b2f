package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A resource, the dependent, cannot be started or promoted unless another one, the provider, will
 * have the given role. This does not order their actions: add a {@link Precedes} for that. The
 * dependent keeps running while the provider restarts or moves, unless you add a {@link
 * RestartsWith}.
 *
 * @param dependent the dependent resource, of any kind
 * @param dependentRole {@code STARTED} if the dependent needs the provider to run at all, or {@code
 *     PROMOTED} if it needs the provider only for the promoted role
 * @param provider the resource that it depends on
 * @param providerRole the role that the provider must have: {@code STARTED} or {@code PROMOTED}
 * @param onSameNode whether each instance depends only on the instance on its own node
 * @param toKeepRole whether a dependent that already has its role is stopped or demoted if the
 *     provider is unavailable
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
  /** The dependent is stopped if the provider cannot run, but not if it only restarts. */
  public static DependsOn toRun(String dependent, String provider) {
    return toKeep(dependent, Role.STARTED, provider, Role.STARTED);
  }

  /** The dependent has its role only while the provider has its own. */
  public static DependsOn toKeep(
      String dependent, Role dependentRole, String provider, Role providerRole) {
    return new DependsOn(dependent, dependentRole, provider, providerRole, false, true);
  }

  /**
   * The dependent cannot be started or promoted without the provider, but keeps a role that it
   * already has.
   */
  public static DependsOn toTake(
      String dependent, Role dependentRole, String provider, Role providerRole) {
    return new DependsOn(dependent, dependentRole, provider, providerRole, false, false);
  }

  /**
   * Returns a copy in which each instance of the dependent needs only the provider's instance on
   * the same node.
   */
  public DependsOn forEachNode() {
    return new DependsOn(dependent, dependentRole, provider, providerRole, true, toKeepRole);
  }
}
