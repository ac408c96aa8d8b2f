package dev.drover.cli.configuration;

import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.ConstraintKind;
import dev.drover.change.edit.FencingLevelChanges;
import dev.drover.change.edit.ResourceTree;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.config.SettingSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes parts of a cluster file as text, in the layout of {@code pcs}. */
public final class ConfigurationListing {
  private ConfigurationListing() {}

  /** Lists resources with their agents and members. */
  static String resources(String title, @Nullable YamlNode resources) {
    List<String> lines = new ArrayList<>();
    addResources(YamlNodes.items(resources), "  ", lines);
    return section(title, lines.isEmpty() ? List.of("  none") : lines);
  }

  private static void addResources(
      List<YamlNode> resources, String indentation, List<String> lines) {
    for (YamlNode resource : resources) {
      String kind = ResourceTree.kind(resource);
      String agent =
          resource instanceof YamlNode.Mapping map ? YamlNodes.getText(map, "agent") : null;
      lines.add(
          "%s* %s%s%s"
              .formatted(
                  indentation,
                  kind.equals("primitive")
                      ? ""
                      : kind.substring(0, 1).toUpperCase(Locale.ROOT) + kind.substring(1) + ": ",
                  ResourceTree.name(resource),
                  agent == null ? "" : "\t(" + agent + ")"));
      addResources(ResourceTree.members(resource), indentation + "  ", lines);
    }
  }

  private static String section(String title, List<String> lines) {
    return title + ":\n" + lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  /** Lists settings, with names if they are in several sets. */
  static String settingSets(String title, @Nullable YamlNode settings, List<SettingSet> sets) {
    if (!(settings instanceof YamlNode.Sequence list)) {
      return settings(title, settings);
    }
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < list.items().size(); i++) {
      YamlNode set = list.items().get(i);
      lines.add(
          "  %s (id:%s)"
              .formatted(
                  set instanceof YamlNode.Mapping map
                      ? YamlNodes.toLine(YamlNodes.without(map, "id"))
                      : YamlNodes.toLine(set),
                  sets.get(i).id()));
    }
    return section(title, lines);
  }

  /** Lists settings, which may be in several sets with conditions. */
  static String settings(String title, @Nullable YamlNode settings) {
    if (settings instanceof YamlNode.Scalar text) {
      return title + ": " + text.value() + "\n";
    }
    List<String> lines = new ArrayList<>();
    if (settings instanceof YamlNode.Sequence sets) {
      sets.items().forEach(set -> lines.add("  " + YamlNodes.toLine(set)));
    } else if (settings instanceof YamlNode.Mapping map) {
      map.entries()
          .forEach((name, entry) ->
              lines.add(
                  "  %s: %s"
                      .formatted(
                          name,
                          entry.value() instanceof YamlNode.Scalar text
                              ? text.value()
                              : YamlNodes.toLine(entry.value()))));
    }
    return section(title, lines);
  }

  /**
   * Returns settings with only one name. Sets with conditions stay as they are.
   *
   * @param name null for all settings
   */
  static @Nullable YamlNode only(@Nullable String name, @Nullable YamlNode settings) {
    if (name == null || !(settings instanceof YamlNode.Mapping map)) {
      return settings;
    }
    YamlNode value = YamlNodes.get(map, name);
    return value == null ? null : YamlNodes.with(YamlNodes.map(), name, value);
  }

  /** Lists resources with all their settings. */
  public static String details(List<YamlNode> resources) {
    List<String> lines = new ArrayList<>();
    resources.forEach(resource -> addDetails(resource, "", lines));
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  private static void addDetails(YamlNode resource, String indentation, List<String> lines) {
    String kind = ResourceTree.kind(resource);
    lines.add(indentation + kind + ": " + ResourceTree.name(resource));
    ((YamlNode.Mapping) resource)
        .entries()
        .forEach((key, entry) -> {
          if (!List.of(kind, "members", "of").contains(key)) {
            settings(key, entry.value())
                .lines()
                .forEach(line -> lines.add(indentation + "  " + line));
          }
        });
    ResourceTree.members(resource).forEach(member -> addDetails(member, indentation + "  ", lines));
  }

  /** Lists fencing levels by their targets. */
  static String fencingLevels(@Nullable YamlNode levels) {
    Map<String, Map<String, String>> linesByTarget = new LinkedHashMap<>();
    for (YamlNode.Mapping level : YamlNodes.mapItems(levels)) {
      String number = String.valueOf(YamlNodes.getText(level, "level"));
      linesByTarget
          .computeIfAbsent(FencingLevelChanges.targetOf(level), target -> new TreeMap<>())
          .put(
              number,
              "    Level %s - %s"
                  .formatted(number, String.join(",", FencingLevelChanges.devicesOf(level))));
    }
    List<String> lines = new ArrayList<>();
    linesByTarget.forEach((target, targetLines) -> {
      lines.add("  Target: " + target);
      lines.addAll(targetLines.values());
    });
    return section("Fencing Levels", lines);
  }

  /** Lists the defaults of all cluster options. */
  static String optionDefaults() {
    Map<String, String> defaults = new TreeMap<>(DefaultScheduler.optionDefaults().values());
    return settings("Defaults", YamlNodes.texts(defaults));
  }

  /** Lists some constraints by their kind, with the names by which they can be deleted. */
  public static String constraints(
      ClusterDocument document, List<ConstraintKind> kinds, Predicate<String> isListed) {
    List<YamlNode> constraints = YamlNodes.items(document.section("constraints"));
    List<String> names = document.constraintNames();
    StringBuilder text = new StringBuilder();
    for (ConstraintKind kind : kinds) {
      List<String> lines = new ArrayList<>();
      for (int i = 0; i < constraints.size(); i++) {
        if (ConstraintKind.of(constraints.get(i)) == kind
            && isListed.test(names.get(i))
            && constraints.get(i) instanceof YamlNode.Mapping constraint) {
          lines.add("  " + describe(kind, constraint) + " (id:" + names.get(i) + ")");
        }
      }
      if (kind != ConstraintKind.UNKNOWN) {
        text.append(section(kind.title(), lines));
      }
    }
    return text.toString();
  }

  private static String describe(ConstraintKind kind, YamlNode.Mapping constraint) {
    String score = String.valueOf(YamlNodes.getText(constraint, "score"));
    String resource = YamlNodes.getText(constraint, "locate");
    String node = YamlNodes.getText(constraint, "on");
    if (kind == ConstraintKind.LOCATION && resource != null && node != null) {
      String verb = score.startsWith("-") ? "avoids" : "prefers";
      return "%s %s %s".formatted(resource, verb, node)
          + settings(constraint, List.of("locate", "on"));
    }
    String dependent = YamlNodes.getText(constraint, "colocate");
    if (dependent != null) {
      return "%s with %s".formatted(dependent, YamlNodes.getText(constraint, "with"))
          + settings(constraint, List.of("colocate", "with"));
    }
    List<YamlNode> actions = YamlNodes.items(YamlNodes.get(constraint, "order"));
    if (actions.size() == 2) {
      String first = action(actions.get(0));
      // After any other action, an omitted second action need not be a start.
      String second =
          first.startsWith("start ") ? action(actions.get(1)) : writtenAction(actions.get(1));
      return "%s then %s".formatted(first, second)
          + (constraint.entries().containsKey("kind") ? "" : " (kind:Mandatory)")
          + settings(constraint, List.of("order"));
    }
    return YamlNodes.toLine(YamlNodes.without(constraint, "id"));
  }

  /** Returns all settings of a constraint that its description does not contain. */
  private static String settings(YamlNode.Mapping constraint, List<String> described) {
    return constraint.entries().entrySet().stream()
        .filter(entry -> !described.contains(entry.getKey()) && !entry.getKey().equals("id"))
        .map(entry ->
            " (%s:%s)".formatted(entry.getKey(), YamlNodes.toLine(entry.getValue().value())))
        .collect(Collectors.joining());
  }

  private static String writtenAction(YamlNode node) {
    return node instanceof YamlNode.Scalar scalar ? scalar.value().trim() : "";
  }

  private static String action(YamlNode node) {
    String text = writtenAction(node);
    return text.contains(" ") ? text : "start " + text;
  }
}
