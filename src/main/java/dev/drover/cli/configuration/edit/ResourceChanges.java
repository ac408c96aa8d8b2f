package dev.drover.cli.configuration.edit;

import dev.drover.cli.configuration.edit.OperationChanges.NamedOperation;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.format.InputException;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.AgentId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates, changes and removes the resources of a cluster file. */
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
  private static final String TARGET_ROLE = "target-role";
  private static final OptionScope[] OPTION_SCOPES = {
    OptionScope.RESOURCE, OptionScope.CLONE, OptionScope.GROUP
  };

  private final ClusterDocument document;

  public ResourceChanges(ClusterDocument document) {
    this.document = document;
  }

  /**
   * Creates a primitive.
   *
   * @param words parameters, then {@code op} with operations and {@code meta} with options
   * @param advice applies where the words say nothing
   */
  public YamlNode.Mapping createPrimitive(
      String name, String agent, WordSections words, AgentAdvice advice, boolean isDisabled)
      throws InputException {
    if (document.resourceNames().contains(name)) {
      throw document.problem(name, "a name that no other resource has", null);
    }
    Map<String, String> options =
        SettingWords.parseOptions(words.after("meta"), OptionScope.RESOURCE);
    if (isDisabled) {
      options.put(TARGET_ROLE, "Stopped");
    }
    if (advice.isMissing() && !AgentId.parse(agent).isFenceDevice()) {
      document.addNote(
          "warning: the metadata of `%s` are unavailable, so its recommended timeouts and monitors are not set"
              .formatted(agent));
    }
    if (advice.providesUnfencing()) {
      options.putIfAbsent("provides", "unfencing");
    }
    List<NamedOperation> operations = advice.complete(OperationChanges.parse(words.after("op")));
    YamlNode.Mapping primitive = YamlNodes.texts(Map.of("primitive", name));
    primitive = YamlNodes.with(primitive, "agent", YamlNodes.text(agent));
    primitive = with(primitive, OPTIONS, SettingChanges.apply(null, options));
    primitive =
        with(
            primitive, "parameters", SettingChanges.apply(null, SettingWords.parse(words.first())));
    return with(primitive, OPERATIONS, OperationChanges.create(operations));
  }

  private static YamlNode.Mapping with(
      YamlNode.Mapping resource, String key, @Nullable YamlNode value) {
    return ClusterDocument.withUnlessEmpty(resource, key, value, KEYS);
  }

  /** Replaces a resource by a version of itself. */
  private void replace(YamlNode.Mapping old, YamlNode.Mapping edited) {
    if (!old.equals(edited)) {
      document.replaceResource(ResourceTree.name(old), List.of(edited));
    }
  }

  /** Changes parameters, operations and options of a resource. */
  public void update(String name, WordSections words) throws InputException {
    YamlNode.Mapping old = document.resource(name);
    boolean isPrimitive = ResourceTree.kind(old).equals("primitive");
    if (!isPrimitive && !(words.first().isEmpty() && words.after("op").isEmpty())) {
      throw document.problem(
          name,
          "a primitive, which has parameters and operations",
          "use `drover resource meta " + name + "` to change its options");
    }
    YamlNode.Mapping edited =
        with(
            old,
            "parameters",
            SettingChanges.apply(
                YamlNodes.get(old, "parameters"), SettingWords.parse(words.first())));
    edited =
        with(
            edited,
            OPERATIONS,
            OperationChanges.apply(
                YamlNodes.get(old, OPERATIONS), OperationChanges.parse(words.after("op"))));
    replace(old, edited);
    changeOptions(name, SettingWords.parseOptions(words.after("meta"), OPTION_SCOPES));
  }

  /** Adds an operation, and keeps those of the same name. */
  public void addOperation(String name, List<String> words) throws InputException {
    YamlNode.Mapping old = document.resource(name);
    replace(
        old,
        with(
            old,
            OPERATIONS,
            OperationChanges.add(YamlNodes.get(old, OPERATIONS), OperationChanges.parse(words))));
    document.addSubject(name);
  }

  /** Removes an operation, which words name in the same way as for {@link #addOperation}. */
  public void removeOperation(String name, List<String> words) throws InputException {
    YamlNode.Mapping old = document.resource(name);
    YamlNode operations = YamlNodes.get(old, OPERATIONS);
    YamlNode changed = OperationChanges.remove(operations, OperationChanges.parse(words));
    if (changed == operations) {
      throw document.problem(
          String.join(" ", words), "the name and interval of an operation of `" + name + "`", null);
    }
    replace(old, with(old, OPERATIONS, changed));
    document.addSubject(name);
  }

  /** Changes options of any resource. An empty value removes an option. */
  public void changeOptions(String name, Map<String, String> options) throws InputException {
    YamlNode.Mapping old = document.resource(name);
    replace(old, with(old, OPTIONS, SettingChanges.apply(YamlNodes.get(old, OPTIONS), options)));
    options
        .keySet()
        .forEach(
            option ->
                document.replaceOverride(ConfigurationOverride.Kind.RESOURCE_OPTION, name, option));
    document.addSubject(name);
  }

  public static Map<String, String> parseOptions(List<String> words) {
    return SettingWords.parseOptions(words, OPTION_SCOPES);
  }

  /** Removes resources with their members, and everything that refers to them. */
  public void delete(List<String> names) throws InputException {
    List<String> before = document.resourceNames();
    for (String name : names) {
      document.resource(name);
      document.addSubject(name);
    }
    names.forEach(name -> document.replaceResource(name, List.of()));
    removeReferences(before, names);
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

  /** Stops resources until they are enabled. */
  public void disable(List<String> names) throws InputException {
    for (String name : names) {
      changeOptions(name, Map.of(TARGET_ROLE, "Stopped"));
    }
  }

  /** Lets resources run again that were disabled. */
  public void enable(List<String> names) throws InputException {
    for (String name : names) {
      changeOptions(name, Map.of(TARGET_ROLE, ""));
      for (YamlNode.Mapping parent = parent(name);
          parent != null;
          parent = parent(ResourceTree.name(parent))) {
        if (isDisabled(parent)) {
          document.addNote(
              "`%1$s` stays stopped, because `%2$s` is disabled: `drover resource enable %2$s`"
                  .formatted(name, ResourceTree.name(parent)));
        }
      }
    }
  }

  boolean isDisabled(YamlNode.Mapping resource) {
    return YamlNodes.get(resource, OPTIONS) instanceof YamlNode.Mapping options
        && "Stopped".equals(YamlNodes.getText(options, TARGET_ROLE));
  }

  private YamlNode.@Nullable Mapping parent(String name) {
    return ResourceTree.findParent(document.section("resources"), name);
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
        YamlNode.Mapping parent = parent(name);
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
    boolean isAtTop = document.resourceNames().contains(first) && parent(first) == null;
    for (YamlNode member : isAtTop ? members.subList(1, members.size()) : members) {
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
      YamlNode.Mapping parent = parent(name);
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
    for (String name : new LinkedHashSet<>(members.isEmpty() ? known : members)) {
      if (!known.contains(name)) {
        throw document.unknownName(name, "a member of `" + group + "`", known);
      }
      removed.add(kept.remove(kept.stream().map(ResourceTree::name).toList().indexOf(name)));
    }
    YamlNode.Mapping parent = parent(group);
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

  /**
   * Turns a resource into a clone.
   *
   * @param words the name of the clone, if it is not the default one, and options
   */
  public void createClone(String name, List<String> words, boolean isPromotable)
      throws InputException {
    YamlNode.Mapping resource = document.resource(name);
    YamlNode.Mapping parent = parent(name);
    if (parent != null || !List.of("primitive", "group").contains(ResourceTree.kind(resource))) {
      throw document.problem(
          name,
          "a primitive or group that is not a member of another resource",
          parent == null ? null : SpellingSuggestion.didYouMean(ResourceTree.name(parent)));
    }
    document.replaceResource(name, List.of(cloneOf(resource, words, isPromotable)));
    document.addSubject(name);
  }

  /** Returns a clone of a resource, which need not be part of the file. */
  public YamlNode.Mapping cloneOf(
      YamlNode.Mapping resource, List<String> words, boolean isPromotable) throws InputException {
    boolean hasName = !words.isEmpty() && !words.get(0).contains("=");
    String clone = hasName ? words.get(0) : ResourceTree.name(resource) + "-clone";
    if (document.resourceNames().contains(clone)) {
      throw document.problem(clone, "a name that no other resource has", null);
    }
    List<String> settings =
        words.stream().skip(hasName ? 1 : 0).filter(word -> !word.equals("meta")).toList();
    Map<String, String> options = new LinkedHashMap<>();
    if (isPromotable) {
      options.put("promotable", "true");
    }
    options.putAll(SettingWords.parseOptions(settings, OptionScope.CLONE, OptionScope.RESOURCE));
    YamlNode.Mapping result = YamlNodes.texts(Map.of("clone", clone));
    result = with(result, OPTIONS, SettingChanges.apply(null, options));
    return YamlNodes.with(result, "of", resource);
  }

  /** Lets a bundle run a new primitive. */
  public void putIntoBundle(List<String> words, YamlNode.Mapping primitive) throws InputException {
    String name = words.isEmpty() ? "" : words.get(0);
    YamlNode.Mapping bundle = document.resource(name);
    if (!ResourceTree.kind(bundle).equals("bundle") || YamlNodes.get(bundle, "of") != null) {
      throw document.problem(name, "a bundle without a resource inside", null);
    }
    replace(bundle, YamlNodes.with(bundle, "of", primitive, KEYS));
  }

  /**
   * Turns a clone into what it contains. Constraints on the clone then apply to that.
   *
   * @param name the clone, or a resource in it
   */
  public void removeClone(String name) throws InputException {
    YamlNode.Mapping clone = document.resource(name);
    while (clone != null && !ResourceTree.kind(clone).equals("clone")) {
      clone = parent(ResourceTree.name(clone));
    }
    if (clone == null) {
      throw document.problem(name, "a clone, or a resource in one", null);
    }
    String cloneName = ResourceTree.name(clone);
    YamlNode content = ResourceTree.members(clone).get(0);
    document.addSubject(cloneName);
    document.replaceResource(cloneName, List.of(content));
    document.rename(each -> each.equals(cloneName) ? ResourceTree.name(content) : each);
  }
}
