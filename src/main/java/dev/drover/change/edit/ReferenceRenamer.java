package dev.drover.change.edit;

import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.Entry;
import dev.drover.format.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Renames resources, or removes them, wherever constraints, tags and fencing levels name them. */
final class ReferenceRenamer {
  /** Maps names of resources to new ones. */
  @FunctionalInterface
  public interface Renaming {
    /** Returns the new name; null if the resource is removed. */
    @Nullable String apply(String name);
  }

  private final Renaming renaming;
  private final List<String> constraintNames;
  private final List<String> notes = new ArrayList<>();

  /** Tags of which nothing is left. Constraints may name them, too. */
  private final Set<String> removedTags = new HashSet<>();

  /**
   * Creates a renamer.
   *
   * @param constraintNames the names of all constraints, for notes
   */
  ReferenceRenamer(Renaming renaming, List<String> constraintNames) {
    this.renaming = renaming;
    this.constraintNames = constraintNames;
  }

  /** Returns a line for each constraint, tag and fencing level that was removed. */
  List<String> notes() {
    return notes;
  }

  /**
   * Changes the names in a section.
   *
   * @param section {@code tags}, then {@code constraints} and {@code fencing}
   */
  @Nullable YamlNode rewrite(String section, @Nullable YamlNode content) {
    if (content instanceof YamlNode.Mapping tags && section.equals("tags")) {
      return rewriteTags(tags);
    }
    return rewriteItems(section, content, item -> true);
  }

  /** Changes the names in some constraints. */
  @Nullable YamlNode rewriteConstraints(
      @Nullable YamlNode constraints, Predicate<YamlNode.Mapping> isMeant) {
    return rewriteItems("constraints", constraints, isMeant);
  }

  /** Returns the resources and tags that a constraint names. */
  static List<String> namesIn(YamlNode constraint) {
    List<String> names = new ArrayList<>();
    new ReferenceRenamer(
            name -> {
              names.add(name);
              return name;
            },
            List.of(""))
        .rewrite("constraints", constraint);
    return names;
  }

  private @Nullable YamlNode rewriteItems(
      String section, @Nullable YamlNode content, Predicate<YamlNode.Mapping> isMeant) {
    List<YamlNode> kept = new ArrayList<>();
    List<YamlNode> items = YamlNodes.items(content);
    for (int i = 0; i < items.size(); i++) {
      YamlNode.Mapping rewritten = null;
      if (items.get(i) instanceof YamlNode.Mapping map) {
        rewritten = isMeant.test(map) ? rewrite(map) : map;
      }
      if (rewritten != null) {
        kept.add(rewritten);
      } else if (section.equals("constraints")) {
        notes.add("removed the constraint `" + constraintNames.get(i) + "`");
      } else {
        notes.add("removed a fencing level without devices");
      }
    }
    return content == null ? null : ClusterDocument.copyOf(content, kept);
  }

  private YamlNode rewriteTags(YamlNode.Mapping tags) {
    YamlNode.Mapping result = tags;
    for (String tag : tags.entries().keySet()) {
      YamlNode tagged = rewriteNames(YamlNodes.get(tags, tag));
      if (tagged == null) {
        removedTags.add(tag);
        notes.add("removed the tag `" + tag + "`");
        result = YamlNodes.without(result, tag);
      } else {
        result = YamlNodes.with(result, tag, tagged);
      }
    }
    return result;
  }

  /** Returns a constraint or fencing level with new names; null if it loses what it needs. */
  private YamlNode.@Nullable Mapping rewrite(YamlNode.Mapping map) {
    YamlNode.Mapping result = map;
    for (var entry : map.entries().entrySet()) {
      YamlNode value = entry.getValue().value();
      YamlNode rewritten =
          switch (entry.getKey()) {
            case "locate", "colocate", "with", "resource", "devices" -> rewriteNames(value);
            case "order" -> rewriteActions(value);
            case "locate-sets", "colocate-sets", "order-sets", "sets" -> rewriteSets(value);
            default -> value;
          };
      if (rewritten == null) {
        return null;
      }
      result = YamlNodes.with(result, entry.getKey(), rewritten);
    }
    return result;
  }

  private @Nullable String rename(String name) {
    return removedTags.contains(name) ? null : renaming.apply(name);
  }

  /** Returns one name or a list of names; null if none is left. */
  private @Nullable YamlNode rewriteNames(@Nullable YamlNode names) {
    List<YamlNode> kept = new ArrayList<>();
    for (YamlNode each : YamlNodes.items(names)) {
      String old = each instanceof YamlNode.Scalar text ? text.value() : "";
      String name = rename(old);
      if (name != null) {
        kept.add(name.equals(old) ? each : YamlNodes.text(name));
      }
    }
    if (kept.isEmpty()) {
      return null;
    }
    return names instanceof YamlNode.Sequence list
        ? ClusterDocument.copyOf(list, kept)
        : kept.get(0);
  }

  /** Returns both actions of an order; null if one is removed. */
  private @Nullable YamlNode rewriteActions(YamlNode actions) {
    List<YamlNode> result = new ArrayList<>();
    for (YamlNode each : YamlNodes.items(actions)) {
      String old = each instanceof YamlNode.Scalar text ? text.value().trim() : "";
      String resource = old.substring(old.lastIndexOf(' ') + 1);
      String name = rename(resource);
      if (name == null) {
        return null;
      }
      String action = old.substring(0, old.length() - resource.length());
      result.add(name.equals(resource) ? each : YamlNodes.text(action + name));
    }
    return ClusterDocument.copyOf(actions, result);
  }

  /** Returns sets of resources without those that lose all resources; null if none is left. */
  private @Nullable YamlNode rewriteSets(YamlNode sets) {
    List<YamlNode> kept = new ArrayList<>();
    for (YamlNode set : YamlNodes.items(sets)) {
      if (set instanceof YamlNode.Mapping map) {
        Entry resources = map.entries().get("resources");
        YamlNode names = resources == null ? null : rewriteNames(resources.value());
        if (names != null) {
          kept.add(YamlNodes.with(map, "resources", names));
        }
      } else {
        YamlNode names = rewriteNames(set);
        if (names != null) {
          kept.add(names);
        }
      }
    }
    return kept.isEmpty() ? null : ClusterDocument.copyOf(sets, kept);
  }
}
