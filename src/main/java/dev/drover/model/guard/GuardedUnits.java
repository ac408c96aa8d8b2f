package dev.drover.model.guard;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.model.signer.SignerConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the units whose foreign starts systemd must refuse. */
public final class GuardedUnits {
  /** The resource option that asks for the strict guard, or for none. */
  public static final String OPTION = "x-drover-refuse-foreign-starts";

  private final Set<String> safeToRunTwice;
  private final Set<String> signers = new HashSet<>();
  private final Set<String> signersOnceStarted = new HashSet<>();
  private final SortedMap<String, GuardedService> units = new TreeMap<>();

  private GuardedUnits(Configuration configuration) {
    safeToRunTwice = Set.copyOf(SafeToRunTwice.markedServices(configuration));
    for (SignerConfig signer : SignerConfig.in(configuration)) {
      signers.add(signer.resource());
      if (signer.role() == Role.STARTED) {
        signersOnceStarted.add(signer.resource());
      }
    }
  }

  /**
   * Returns them by the names of their resources. There are none during a migration, when Pacemaker
   * must be able to start them.
   */
  public static SortedMap<String, GuardedService> of(Configuration configuration) {
    GuardedUnits finder = new GuardedUnits(configuration);
    if (MigrationPhase.of(configuration) != MigrationPhase.STARTED) {
      Map<String, String> defaults = SettingSet.combine(configuration.resourceDefaults());
      configuration.resources().forEach(resource -> finder.add(resource, defaults, true));
    }
    return finder.units;
  }

  /**
   * Returns whether a node of release 0.7.0 must do without a guard. Under any guard, it fails a
   * unit for a container that ended long ago, so a new guard could restart a signer during the
   * upgrade. Once the defaults apply, such a node has gone back, and keeps the guard that it has.
   */
  public static boolean awaitsUpgrade(StartGuard guard, Configuration configuration) {
    return guard == StartGuard.SIGNER && configuration.fileDefaults() == null;
  }

  private void add(ResourceConfig resource, Map<String, String> inherited, boolean isSingle) {
    Map<String, String> options = new HashMap<>(inherited);
    options.putAll(SettingSet.combine(resource.meta()));
    AgentId agent = resource.agent();
    if (agent != null && agent.mayBeUnit()) {
      guardOf(resource.id(), options, isSingle)
          .ifPresent(guard -> units.put(resource.id(), new GuardedService(agent, guard)));
    }
    boolean areMembersSingle = isSingle && !multipliesMembers(resource, options);
    resource.members().forEach(member -> add(member, options, areMembersSingle));
  }

  private static boolean multipliesMembers(ResourceConfig resource, Map<String, String> options) {
    return resource.container() != null
        || (resource.kind() == ResourceKind.CLONE && !"1".equals(options.get("clone-max")));
  }

  private Optional<StartGuard> guardOf(
      String resource, Map<String, String> options, boolean isSingle) {
    String option = options.getOrDefault(OPTION, "");
    if (ValueParser.isTrue(option)) {
      return Optional.of(StartGuard.STATED);
    }
    if (ValueParser.isFalse(option)) {
      return Optional.empty();
    }
    boolean signs =
        signers.contains(resource) || !options.getOrDefault(OtherSignerCodes.OPTION, "").isEmpty();
    if (signersOnceStarted.contains(resource) || (isSingle && signs)) {
      return Optional.of(StartGuard.SIGNER);
    }
    return isSingle && !safeToRunTwice.contains(resource)
        ? Optional.of(StartGuard.DEFAULT)
        : Optional.empty();
  }
}
