package dev.drover.format.cib;

import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.AlertConfig;
import dev.drover.model.config.AlertConfig.EventKind;
import dev.drover.model.config.AlertConfig.Recipient;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.TicketConstraint;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates random cluster states that use every part of a CIB, with texts that need escaping. */
final class RandomStates {
  private static final List<String> TEXTS =
      List.of("1", "true", "INFINITY", "a b", "<&\"'>", "line\nbreak\ttab", "äöü 漢字", " edge ", "");
  private static final List<String> NAMES =
      List.of("a", "b", "g", "g1", "g2", "c", "c1", "u", "u1", "fence");

  private final Random random;

  RandomStates(long seed) {
    random = new Random(seed);
  }

  ClusterState next() {
    return new ClusterState(configuration(), status());
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private <T> @Nullable T valueOrNull(Supplier<T> value) {
    return random.nextBoolean() ? value.get() : null;
  }

  private <T> List<T> upToTwo(Supplier<T> value) {
    List<T> list = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      list.add(value.get());
    }
    return list;
  }

  private String id() {
    return "id" + random.nextInt(1_000_000_000);
  }

  private Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      values.put("name-" + random.nextInt(20), oneOf(TEXTS));
    }
    return values;
  }

  private Score score() {
    return oneOf(
        List.of(Score.INFINITY, Score.MINUS_INFINITY, new Score(random.nextInt(2000) - 1000)));
  }

  private ConditionExpression combination(int depth) {
    List<ConditionExpression> parts = new ArrayList<>();
    for (int i = random.nextInt(3); i >= 0; i--) {
      parts.add(depth > 0 && random.nextInt(3) == 0 ? combination(depth - 1) : singleCondition());
    }
    return random.nextBoolean()
        ? new ConditionExpression.All(parts)
        : new ConditionExpression.Any(parts);
  }

  private ConditionExpression singleCondition() {
    return switch (random.nextInt(4)) {
      case 0 ->
          new ConditionExpression.AttributeTest(
              "#uname",
              oneOf(List.of("eq", "lt")),
              valueOrNull(() -> "number"),
              valueOrNull(() -> oneOf(TEXTS)),
              oneOf(List.of("literal", "meta")));
      case 1 ->
          new ConditionExpression.DateTest(
              "in_range",
              valueOrNull(() -> "2024-01-01"),
              valueOrNull(() -> "2025-01-01"),
              oneOf(List.of(Map.of(), Map.of("hours", "1"))),
              oneOf(List.of(Map.of(), Map.of("weekdays", "1-5"))));
      case 2 ->
          new ConditionExpression.ResourceTest(
              valueOrNull(() -> "ocf"), valueOrNull(() -> "heartbeat"), valueOrNull(() -> "Dummy"));
      default -> new ConditionExpression.OperationTest("monitor", valueOrNull(() -> "10s"));
    };
  }

  private SettingSet settingSet() {
    return new SettingSet(id(), score(), valueOrNull(() -> combination(2)), values());
  }

  private Configuration configuration() {
    return new Configuration(
        upToTwo(this::settingSet),
        upToTwo(this::node),
        resources(),
        upToTwo(this::location),
        upToTwo(this::colocation),
        upToTwo(this::order),
        upToTwo(this::ticket),
        upToTwo(this::settingSet),
        upToTwo(this::settingSet),
        upToTwo(() ->
            new FencingLevel(
                id(),
                valueOrNull(() -> "n1"),
                valueOrNull(() -> "n.*"),
                valueOrNull(() -> "rack"),
                valueOrNull(() -> "1"),
                1 + random.nextInt(9),
                List.of("fence"))),
        Map.of("tag", List.of("a", "b")),
        upToTwo(this::alert),
        null);
  }

  private AlertConfig alert() {
    boolean hasAttributes = random.nextBoolean();
    return new AlertConfig(
        id(),
        "/usr/local/bin/alert",
        upToTwo(this::settingSet),
        upToTwo(this::settingSet),
        hasAttributes ? Set.of(EventKind.NODES, EventKind.ATTRIBUTES) : EventKind.DEFAULT,
        hasAttributes ? List.of("rack", "standby") : List.of(),
        upToTwo(() ->
            new Recipient(
                id(), oneOf(TEXTS), upToTwo(this::settingSet), upToTwo(this::settingSet))));
  }

  private NodeConfig node() {
    return new NodeConfig(
        id(),
        id(),
        oneOf(List.of(NodeKind.MEMBER, NodeKind.REMOTE)),
        upToTwo(this::settingSet),
        upToTwo(this::settingSet),
        score());
  }

  private List<ResourceConfig> resources() {
    ContainerConfig container =
        new ContainerConfig(
            "podman",
            Map.of("image", "web"),
            values(),
            upToTwo(this::mapping),
            upToTwo(this::mapping));
    return List.of(
        primitive("a", null),
        primitive("b", "T"),
        primitive("fence", null),
        collective(
            "g", ResourceKind.GROUP, List.of(primitive("g1", null), primitive("g2", "T")), null),
        collective("c", ResourceKind.CLONE, List.of(primitive("c1", null)), null),
        collective("u", ResourceKind.BUNDLE, List.of(primitive("u1", null)), container));
  }

  private ResourceConfig primitive(String name, @Nullable String template) {
    List<OperationConfig> operations =
        upToTwo(() ->
            new OperationConfig(
                id(),
                "monitor",
                random.nextInt(1_000_000) + "s",
                values(),
                upToTwo(this::settingSet),
                upToTwo(this::settingSet)));
    return new ResourceConfig(
        name,
        ResourceKind.PRIMITIVE,
        new AgentId("ocf", "heartbeat", "Dummy"),
        template,
        upToTwo(this::settingSet),
        upToTwo(this::settingSet),
        upToTwo(this::settingSet),
        operations,
        List.of(),
        null);
  }

  private Map<String, String> mapping() {
    Map<String, String> mapping = new LinkedHashMap<>(values());
    mapping.put("id", id());
    return mapping;
  }

  private ResourceConfig collective(
      String name,
      ResourceKind kind,
      List<ResourceConfig> members,
      @Nullable ContainerConfig container) {
    return new ResourceConfig(
        name,
        kind,
        null,
        null,
        upToTwo(this::settingSet),
        upToTwo(this::settingSet),
        upToTwo(this::settingSet),
        List.of(),
        members,
        container);
  }

  private ResourceSet resourceSet() {
    boolean orderedAtEndsOnly = random.nextBoolean();
    return new ResourceSet(
        id(),
        List.of(oneOf(NAMES), oneOf(NAMES)),
        orderedAtEndsOnly || random.nextBoolean(),
        random.nextBoolean(),
        valueOrNull(() -> "promote"),
        valueOrNull(() -> Role.PROMOTED),
        valueOrNull(this::score),
        valueOrNull(() -> "listed"),
        valueOrNull(() -> "Optional"),
        orderedAtEndsOnly);
  }

  private LocationConstraint location() {
    List<LocationRule> rules =
        upToTwo(() ->
            random.nextBoolean()
                ? new LocationRule(
                    id(), score(), null, valueOrNull(() -> Role.UNPROMOTED), combination(2))
                : new LocationRule(id(), null, "weight", null, combination(1)));
    return new LocationConstraint(
        id(),
        oneOf(NAMES),
        null,
        upToTwo(this::resourceSet),
        valueOrNull(() -> Role.STARTED),
        valueOrNull(() -> "n1"),
        valueOrNull(this::score),
        rules,
        valueOrNull(() -> "exclusive"));
  }

  private ColocationConstraint colocation() {
    return new ColocationConstraint(
        id(),
        oneOf(NAMES),
        valueOrNull(() -> Role.STOPPED),
        oneOf(NAMES),
        valueOrNull(() -> Role.PROMOTED),
        valueOrNull(() -> "rack"),
        score(),
        valueOrNull(random::nextBoolean),
        upToTwo(this::resourceSet));
  }

  private OrderConstraint order() {
    return new OrderConstraint(
        id(),
        oneOf(NAMES),
        valueOrNull(() -> "promote"),
        oneOf(NAMES),
        valueOrNull(() -> "start"),
        valueOrNull(() -> "Serialize"),
        valueOrNull(random::nextBoolean),
        random.nextBoolean(),
        upToTwo(this::resourceSet));
  }

  private TicketConstraint ticket() {
    return new TicketConstraint(
        id(),
        oneOf(NAMES),
        valueOrNull(() -> Role.PROMOTED),
        "east",
        valueOrNull(() -> "fence"),
        upToTwo(this::resourceSet));
  }

  private ReportedClusterStatus status() {
    return new ReportedClusterStatus(
        random.nextBoolean(),
        valueOrNull(this::id),
        valueOrNull(() -> 1_700_000_000L),
        upToTwo(this::nodeState),
        upToTwo(this::ticketState),
        random.nextBoolean(),
        null,
        null);
  }

  private TicketState ticketState() {
    return new TicketState(
        id(), random.nextBoolean(), random.nextBoolean(), random.nextInt(100) - 1, values());
  }

  private NodeState nodeState() {
    List<ResourceHistory> history =
        upToTwo(() ->
            new ResourceHistory(
                oneOf(NAMES),
                valueOrNull(() -> new AgentId("stonith", null, "fence_dummy")),
                values(),
                upToTwo(this::operation)));
    // A node has one history for each resource; the reader combines repeated ones.
    if (history.size() == 2 && history.get(0).resource().equals(history.get(1).resource())) {
      history = history.subList(0, 1);
    }
    return new NodeState(
        id(),
        id(),
        random.nextBoolean(),
        valueOrNull(() -> "true"),
        valueOrNull(() -> "online"),
        valueOrNull(() -> "member"),
        valueOrNull(() -> "down"),
        values(),
        values(),
        values(),
        history,
        Map.of());
  }

  private OperationRecord operation() {
    boolean hasTransitionKey = random.nextBoolean();
    String key = hasTransitionKey ? "3:1:7:2668bbeb-06d5-40f9-936d-24cb7f87006a" : "";
    return new OperationRecord(
        id(),
        id(),
        Task.MONITOR,
        random.nextInt(100_000),
        random.nextInt(100) - 1,
        random.nextInt(12) - 1,
        random.nextInt(10),
        hasTransitionKey ? 7 : -1,
        key,
        random.nextInt(2),
        random.nextInt(2),
        oneOf(TEXTS),
        valueOrNull(() -> "n1"),
        valueOrNull(() -> "n2"),
        values());
  }
}
