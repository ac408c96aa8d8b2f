package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.Score;
import dev.drover.model.config.DependencyChains.Chain;
import dev.drover.model.config.ResourceConfig.GuestNodeConfig;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.ValueParser;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the primitives that must run with a signer or apart from it, and that no signer, follower,
 * address, disk or critical resource needs. An exporter is the usual one.
 */
final class Sidecars {
  static final String CRITICAL = "critical";

  private static final List<AgentTrait> ESSENTIAL_TRAITS =
      List.of(
          AgentTrait.ADDRESS,
          AgentTrait.NETWORK_INTERFACE,
          AgentTrait.FILE_SYSTEM,
          AgentTrait.VOLUME);

  private final Configuration configuration;
  private final DependencyChains chains;
  private final Set<String> signers = new HashSet<>();
  private final Set<String> essentials = new HashSet<>();
  private final Set<String> cloned = new HashSet<>();

  Sidecars(Configuration configuration) {
    this.configuration = configuration;
    this.chains = new DependencyChains(configuration);
    Map<String, String> general = SettingSet.combine(configuration.resourceDefaults());
    configuration.resources().forEach(outermost -> classify(outermost, general, false));
  }

  private void classify(ResourceConfig resource, Map<String, String> outer, boolean isCloned) {
    Map<String, String> options = new HashMap<>(outer);
    options.putAll(SettingSet.combine(resource.meta()));
    boolean areMembersCloned = isCloned || resource.kind() != ResourceKind.GROUP;
    resource.members().forEach(member -> classify(member, options, areMembersCloned));
    AgentId agent = resource.agent();
    if (agent == null) {
      return;
    }
    if (isCloned) {
      cloned.add(resource.id());
    }
    if (SignerOptions.areSetIn(options)) {
      signers.add(resource.id());
    }
    if (signers.contains(resource.id()) || isEssential(resource, agent, options)) {
      essentials.add(resource.id());
    }
  }

  private static boolean isEssential(
      ResourceConfig primitive, AgentId agent, Map<String, String> options) {
    return ValueParser.isTrue(options.getOrDefault(CRITICAL, ""))
        || ESSENTIAL_TRAITS.stream().anyMatch(trait -> trait.appliesTo(agent))
        || CheckConfig.in(options).stream().anyMatch(CheckConfig::readsBlockTime)
        || agent.isFenceDevice()
        || agent.isRemoteConnection()
        || GuestNodeConfig.of(primitive).isPresent();
  }

  /** Returns the names of the sidecars. */
  Set<String> find() {
    if (signers.isEmpty()) {
      return Set.of();
    }
    List<Chain> bonds = Stream.concat(chains.ofGroups(), colocations(Score::isInfinity)).toList();
    Set<String> carriers = follow(signers, bonds, Chain::before);
    // An instance of a clone runs on every node, so its dependents need not be with the signer.
    carriers.removeIf(name -> cloned.contains(name) && !signers.contains(name));
    Set<String> dependents = follow(carriers, bonds, Chain::after);
    dependents.addAll(findAvoiding(dependents));
    List<Chain> needs = Stream.concat(bonds.stream(), chains.ofMandatoryStarts()).toList();
    dependents.removeAll(follow(essentials, needs, Chain::before));
    dependents.removeAll(findDecidingThePlace());
    return dependents;
  }

  /** One that also follows something else must still be able to move that. */
  private Set<String> findAvoiding(Set<String> withSigner) {
    Set<String> avoiding = new HashSet<>();
    colocations(Score::isMinusInfinity).forEach(chain -> avoiding.addAll(chain.after(withSigner)));
    Stream.concat(chains.ofGroups(), colocations(Score::isPositive))
        .forEach(chain -> avoiding.removeAll(chain.after(chain.primitives())));
    return avoiding;
  }

  /** In a file that an older release has stored, a signer may be where a sidecar prefers to be. */
  private Set<String> findDecidingThePlace() {
    FileDefaults defaults = configuration.fileDefaults();
    return configuration.locations().stream()
        .filter(location -> defaults != null && defaults.keepsOrders())
        .flatMap(location -> chains.primitivesOf(location.resource()).stream())
        .collect(Collectors.toSet());
  }

  private Stream<Chain> colocations(Predicate<Score> hasScore) {
    return configuration.colocations().stream()
        .filter(colocation -> hasScore.test(colocation.score()))
        .map(chains::of);
  }

  private static Set<String> follow(
      Set<String> start, List<Chain> along, BiFunction<Chain, Set<String>, Set<String>> step) {
    Set<String> found = new HashSet<>(start);
    int known = -1;
    while (known < found.size()) {
      known = found.size();
      along.forEach(chain -> found.addAll(step.apply(chain, found)));
    }
    return found;
  }

  /**
   * Whether another resource could have to wait for the stop of a primitive that is in no group
   * with others.
   */
  boolean isStopAwaited(ResourceConfig primitive) {
    Set<String> own = Set.of(primitive.id());
    return !primitive.utilization().isEmpty()
        || colocations(Score::isInfinity).anyMatch(chain -> !chain.after(own).isEmpty())
        || colocations(Score::isMinusInfinity).anyMatch(chain -> contains(chain, own))
        || configuration.orders().stream()
            .filter(DependencyChains::isMandatory)
            .anyMatch(order -> contains(chains.of(order), own) && !onlyDelays(order, own));
  }

  private static boolean contains(Chain chain, Set<String> primitives) {
    return !Collections.disjoint(chain.primitives(), primitives);
  }

  /** Whether an order delays some primitives, and has no reverse for their stop. */
  private boolean onlyDelays(OrderConstraint order, Set<String> primitives) {
    return Boolean.FALSE.equals(order.symmetrical())
        && chains.of(order).after(primitives).isEmpty();
  }
}
