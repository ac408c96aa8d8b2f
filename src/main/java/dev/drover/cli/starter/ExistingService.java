package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.model.AgentId;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.AgentTrait;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A service of a cluster file, on which a new one depends.
 *
 * @param resource the group or clone around the resource that the user has named, or that resource
 */
record ExistingService(Configuration configuration, ResourceConfig resource) {
  /** Finds a service by the name of any of its parts. */
  static ExistingService find(Configuration configuration, String option, String name) {
    List<ResourceConfig> services =
        configuration.resources().stream()
            .filter(each -> !hasAgent(each, AgentId::isFenceDevice))
            .toList();
    return services.stream()
        .filter(each -> each.findPart(name) != null)
        .map(each -> new ExistingService(configuration, each))
        .findFirst()
        .orElseThrow(() ->
            UsageException.unknownWord(
                name,
                "a service of the file after `" + option + "`",
                services.stream()
                    .flatMap(ResourceConfig::selfAndDescendants)
                    .map(ResourceConfig::id)
                    .toList()));
  }

  String name() {
    return resource.id();
  }

  boolean isPromotable() {
    return ResourceConfig.isPromotable(SettingSet.combine(resource.meta()));
  }

  /** Returns the action after which the service works, as an order names it. */
  String readyAction() {
    return (isPromotable() ? "promote " : "start ") + name();
  }

  /** Whether the service mounts a disk, which a program beside it may keep busy. */
  boolean hasDisk() {
    return Stream.concat(Stream.of(resource), colocated(true))
        .anyMatch(each -> hasAgent(each, AgentTrait.FILE_SYSTEM::appliesTo));
  }

  /** Returns the addresses that follow the service, at which its clients reach it. */
  List<String> addresses() {
    return colocated(false)
        .filter(each -> each.agent() != null && hasAgent(each, AgentTrait.ADDRESS::appliesTo))
        .map(ResourceConfig::id)
        .toList();
  }

  /** Returns the resources that the service must run with, or those that must run with it. */
  private Stream<ResourceConfig> colocated(boolean asDependent) {
    return configuration.colocations().stream()
        .filter(each -> each.score().isInfinity())
        .filter(each -> resource.findPart(end(each, asDependent)) != null)
        .flatMap(each -> configuration.findResource(end(each, !asDependent)).stream());
  }

  private static String end(ColocationConstraint colocation, boolean isDependent) {
    String name = isDependent ? colocation.dependent() : colocation.primary();
    return name == null ? "" : name;
  }

  private static boolean hasAgent(ResourceConfig resource, Predicate<AgentId> isWanted) {
    return resource
        .selfAndDescendants()
        .flatMap(each -> Stream.ofNullable(each.agent()))
        .anyMatch(isWanted);
  }
}
