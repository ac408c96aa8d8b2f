package dev.drover.verification.settings;

import dev.drover.format.SpellingSuggestion;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.TicketConstraint;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.Finding.Severity;
import dev.drover.model.fact.FindingText;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.status.ClusterState;
import dev.drover.model.task.Task;
import dev.drover.scheduler.constraints.ConstraintNameResolver;
import dev.drover.scheduler.constraints.LocationFacts;
import dev.drover.scheduler.constraints.OrderFacts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds constraints, and keys of them, that do not reach the rules as they are written. */
final class ConstraintCheck {
  private final ClusterState state;
  private final Configuration configuration;
  private final ConstraintNameResolver names;
  private final NodeNames nodeNames;
  private final List<Finding> findings = new ArrayList<>();

  ConstraintCheck(ClusterState state) {
    this.state = state;
    this.nodeNames = new NodeNames(state);
    this.configuration = state.configuration();
    this.names = new ConstraintNameResolver(configuration);
  }

  Stream<Finding> check() {
    configuration.locations().forEach(this::checkLocation);
    configuration.colocations().forEach(this::checkColocation);
    configuration.orders().forEach(this::checkOrder);
    configuration
        .tickets()
        .forEach(
            ticket -> checkSets(ticket.id(), "ticket constraint", ticket.sets(), Set.of("role")));
    checkHiddenOrders();
    checkTicketNames();
    return findings.stream();
  }

  static Finding toFinding(String constraint, String problem, String remedy) {
    return Finding.ofCluster(IneffectiveSettings.WITHOUT_EFFECT, problem, "")
        .withRemedy(remedy)
        .atConstraint(constraint);
  }

  private void add(String constraint, String problem, String remedy) {
    findings.add(toFinding(constraint, problem, remedy));
  }

  private void checkLocation(LocationConstraint location) {
    if (location.pattern() != null) {
      checkPattern(location.id(), location.pattern());
    }
    if (!location.rules().isEmpty()) {
      location.rules().forEach(rule -> checkRole(location, rule.role()));
    } else if (location.sets().isEmpty()) {
      checkRole(location, location.role());
    } else {
      location
          .sets()
          .forEach(set -> checkRole(location, set.role() == null ? location.role() : set.role()));
    }
    location
        .rules()
        .forEach(rule -> checkAttribute(location.id(), "location", rule.scoreAttribute()));
    checkSets(location.id(), "location", location.sets(), Set.of("role", "score"));
  }

  private void checkPattern(String id, String pattern) {
    Predicate<String> matches = LocationFacts.matcherOf(pattern);
    List<ResourceConfig> others =
        configuration.resources().stream()
            .filter(resource -> !matches.test(resource.id()))
            .toList();
    List<String> skipped =
        others.stream()
            .flatMap(ResourceConfig::selfAndDescendants)
            .map(ResourceConfig::id)
            .filter(matches)
            .toList();
    if (!skipped.isEmpty() && !pattern.startsWith("!")) {
      add(
          id,
          "the location %s has no effect on %s, because a pattern is not tried inside a group, clone or bundle"
              .formatted(id, FindingText.names(skipped)),
          "let the pattern match the outermost resource, or name the member with `locate`");
    } else if (others.size() == configuration.resources().size()) {
      add(
          id,
          "the location %s has no effect, because `%s` matches no resource".formatted(id, pattern),
          "correct the pattern, or remove the location");
    }
  }

  private void checkRole(LocationConstraint location, @Nullable Role role) {
    String id = location.id();
    boolean forbidsProbes = "never".equalsIgnoreCase(location.discovery());
    if (role == Role.UNPROMOTED) {
      add(
          id,
          "`role: Unpromoted` does not limit the location %s, whose score counts for every role"
              .formatted(id),
          "remove `role`, or use `role: Promoted` with the opposite score");
    } else if (role == Role.STOPPED && !(forbidsProbes && Score.ZERO.equals(location.score()))) {
      add(
          id,
          "the score of the location %s has no effect, because of `role: Stopped`".formatted(id),
          "remove `role`; a negative score keeps the resource off a node");
    } else if (role == Role.PROMOTED && forbidsProbes) {
      add(
          id,
          "`discovery: never` of the location %s has no effect, because of `role: Promoted`"
              .formatted(id),
          "set `discovery` in a location without a role");
    }
  }

  private void checkColocation(ColocationConstraint colocation) {
    String id = colocation.id();
    if (isTagOrTemplate(colocation.dependent()) && isTagOrTemplate(colocation.primary())) {
      add(
          id,
          "the colocation %s has no effect, because both of its sides are tags or templates"
              .formatted(id),
          "write `colocate-sets: [{resources: [%s], sequential: false}, {resources: [%s], sequential: false}]`"
              .formatted(colocation.dependent(), colocation.primary()));
    } else if (colocation.score().equals(Score.ZERO)
        && colocation.sets().stream().allMatch(set -> set.score() == null)) {
      add(
          id,
          "the colocation %s has no effect, because its score is 0".formatted(id),
          "give it a score, or remove it");
    } else if (colocation.sets().size() == 1 && !colocation.sets().get(0).sequential()) {
      add(
          id,
          "the colocation %s has no effect, because its only set is not sequential".formatted(id),
          "remove `sequential: false`");
    }
    checkAttribute(id, "colocation", colocation.nodeAttribute());
    checkSets(id, "colocation", colocation.sets(), Set.of("role", "score", "ordering"));
  }

  private void checkAttribute(String id, String type, @Nullable String attribute) {
    Optional.ofNullable(attribute)
        .flatMap(nodeNames::findIntendedAttribute)
        .ifPresent(intended ->
            add(
                id,
                "the %s %s reads the attribute `%s`, which no node has"
                    .formatted(type, id, attribute),
                SpellingSuggestion.didYouMean(intended)));
  }

  private boolean isTagOrTemplate(@Nullable String name) {
    return name != null && names.resolveMembers(name).isPresent();
  }

  private void checkOrder(OrderConstraint order) {
    String id = order.id();
    if ("Serialize".equals(order.kind())) {
      if (Boolean.TRUE.equals(order.symmetrical())) {
        add(
            id,
            "`symmetrical` of the order %s has no effect, because of `kind: Serialize`"
                .formatted(id),
            "add a second order for the opposite actions");
      }
    } else if (order.sets().size() == 1
        && !order.sets().get(0).sequential()
        && !"Serialize".equals(order.sets().get(0).kind())) {
      add(
          id,
          "the order %s has no effect, because its only set is not sequential".formatted(id),
          "remove `sequential: false`");
    }
    if (order.requireAll() != null) {
      checkRequireAll(order, order.requireAll());
    }
    checkSets(id, "order", order.sets(), Set.of("action", "kind", "require-all"));
  }

  private void checkRequireAll(OrderConstraint order, boolean requiresAll) {
    String id = order.id();
    ResourceConfig clone =
        Optional.ofNullable(order.first())
            .flatMap(names::resolve)
            .flatMap(configuration::findResource)
            .filter(
                first -> first.kind() == ResourceKind.CLONE || first.kind() == ResourceKind.BUNDLE)
            .orElse(null);
    if (clone == null && !requiresAll) {
      add(
          id,
          "`require-all` of the order %s has no effect, because the order does not begin with a clone"
              .formatted(id),
          "set it in a resource set, or remove it");
    } else if (clone != null
        && requiresAll
        && !SettingSet.combine(clone.meta()).containsKey("clone-min")) {
      findings.add(
          toFinding(
                  id,
                  "despite `require-all: true`, the order %s does not need all instances of %s to run"
                      .formatted(id, clone.id()),
                  "set `clone-min` of %s to the number of instances that must run"
                      .formatted(clone.id()))
              .withSeverity(Severity.ADVICE));
    }
  }

  private void checkSets(String id, String type, List<ResourceSet> sets, Set<String> readKeys) {
    for (ResourceSet set : sets) {
      Map<String, Boolean> stated =
          Map.of(
              "action",
              set.action() != null && !Task.START.matches(set.action()),
              "role",
              set.role() != null && set.role() != Role.STARTED,
              "score",
              set.score() != null,
              "ordering",
              set.ordering() != null,
              "kind",
              set.kind() != null,
              "require-all",
              !set.requireAll());
      stated.entrySet().stream()
          .filter(Map.Entry::getValue)
          .map(Map.Entry::getKey)
          .filter(key -> !readKeys.contains(key))
          .sorted()
          .forEach(key ->
              add(
                  id,
                  "`%s` of a resource set has no effect in the %s %s".formatted(key, type, id),
                  "remove it; such a set can have " + FindingText.names(readKeys)));
    }
  }

  private void checkHiddenOrders() {
    List<OrderPair> orders = OrderFacts.of(configuration, names);
    Map<List<String>, OrderPair> firstByActions = new HashMap<>();
    orders.forEach(pair -> firstByActions.putIfAbsent(OrderFacts.actionsOf(pair), pair));
    Set<OrderPair> effective = new HashSet<>(OrderFacts.withoutHidden(orders));
    Set<String> reported = new HashSet<>();
    for (OrderPair pair : orders) {
      OrderPair first = firstByActions.getOrDefault(OrderFacts.actionsOf(pair), pair);
      boolean isWeakened =
          pair.kind() == OrderPair.Kind.MANDATORY
              && first.kind() != OrderPair.Kind.MANDATORY
              && !effective.contains(pair);
      if (isWeakened && reported.add(pair.id())) {
        add(
            pair.id(),
            "the mandatory order %s has no effect on `%s %s` and `%s %s`, because the weaker order %s comes first"
                .formatted(
                    pair.id(),
                    pair.firstAction(),
                    pair.first(),
                    pair.nextAction(),
                    pair.next(),
                    first.id()),
            "remove %s, or list it after the mandatory order".formatted(first.id()));
      }
    }
  }

  /** A ticket keeps its state when its constraints are removed, so only a similar name counts. */
  private void checkTicketNames() {
    List<String> stated = state.status().tickets().stream().map(ticket -> ticket.id()).toList();
    List<String> needed = configuration.tickets().stream().map(TicketConstraint::ticket).toList();
    List<String> withoutState = needed.stream().filter(ticket -> !stated.contains(ticket)).toList();
    for (String ticket : stated) {
      String hint = needed.contains(ticket) ? null : SpellingSuggestion.hint(ticket, withoutState);
      if (hint != null) {
        findings.add(
            Finding.ofCluster(
                    IneffectiveSettings.WITHOUT_EFFECT,
                    "the state of the ticket `%s` has no effect, because no constraint names it"
                        .formatted(ticket),
                    "")
                .withRemedy(hint)
                .at(Finding.Part.TICKET, ticket));
      }
    }
  }
}
