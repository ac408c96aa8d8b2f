package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.UniqueName;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.DurationParser;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds constraints and operations by the ids that {@code pcs} would have given them, which scripts
 * rely on.
 */
final class PcsAliases {
  private PcsAliases() {}

  /** Returns whether an id has the form {@code RESOURCE-NAME-interval-TIME} for an operation. */
  static boolean namesOperation(String id, String resource, OperationConfig operation) {
    String prefix = "%s-%s-interval-".formatted(resource, operation.name());
    return id.startsWith(prefix)
        && DurationParser.parseTyped(id.substring(prefix.length()))
            .equals(DurationParser.parseTyped(operation.interval()));
  }

  /**
   * Returns the name of each constraint by its own name, and by the ids that {@code pcs} may have
   * given it.
   */
  static Map<String, String> constraintNames(ClusterDocument document) throws InputException {
    List<String> names = document.constraintNames();
    Map<String, String> byId = new HashMap<>();
    names.forEach(name -> byId.put(name, name));
    List<YamlNode> constraints = YamlNodes.items(document.section("constraints"));
    for (int i = 0; i < names.size(); i++) {
      if (constraints.get(i) instanceof YamlNode.Mapping constraint
          && hasGeneratedName(constraint, names.get(i))) {
        // An id stays when its resource is cloned later.
        List<String> resources = ReferenceRenamer.namesIn(constraint);
        Set<String> ids = new LinkedHashSet<>(ids(constraint, resources));
        ids.addAll(
            ids(constraint, resources.stream().map(name -> contentOf(document, name)).toList()));
        for (String id : ids) {
          String valid = id.replaceAll("[^\\w.-]", "");
          byId.put(UniqueName.of(valid, 1, free -> !byId.containsKey(free)), names.get(i));
        }
      }
    }
    return byId;
  }

  /** Returns whether a name follows from the content of its constraint, perhaps with a number. */
  private static boolean hasGeneratedName(YamlNode.Mapping constraint, String name)
      throws InputException {
    YamlNode alone =
        YamlNodes.with(
            YamlNodes.map(),
            "constraints",
            YamlNodes.list(List.of(YamlNodes.without(constraint, "id"))));
    return name.matches(
        Pattern.quote(new ClusterDocument("", alone).constraintNames().get(0)) + "(-\\d+)?");
  }

  private static String contentOf(ClusterDocument document, String name) {
    YamlNode.Mapping resource = ResourceTree.find(document.section("resources"), name);
    return resource != null && ResourceTree.kind(resource).equals("clone")
        ? ResourceTree.name(ResourceTree.members(resource).get(0))
        : name;
  }

  private static List<String> ids(YamlNode.Mapping constraint, List<String> resources) {
    ConstraintKind kind = ConstraintKind.of(constraint);
    String type = kind.name().toLowerCase(Locale.ROOT);
    if (constraint.entries().keySet().stream().anyMatch(key -> key.endsWith("sets"))) {
      String initials =
          resources.stream()
              .limit(3)
              .map(name -> name.replaceFirst("(?<=.).*(?=.)", ""))
              .collect(Collectors.joining());
      return List.of(
          type + "_set_" + initials, "pcs_rsc_" + type + "_set_" + String.join("_", resources));
    }
    String names = String.join("-", resources);
    String score = YamlNodes.getText(constraint, "score");
    return switch (kind) {
      case LOCATION -> {
        String node = YamlNodes.getText(constraint, "on");
        String target =
            Objects.requireNonNullElse(YamlNodes.getText(constraint, "locate-pattern"), names);
        yield List.of(node == null ? join(type, target) : join(type, target, node, score));
      }
      case COLOCATION -> List.of(join(type, names, score));
      case ORDER ->
          orderEndings(YamlNodes.getText(constraint, "kind")).stream()
              .map(ending -> join(type, names, ending))
              .toList();
      case TICKET ->
          List.of(
              join(
                  type,
                  YamlNodes.getText(constraint, "ticket"),
                  names,
                  YamlNodes.getText(constraint, "role")));
      case UNKNOWN -> List.of();
    };
  }

  /** Returns the kind of an order, and the usual score that means this kind. */
  private static List<String> orderEndings(@Nullable String kind) {
    if (kind == null) {
      return List.of("mandatory");
    }
    return List.of(kind, kind.equals("Optional") ? "0" : "INFINITY");
  }

  private static String join(@Nullable String... parts) {
    return Stream.of(parts).filter(Objects::nonNull).collect(Collectors.joining("-"));
  }
}
