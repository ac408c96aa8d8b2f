package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.RoleCommand;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.ValueParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the mark with which an operator says that a service may run twice for a while. If every
 * service has it, one member of a pair takes over from the other without fencing.
 */
public final class SafeToRunTwice {
  /** The resource option. */
  public static final String OPTION = "x-drover-safe-to-run-twice";

  /**
   * A mark that has no effect.
   *
   * @param owner the resource that has it, or {@code defaults}
   * @param expected the end of a sentence that begins with "expected"
   */
  public record Mistake(String owner, String expected) {
    /** Says what was found. */
    public String found() {
      return "`%s` in `%s`".formatted(OPTION, owner);
    }
  }

  private SafeToRunTwice() {}

  /** Whether the configuration lets a member of a pair take over without fencing. */
  public static boolean permitsTakeover(Configuration configuration) {
    return isMeantToReplaceFencing(configuration)
        && hasOnlyTwoMembers(configuration)
        && unmarkedServices(configuration).isEmpty();
  }

  /** Whether fencing is disabled, and any service has the mark. */
  public static boolean isMeantToReplaceFencing(Configuration configuration) {
    return isFencingDisabled(configuration) && !markedServices(configuration).isEmpty();
  }

  /** Whether there are two members, and no worker, remote or guest node. */
  private static boolean hasOnlyTwoMembers(Configuration configuration) {
    return configuration.nodes().size() == 2
        && configuration.memberNodes().size() == 2
        && RemoteNodes.of(configuration).kinds().isEmpty();
  }

  /** Whether fencing is disabled without a condition, which could differ between the members. */
  public static boolean isFencingDisabled(Configuration configuration) {
    return isAlways(configuration.options(), "fencing-enabled", ValueParser::isFalse);
  }

  private static boolean isAlways(List<SettingSet> sets, String name, Predicate<String> isWanted) {
    return sets.stream().noneMatch(set -> set.condition() != null && set.values().containsKey(name))
        && isWanted.test(SettingSet.combine(sets).getOrDefault(name, ""));
  }

  /** Returns the primitives whose mark counts. */
  public static List<String> markedServices(Configuration configuration) {
    return servicesIn(configuration, true);
  }

  /** Returns the services that must never run twice. Fencing devices and node checks are none. */
  public static List<String> unmarkedServices(Configuration configuration) {
    return servicesIn(configuration, false);
  }

  private static List<String> servicesIn(Configuration configuration, boolean isMarked) {
    List<String> services = new ArrayList<>();
    for (ResourceConfig outermost : configuration.resources()) {
      outermost
          .selfAndDescendants()
          .filter(SafeToRunTwice::isService)
          .filter(each -> isMarked == hasValidMark(each, outermost, configuration))
          .forEach(each -> services.add(each.id()));
    }
    return services;
  }

  private static boolean isService(ResourceConfig resource) {
    AgentId agent = resource.agent();
    return resource.container() != null
        || (agent != null && !agent.isFenceDevice() && !agent.equals(CheckConfig.NODE_AGENT));
  }

  private static boolean hasValidMark(
      ResourceConfig resource, ResourceConfig outermost, Configuration configuration) {
    return isMentioned(resource.meta())
        && isAlways(resource.meta(), OPTION, ValueParser::isTrue)
        && findObjection(resource, outermost, configuration).isEmpty();
  }

  /** Returns the marks that are rejected in new input, and disregarded in stored input. */
  public static List<Mistake> findMistakes(Configuration configuration) {
    List<Mistake> mistakes = new ArrayList<>();
    if (isMentioned(configuration.resourceDefaults())) {
      mistakes.add(new Mistake("defaults", expectedOnPrimitives()));
    }
    for (ResourceConfig outermost : configuration.resources()) {
      outermost
          .selfAndDescendants()
          .filter(each -> isMentioned(each.meta()))
          .forEach(each ->
              findObjection(each, outermost, configuration)
                  .ifPresent(expected -> mistakes.add(new Mistake(each.id(), expected))));
    }
    return mistakes;
  }

  private static boolean isMentioned(List<SettingSet> sets) {
    return sets.stream().anyMatch(set -> ValueParser.isTrue(set.values().getOrDefault(OPTION, "")));
  }

  private static String expectedOnPrimitives() {
    return "it only on primitives, so that no service inherits it by accident";
  }

  private static Optional<String> findObjection(
      ResourceConfig resource, ResourceConfig outermost, Configuration configuration) {
    AgentId agent = resource.agent();
    if (agent == null) {
      return Optional.of(expectedOnPrimitives());
    }
    if (resource.meta().stream()
        .anyMatch(set -> set.condition() != null && set.values().containsKey(OPTION))) {
      return Optional.of("it without a condition");
    }
    List<SettingSet> options =
        Stream.concat(
                outermost
                    .selfAndDescendants()
                    .filter(each -> each.selfAndDescendants().anyMatch(resource::equals))
                    .flatMap(each -> each.meta().stream()),
                configuration.resourceDefaults().stream())
            .toList();
    return findUnsafeKind(agent, outermost, options)
        .map(kind -> "no such mark on %s, which must never run twice".formatted(kind));
  }

  private static Optional<String> findUnsafeKind(
      AgentId agent, ResourceConfig outermost, List<SettingSet> options) {
    Map<String, String> values = SettingSet.combine(options);
    ContainerConfig bundle = outermost.container();
    if (values.keySet().stream().anyMatch(name -> name.startsWith(RoleCommand.PREFIX))) {
      return Optional.of("a resource with role commands");
    }
    if (options.stream().anyMatch(set -> ResourceConfig.isPromotable(set.values()))
        || (bundle != null && bundle.promotedMax() > 0)) {
      return Optional.of("a promotable clone");
    }
    if (isStorage(agent)) {
      return Optional.of("a file system or its storage");
    }
    return CheckConfig.in(values).stream().anyMatch(SafeToRunTwice::readsBlockHeight)
        ? Optional.of("a resource with a block height")
        : Optional.empty();
  }

  private static boolean isStorage(AgentId agent) {
    return agent.mayBeUnit()
        ? agent.type().endsWith(".mount") || agent.type().endsWith(".automount")
        : AgentTrait.EXCLUSIVE_STORAGE.appliesTo(agent);
  }

  private static boolean readsBlockHeight(CheckConfig check) {
    return check.readsBlockTime()
        || check.settings().containsKey("advances-within")
        || check.settings().getOrDefault("attribute", "").contains("height");
  }
}
