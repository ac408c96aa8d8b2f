package dev.drover.explanation;

import dev.drover.model.AgentId;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.Optional;

/** Finds an address that waits for a promotion, but is placed without regard to it. */
final class UntiedAddress {
  private UntiedAddress() {}

  /** Returns the advice for a primitive; empty if it is no such address. */
  static Optional<Remedy> findAdvice(String primitive, Configuration configuration) {
    return configuration.resources().stream()
        .filter(service -> namesIn(service).contains(primitive) && hasOnlyAddresses(service))
        .filter(service ->
            configuration.colocations().stream().noneMatch(each -> mentions(each, service)))
        .flatMap(service ->
            configuration.orders().stream()
                .filter(order -> Task.PROMOTE.matches(order.firstAction()))
                .filter(
                    order -> namesIn(service).stream().anyMatch(name -> name.equals(order.then())))
                .map(order ->
                    RemedyKind.TIE_TO_PROMOTED.of(service.id(), String.valueOf(order.first()))))
        .findFirst();
  }

  private static List<String> namesIn(ResourceConfig service) {
    return service.selfAndDescendants().map(ResourceConfig::id).toList();
  }

  private static boolean hasOnlyAddresses(ResourceConfig service) {
    return service
        .selfAndDescendants()
        .allMatch(part -> {
          AgentId agent = part.agent();
          return agent == null || AgentTrait.ADDRESS.appliesTo(agent);
        });
  }

  private static boolean mentions(ColocationConstraint colocation, ResourceConfig service) {
    return namesIn(service).stream()
        .anyMatch(name ->
            name.equals(colocation.dependent())
                || name.equals(colocation.primary())
                || colocation.sets().stream().anyMatch(set -> set.resources().contains(name)));
  }
}
