package dev.drover.change.edit;

import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds and replaces resources of a cluster file, on all levels. */
public final class ResourceTree {
  private static final List<String> KINDS = List.of("primitive", "group", "clone", "bundle");

  private ResourceTree() {}

  /** Returns {@code primitive}, {@code group}, {@code clone} or {@code bundle}. */
  public static String kind(YamlNode resource) {
    return resource instanceof YamlNode.Mapping map
        ? KINDS.stream().filter(map.entries()::containsKey).findFirst().orElse("")
        : "";
  }

  public static String name(YamlNode resource) {
    String name =
        resource instanceof YamlNode.Mapping map ? YamlNodes.getText(map, kind(map)) : null;
    return name == null ? "" : name;
  }

  /** Returns the resources directly inside of a group, clone or bundle. */
  public static List<YamlNode> members(YamlNode resource) {
    YamlNode.Mapping map = YamlNodes.asMap(resource);
    List<YamlNode> members = new ArrayList<>(YamlNodes.items(YamlNodes.get(map, "members")));
    members.addAll(YamlNodes.items(YamlNodes.get(map, "of")));
    return members;
  }

  /** Returns the names of resources and all their members. */
  public static List<String> names(List<? extends YamlNode> resources) {
    List<String> names = new ArrayList<>();
    for (YamlNode resource : resources) {
      names.add(name(resource));
      names.addAll(names(members(resource)));
    }
    return names;
  }

  /** Finds a resource in a list and among the members of its resources. */
  public static YamlNode.@Nullable Mapping find(@Nullable YamlNode resources, String name) {
    for (YamlNode resource : YamlNodes.items(resources)) {
      if (resource instanceof YamlNode.Mapping map && name(map).equals(name)) {
        return map;
      }
      YamlNode.Mapping member = find(YamlNodes.list(members(resource)), name);
      if (member != null) {
        return member;
      }
    }
    return null;
  }

  /** Finds the group, clone or bundle that directly contains a resource. */
  static YamlNode.@Nullable Mapping findParent(@Nullable YamlNode resources, String name) {
    for (YamlNode resource : YamlNodes.items(resources)) {
      List<YamlNode> members = members(resource);
      if (members.stream().anyMatch(member -> name(member).equals(name))) {
        return (YamlNode.Mapping) resource;
      }
      YamlNode.Mapping parent = findParent(YamlNodes.list(members), name);
      if (parent != null) {
        return parent;
      }
    }
    return null;
  }

  /**
   * Returns resources of which one is replaced by others, at the same place. A group or clone that
   * loses its only member is removed.
   */
  static List<YamlNode> replace(List<YamlNode> resources, String name, List<YamlNode> replacement) {
    List<YamlNode> result = new ArrayList<>();
    for (YamlNode resource : resources) {
      if (name(resource).equals(name)) {
        result.addAll(replacement);
      } else if (resource instanceof YamlNode.Mapping map && !members(map).isEmpty()) {
        List<YamlNode> members = replace(members(map), name, replacement);
        if (!members.isEmpty()) {
          result.add(withMembers(map, members));
        } else if (kind(map).equals("bundle")) {
          result.add(YamlNodes.without(map, "of"));
        }
      } else {
        result.add(resource);
      }
    }
    return result;
  }

  /** Returns a group, clone or bundle with other members. */
  static YamlNode.Mapping withMembers(YamlNode.Mapping resource, List<YamlNode> members) {
    return resource.entries().containsKey("members")
        ? YamlNodes.with(
            resource,
            "members",
            ClusterDocument.copyOf(YamlNodes.get(resource, "members"), members))
        : YamlNodes.with(resource, "of", members.get(0));
  }
}
