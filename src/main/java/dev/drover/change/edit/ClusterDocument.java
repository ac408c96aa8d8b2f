package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.configuration.OptionMistake;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.config.Configuration;
import dev.drover.state.ConfigurationOverride;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A cluster file while a command changes it. */
public final class ClusterDocument {
  private final String name;
  private final List<String> notes = new ArrayList<>();
  private final Set<String> subjects = new LinkedHashSet<>();
  private final List<ConfigurationOverride> replacedOverrides = new ArrayList<>();
  private final Set<String> unknownOptions = new LinkedHashSet<>();
  private StopOverrides stops = new StopOverrides(List.of(), false);
  private YamlNode.Mapping root;
  private Configuration stored = Configuration.EMPTY;
  private boolean isCib;
  private boolean isForced;

  /**
   * Creates a document.
   *
   * @param name the name of the file in problems
   */
  public ClusterDocument(String name, YamlNode root) throws InputException {
    this.name = name;
    if (!(root instanceof YamlNode.Mapping map)) {
      throw problem(root.displayText(), "a cluster file", null);
    }
    this.root = map;
  }

  /** Returns the configuration before the change, with the ids that a CIB has. */
  public Configuration stored() {
    return stored;
  }

  public void setStored(Configuration configuration, boolean isInCib) {
    stored = configuration;
    isCib = isInCib;
  }

  /** Returns the options that {@code --force} has accepted. */
  public Set<String> unknownOptions() {
    return unknownOptions;
  }

  /** Returns whether the command has {@code --force}. */
  boolean isForced() {
    return isForced;
  }

  public void setForced(boolean forced) {
    isForced = forced;
  }

  /**
   * Reads options from words. An unknown option needs {@code --force}, and in a cluster file
   * becomes one of the user's own.
   */
  public Map<String, String> parseOptions(List<String> words, OptionScope... scopes)
      throws InputException {
    return parseOptions(words, OptionMistake::suggestion, scopes);
  }

  /**
   * Reads options from words.
   *
   * @param hint gives the hint for an unknown name; null to suggest {@code --force}
   */
  public Map<String, String> parseOptions(
      List<String> words, Function<OptionMistake, @Nullable String> hint, OptionScope... scopes)
      throws InputException {
    Map<String, String> options = new LinkedHashMap<>();
    for (Map.Entry<String, String> option : SettingWords.parseOptions(words, scopes).entrySet()) {
      String key = option.getKey();
      String storedKey = isCib ? key : OptionCatalogue.CUSTOM_PREFIX + key;
      if (OptionCatalogue.isCustom(key) || isKnownOption(key, scopes)) {
        options.put(key, option.getValue());
      } else if (option.getValue().isEmpty()) {
        options.put(storedKey, "");
      } else if (isForced) {
        addNote(
            "warning: Drover does not know the option `%s`, and stores it as `%s`"
                .formatted(key, storedKey));
        unknownOptions.add(key);
        options.put(storedKey, option.getValue());
      } else {
        OptionMistake mistake = OptionMistake.ofName(key, scopes);
        throw problem(
            key,
            mistake.expected(),
            Objects.requireNonNullElse(
                hint.apply(mistake), "use `--force` to store it as an option of your own"));
      }
    }
    return options;
  }

  /**
   * Counts the options of resources everywhere, because the file's reader says where they belong.
   */
  private static boolean isKnownOption(String name, OptionScope... scopes) {
    OptionCatalogue catalogue = OptionCatalogue.load();
    return catalogue
        .find(name, scopes)
        .or(() -> catalogue.find(name, ResourceChanges.optionScopes()))
        .isPresent();
  }

  public YamlNode.Mapping root() {
    return root;
  }

  /**
   * Returns what the user should know about the change, in addition to what the command asked for.
   */
  public List<String> notes() {
    return notes;
  }

  public void addNote(String note) {
    notes.add(note);
  }

  /** Returns the resources that the command should affect, with their members. */
  public Set<String> subjects() {
    return subjects;
  }

  public void addSubject(String resource) {
    subjects.add(resource);
    YamlNode.Mapping tree = ResourceTree.find(section("resources"), resource);
    if (tree != null) {
      subjects.addAll(ResourceTree.names(List.of(tree)));
    }
  }

  /** Returns the overrides in a running cluster that would hide the change. */
  public List<ConfigurationOverride> replacedOverrides() {
    return replacedOverrides;
  }

  /**
   * Adds an override that commands or agents may have made for a changed value.
   *
   * @param target the node or resource; empty for a cluster option
   * @param option the attribute or option; empty for the locations of a resource
   */
  public void replaceOverride(ConfigurationOverride.Kind kind, String target, String option) {
    replacedOverrides.add(new ConfigurationOverride(kind, target, option, null));
  }

  public StopOverrides stops() {
    return stops;
  }

  public void setStops(StopOverrides newStops) {
    stops = newStops;
  }

  /**
   * Notes what changed settings mean for the overrides, and returns the changes of the text.
   *
   * @param target the node or resource; empty for cluster options
   */
  public Map<String, String> changeOverrides(
      ConfigurationOverride.Kind kind, String target, Map<String, String> changes) {
    changes.keySet().forEach(option -> replaceOverride(kind, target, option));
    return stops.separate(kind, target, changes, stored);
  }

  /** Returns the value of a key at the top of the file; null if it is missing. */
  public @Nullable YamlNode section(String key) {
    return YamlNodes.get(root, key);
  }

  /** Replaces a section. An empty one, or null, is removed. */
  public void setSection(String key, @Nullable YamlNode value) {
    root = withUnlessEmpty(root, key, value, ClusterFileReader.KEYS);
  }

  /** Returns a map with another value for a key, or without the key if the value is empty. */
  public static YamlNode.Mapping withUnlessEmpty(
      YamlNode.Mapping map, String key, @Nullable YamlNode value, List<String> order) {
    return value == null || isEmpty(value)
        ? YamlNodes.without(map, key)
        : YamlNodes.with(map, key, value, order);
  }

  private static boolean isEmpty(YamlNode value) {
    return (value instanceof YamlNode.Mapping map && map.entries().isEmpty())
        || (value instanceof YamlNode.Sequence list && list.items().isEmpty());
  }

  /** Changes options at the top of the file. An empty value removes an option. */
  public void changeSettings(String section, Map<String, String> changes) {
    setSection(section, SettingChanges.apply(section(section), changes));
  }

  /** Adds an item at the end of a list. */
  public void append(String section, YamlNode item) {
    List<YamlNode> items = new ArrayList<>(YamlNodes.items(section(section)));
    items.add(item);
    setItems(section, items);
  }

  /** Sets the items of a section that is a list. */
  void setItems(String section, List<YamlNode> items) {
    setSection(section, copyOf(section(section), items));
  }

  /** Replaces this very item of a section, or removes it if there is no replacement. */
  void replaceItem(String section, YamlNode old, @Nullable YamlNode replacement) {
    Stream<YamlNode> items = YamlNodes.items(section(section)).stream();
    setItems(
        section,
        items.flatMap(each -> Stream.ofNullable(each == old ? replacement : each)).toList());
  }

  /** Returns a list with other items; the same object if they are the same ones. */
  public static YamlNode copyOf(@Nullable YamlNode list, List<YamlNode> items) {
    List<YamlNode> old = YamlNodes.items(list);
    boolean isSame = list instanceof YamlNode.Sequence && old.size() == items.size();
    for (int i = 0; isSame && i < items.size(); i++) {
      isSame = old.get(i) == items.get(i);
    }
    return isSame && list != null ? list : YamlNodes.list(items);
  }

  /** Returns all names of resources, with the members of groups, clones and bundles. */
  public List<String> resourceNames() {
    return ResourceTree.names(YamlNodes.items(section("resources")));
  }

  /** Returns a resource with its members. */
  public YamlNode.Mapping resource(String id) throws InputException {
    YamlNode.Mapping resource = ResourceTree.find(section("resources"), id);
    if (resource == null) {
      throw unknownName(id, "the name of a resource", resourceNames());
    }
    return resource;
  }

  /**
   * Returns the group, clone or bundle that directly contains a resource; null if there is none.
   */
  YamlNode.@Nullable Mapping parent(String id) {
    return ResourceTree.findParent(section("resources"), id);
  }

  /** Returns the clone that contains a resource, perhaps in a group; null if there is none. */
  YamlNode.@Nullable Mapping enclosingClone(String id) {
    YamlNode.Mapping parent = parent(id);
    return parent == null || ResourceTree.kind(parent).equals("clone")
        ? parent
        : enclosingClone(ResourceTree.name(parent));
  }

  /** Returns names of resources, in which each tag is replaced by its resources. */
  public List<String> expandTags(List<String> names) throws InputException {
    Set<String> expanded = new LinkedHashSet<>();
    for (String each : names) {
      for (String resource : configuration().tags().getOrDefault(each, List.of(each))) {
        expanded.add(ResourceTree.name(resource(resource)));
      }
    }
    return List.copyOf(expanded);
  }

  /** Replaces a resource by others, wherever it is. Groups and clones without members go, too. */
  void replaceResource(String id, List<YamlNode> replacement) {
    List<YamlNode> resources = YamlNodes.items(section("resources"));
    setItems("resources", ResourceTree.replace(resources, id, replacement));
  }

  /**
   * Removes what refers to resources that are gone, and adds a note for each.
   *
   * @param before the names of all resources before the change
   */
  void removeReferences(Collection<String> before) {
    Set<String> removed = new LinkedHashSet<>(before);
    removed.removeAll(resourceNames());
    rename(name -> removed.contains(name) ? null : name);
  }

  /** Changes the names of resources wherever constraints, tags and fencing levels use them. */
  public void rename(ReferenceRenamer.Renaming renaming) {
    ReferenceRenamer renamer = new ReferenceRenamer(renaming, constraintNames());
    for (String section : List.of("tags", "constraints", "fencing")) {
      setSection(section, renamer.rewrite(section, section(section)));
    }
    notes.addAll(renamer.notes());
  }

  /** Changes or removes names of resources in some constraints only. */
  void renameInConstraints(
      Predicate<YamlNode.Mapping> isMeant, ReferenceRenamer.Renaming renaming) {
    ReferenceRenamer renamer = new ReferenceRenamer(renaming, constraintNames());
    setSection("constraints", renamer.rewriteConstraints(section("constraints"), isMeant));
    notes.addAll(renamer.notes());
  }

  /** Returns the names of the constraints that name a resource or tag. */
  public List<String> constraintsNaming(String id) {
    List<String> names = constraintNames();
    List<YamlNode> constraints = YamlNodes.items(section("constraints"));
    return IntStream.range(0, names.size())
        .filter(i -> ReferenceRenamer.namesIn(constraints.get(i)).contains(id))
        .mapToObj(names::get)
        .toList();
  }

  /** Returns the name of each constraint in the order of the file, also of those without an id. */
  public List<String> constraintNames() {
    Configuration configuration = configuration();
    List<String> names = new ArrayList<>();
    int locations = 0;
    int colocations = 0;
    int orders = 0;
    int tickets = 0;
    for (YamlNode constraint : YamlNodes.items(section("constraints"))) {
      switch (ConstraintKind.of(constraint)) {
        case LOCATION -> names.add(configuration.locations().get(locations++).id());
        case COLOCATION -> names.add(configuration.colocations().get(colocations++).id());
        case ORDER -> names.add(configuration.orders().get(orders++).id());
        case TICKET -> names.add(configuration.tickets().get(tickets++).id());
        case UNKNOWN -> names.add("");
      }
    }
    return names;
  }

  /** Reads the configuration as it is now; problems are reported when the change is complete. */
  public Configuration configuration() {
    return ClusterFileReader.read(root, new ProblemCollector(name), null).configuration();
  }

  public InputException unknownName(String found, String expected, Collection<String> known) {
    return problem(found, expected, SpellingSuggestion.hint(found, known));
  }

  public InputException problem(CharSequence found, String expected, @Nullable String suggestion) {
    return new InputException(name, found, expected, suggestion);
  }
}
