package dev.drover.change.edit;

import dev.drover.change.edit.OperationChanges.NamedOperation;
import dev.drover.format.InputException;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.yaml.OperationReader;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.StopOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Changes, groups and removes the resources of a cluster file. */
public final class ResourceChanges {
  private static final List<String> KEYS =
      List.of(
          "primitive",
          "group",
          "clone",
          "bundle",
          "agent",
          "template",
          "container",
          "network",
          "ports",
          "storage",
          "options",
          "parameters",
          "utilization",
          "operations",
          "members",
          "of");
  private static final String OPTIONS = "options";
  private static final String OPERATIONS = "operations";

  private final ClusterDocument document;

  public ResourceChanges(ClusterDocument document) {
    this.document = document;
  }

  /** Returns the scopes of the options that a resource may have. */
  static OptionScope[] optionScopes() {
    return new OptionScope[] {OptionScope.RESOURCE, OptionScope.CLONE, OptionScope.GROUP};
  }

  static YamlNode.Mapping with(YamlNode.Mapping resource, String key, @Nullable YamlNode value) {
    return ClusterDocument.withUnlessEmpty(resource, key, value, KEYS);
  }

  /** Replaces a resource by a version of itself. */
  void replace(YamlNode.Mapping old, YamlNode.Mapping edited) {
    if (!old.equals(edited)) {
      document.replaceResource(ResourceTree.name(old), List.of(edited));
    }
  }

  /** Changes parameters, operations and options of a resource. A clone has only options. */
  public void update(String name, WordSections words) throws InputException {
    YamlNode.Mapping old = document.resource(name);
    List<String> options = new ArrayList<>(words.after("meta"));
    List<String> inside = ResourceTree.names(List.of(old));
    String updateInside = "use `drover resource update " + inside.get(inside.size() - 1) + "`";
    if (words.has("op") && words.after("op").isEmpty()) {
      throw new InvalidWordsException(
          "op", "an operation after it, such as `op start timeout=1min`");
    }
    if (ResourceTree.kind(old).equals("clone") && !words.has("op")) {
      options.addAll(words.first());
      String hint = updateInside + " for a parameter, or `--force` for an option of your own";
      changeOptions(
          name,
          document.parseOptions(
              options,
              mistake -> mistake.hasSuggestion() ? mistake.suggestion() : hint,
              optionScopes()));
      return;
    }
    if (!words.first().isEmpty() || words.has("op")) {
      if (ResourceTree.kind(old).equals("clone")) {
        throw document.problem(name, "a primitive, which has operations", updateInside);
      }
      requirePrimitive(name);
      // As in pcs, the words may repeat the agent, or the last parts of its name.
      String agent = ":" + YamlNodes.getText(old, "agent");
      List<String> settings =
          words.first().stream().dropWhile(word -> agent.endsWith(":" + word)).toList();
      YamlNode parameters =
          SettingChanges.apply(YamlNodes.get(old, "parameters"), SettingWords.parse(settings));
      YamlNode operations =
          updateOperations(name, YamlNodes.get(old, OPERATIONS), words.after("op"));
      replace(old, with(with(old, "parameters", parameters), OPERATIONS, operations));
    }
    changeOptions(name, options);
  }

  /** Applies the changes in turn, and rejects one that would undo an earlier one. */
  private @Nullable YamlNode updateOperations(
      String name, @Nullable YamlNode old, List<String> words) throws InputException {
    YamlNode operations = old;
    List<NamedOperation> applied = new ArrayList<>();
    for (NamedOperation change : OperationChanges.parse(words)) {
      noteKeptSettings(operations, change);
      operations = OperationChanges.apply(operations, change);
      for (NamedOperation earlier : applied) {
        if (!OperationChanges.contains(operations, earlier)) {
          throw document.problem(
              "two different changes of the same `%s`".formatted(change.name()),
              "one",
              "use `drover resource op add %s` for a further operation".formatted(name));
        }
      }
      if (OperationChanges.contains(operations, change)) {
        applied.add(change);
      }
    }
    return operations;
  }

  /** Names the settings that {@code pcs} would reset. */
  private void noteKeptSettings(@Nullable YamlNode operations, NamedOperation change) {
    YamlNode.Mapping existing = OperationChanges.find(operations, change);
    List<String> kept =
        existing == null || OperationChanges.matches(existing, change)
            ? List.of()
            : OperationChanges.unnamedSettings(existing, change);
    if (!kept.isEmpty()) {
      document.addNote(
          "kept `%s` of `%s`; `NAME=` removes a setting"
              .formatted(String.join(" ", kept), change.name()));
    }
  }

  private YamlNode.Mapping requirePrimitive(String name) throws InputException {
    YamlNode.Mapping resource = document.resource(name);
    if (!ResourceTree.kind(resource).equals("primitive")) {
      throw document.problem(
          name,
          "a primitive, which has parameters, operations and utilization",
          "use `drover resource meta " + name + "` to change its options");
    }
    return resource;
  }

  /** Changes what a primitive needs of a node's capacity. */
  public void changeUtilization(String name, List<String> words) throws InputException {
    YamlNode.Mapping old = requirePrimitive(name);
    Map<String, String> changes = SettingWords.parseUtilization(words);
    replace(
        old,
        with(old, "utilization", SettingChanges.apply(YamlNodes.get(old, "utilization"), changes)));
    for (String key : changes.keySet()) {
      document.replaceOverride(
          ConfigurationOverride.Kind.RESOURCE_OPTION,
          name,
          ConfigurationOverride.UTILIZATION_PREFIX + key);
    }
    document.addSubject(name);
  }

  /** Adds an operation, and keeps those of the same name. */
  public void addOperation(String name, List<String> words) throws InputException {
    YamlNode.Mapping old = requirePrimitive(name);
    YamlNode operations = YamlNodes.get(old, OPERATIONS);
    for (NamedOperation added : OperationChanges.parse(words)) {
      YamlNode.Mapping existing = OperationChanges.findConflict(operations, added);
      if (existing == null) {
        operations = OperationChanges.add(operations, List.of(added));
      } else if (!OperationChanges.matches(existing, added)) {
        throw document.problem(
            String.join(" ", words),
            "an operation that `%s` does not have with this interval".formatted(name),
            "use `drover resource update %s op` to change it".formatted(name));
      }
    }
    replace(old, with(old, OPERATIONS, operations));
    document.addSubject(name);
  }

  /** Removes the operations that have a name and all settings after it. */
  public void removeOperation(String name, List<String> words) throws InputException {
    for (NamedOperation operation : OperationChanges.parse(words)) {
      if (!OperationReader.NAMES.contains(operation.name())) {
        throw document.unknownName(
            operation.name(), "the name of an operation", OperationReader.NAMES);
      }
      YamlNode.Mapping old = requirePrimitive(name);
      YamlNode operations = YamlNodes.get(old, OPERATIONS);
      YamlNode changed = OperationChanges.remove(operations, operation);
      if (changed == operations) {
        document.addNote(
            "`%1$s` has no such operation: see `drover resource config %1$s`".formatted(name));
      }
      replace(old, with(old, OPERATIONS, changed));
    }
    document.addSubject(name);
  }

  /** Removes an operation by its id, or by the id that {@code pcs} would have given it. */
  public void removeOperation(String id) throws InputException {
    for (ResourceConfig resource : document.stored().allResources().toList()) {
      for (OperationConfig operation : resource.operations()) {
        if (operation.id().equals(id) || PcsAliases.namesOperation(id, resource.id(), operation)) {
          removeOperation(
              resource.id(), List.of(operation.name(), "interval=" + operation.interval()));
          return;
        }
      }
    }
    throw document.problem(
        id,
        "the id of an operation, or a resource and an operation",
        "use `drover resource config` to list the operations");
  }

  /** Changes options of any resource by words such as {@code priority=5}. */
  public void changeOptions(String name, List<String> words) throws InputException {
    changeOptions(name, document.parseOptions(words, optionScopes()));
  }

  /** Changes options of any resource. An empty value removes an option. */
  public void changeOptions(String name, Map<String, String> options) throws InputException {
    YamlNode.Mapping old = document.resource(name);
    Map<String, String> changes =
        document.changeOverrides(ConfigurationOverride.Kind.RESOURCE_OPTION, name, options);
    replace(old, with(old, OPTIONS, SettingChanges.apply(YamlNodes.get(old, OPTIONS), changes)));
    document.addSubject(name);
  }

  /** Removes resources with their members, and everything that refers to them. */
  public void delete(List<String> names) throws InputException {
    List<String> before = document.resourceNames();
    List<YamlNode> deleted = new ArrayList<>();
    for (String name : names) {
      deleted.add(document.resource(name));
      document.addSubject(name);
    }
    RemoteNodes remoteNodes = RemoteNodes.of(document.configuration());
    for (String node : remoteNodes.kinds().keySet()) {
      // A node that is listed without a kind stays, as a plain worker node.
      if (ResourceTree.names(deleted).contains(remoteNodes.machines().getOrDefault(node, node))
          && YamlNodes.get(new NodeChanges(document).settings(node), "kind") != null) {
        removeReferencesToNode(node);
      }
    }
    names.forEach(name -> document.replaceResource(name, List.of()));
    removeReferences(before, names);
    List<String> remaining = document.resourceNames();
    before.stream().filter(name -> !remaining.contains(name)).forEach(this::endStops);
  }

  private void endStops(String resource) {
    for (StopOption option :
        List.of(StopOption.TARGET_ROLE, StopOption.IS_MANAGED, StopOption.RESOURCE_MAINTENANCE)) {
      document.replaceOverride(ConfigurationOverride.Kind.RESOURCE_OPTION, resource, option.key());
    }
  }

  /** Removes the location constraints and fencing levels of a remote or guest node. */
  private void removeReferencesToNode(String node) {
    document.renameInConstraints(each -> node.equals(YamlNodes.getText(each, "on")), name -> null);
    if (new FencingLevelChanges(document)
        .removeIf(each -> node.equals(YamlNodes.getText(each, "node")))) {
      document.addNote("removed the fencing levels of `" + node + "`");
    }
  }

  /** Removes references to resources that are gone, and notes which were not named. */
  private void removeReferences(List<String> before, List<String> named) {
    List<String> removed = new ArrayList<>(before);
    removed.removeAll(document.resourceNames());
    for (String name : removed) {
      document.replaceOverride(ConfigurationOverride.Kind.LOCATION, name, "");
      if (!named.contains(name)) {
        document.addNote("removed `" + name + "`, too");
      }
    }
    document.removeReferences(before);
  }

  /**
   * Adds primitives to a group in the given order, and creates the group if there is none. Takes
   * them out of other groups.
   *
   * @param neighbour the member before or after which they go; null for the end
   */
  public void addToGroup(
      String group, List<YamlNode.Mapping> primitives, @Nullable String neighbour, boolean isAfter)
      throws InputException {
    YamlNode.Mapping existing = ResourceTree.find(document.section("resources"), group);
    if (existing != null && !ResourceTree.kind(existing).equals("group")) {
      throw document.problem(group, "the name of a group", null);
    }
    List<String> names = ResourceTree.names(primitives);
    List<YamlNode> members =
        new ArrayList<>(existing == null ? List.of() : ResourceTree.members(existing));
    if (neighbour == null
        && ResourceTree.names(members).stream().filter(names::contains).toList().equals(names)) {
      document.addSubject(group);
      return;
    }
    members.removeIf(member -> names.contains(ResourceTree.name(member)));
    int place = members.size();
    if (neighbour != null) {
      List<String> memberNames = members.stream().map(ResourceTree::name).toList();
      if (!memberNames.contains(neighbour)) {
        throw document.unknownName(neighbour, "another member of `" + group + "`", memberNames);
      }
      place = memberNames.indexOf(neighbour) + (isAfter ? 1 : 0);
    }
    members.addAll(place, primitives);
    List<String> before = document.resourceNames();
    if (existing == null) {
      createGroup(group, members);
    } else {
      for (String name : names) {
        YamlNode.Mapping parent = document.parent(name);
        if (parent == null || !ResourceTree.name(parent).equals(group)) {
          document.replaceResource(name, List.of());
        }
      }
      document.replaceResource(group, List.of(ResourceTree.withMembers(existing, members)));
    }
    document.addSubject(group);
    removeReferences(before, names);
  }

  private void createGroup(String group, List<YamlNode> members) {
    YamlNode.Mapping created =
        YamlNodes.with(YamlNodes.texts(Map.of("group", group)), "members", YamlNodes.list(members));
    String first = ResourceTree.name(members.get(0));
    boolean isAtTop = document.resourceNames().contains(first) && document.parent(first) == null;
    List<YamlNode> toRemove = isAtTop ? members.subList(1, members.size()) : members;
    for (YamlNode member : toRemove) {
      document.replaceResource(ResourceTree.name(member), List.of());
    }
    if (isAtTop) {
      document.replaceResource(first, List.of(created));
    } else {
      document.append("resources", created);
    }
  }

  /** Returns existing primitives that may become members of a group. */
  public List<YamlNode.Mapping> primitives(List<String> names) throws InputException {
    List<YamlNode.Mapping> primitives = new ArrayList<>();
    for (String name : new LinkedHashSet<>(names)) {
      YamlNode.Mapping resource = document.resource(name);
      YamlNode.Mapping parent = document.parent(name);
      if (!ResourceTree.kind(resource).equals("primitive")) {
        throw document.problem(name, "a primitive, because groups contain only primitives", null);
      }
      if (parent != null && !ResourceTree.kind(parent).equals("group")) {
        throw document.problem(
            name,
            "a resource that is not in a clone or bundle",
            "run `drover resource unclone " + name + "` first");
      }
      primitives.add(resource);
    }
    return primitives;
  }

  /**
   * Takes primitives out of a group; they stay resources of their own. An empty group is removed.
   *
   * @param members empty for all
   */
  public void removeFromGroup(String group, List<String> members) throws InputException {
    YamlNode.Mapping old = document.resource(group);
    if (!ResourceTree.kind(old).equals("group")) {
      throw document.problem(group, "the name of a group", null);
    }
    List<YamlNode> kept = new ArrayList<>(ResourceTree.members(old));
    List<String> known = kept.stream().map(ResourceTree::name).toList();
    List<YamlNode> removed = new ArrayList<>();
    List<String> selected = members.isEmpty() ? known : members;
    for (String name : new LinkedHashSet<>(selected)) {
      if (known.contains(name)) {
        removed.add(kept.remove(kept.stream().map(ResourceTree::name).toList().indexOf(name)));
      } else if (document.resourceNames().contains(name) && document.parent(name) == null) {
        document.addNote("`%s` is in no group".formatted(name));
      } else {
        throw document.unknownName(name, "a member of `" + group + "`", known);
      }
    }
    if (removed.isEmpty()) {
      return;
    }
    YamlNode.Mapping parent = document.parent(group);
    if (parent != null && !(kept.isEmpty() && removed.size() == 1)) {
      throw document.problem(
          group, "a group that is not cloned", "run `drover resource unclone " + group + "` first");
    }
    document.addSubject(group);
    List<String> before = document.resourceNames();
    List<YamlNode> replacement = new ArrayList<>();
    if (!kept.isEmpty()) {
      replacement.add(ResourceTree.withMembers(old, kept));
    }
    replacement.addAll(removed);
    document.replaceResource(group, replacement);
    removeReferences(before, List.of(group));
  }
}
