package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A primitive that a command creates, alone or in a group, clone or bundle.
 *
 * @param words parameters, then keywords such as {@code op}, {@code meta} and {@code clone} with
 *     their words
 * @param advice applies where the words say nothing
 * @param group the place that options select; null if there are none
 */
public record NewResource(
    String name,
    String agent,
    WordSections words,
    AgentAdvice advice,
    boolean isDisabled,
    @Nullable GroupPlace group)
    implements ConfigurationEdit {
  /**
   * A place in a group.
   *
   * @param neighbour the member next to it; null for the end of the group
   */
  public record GroupPlace(String group, @Nullable String neighbour, boolean isAfter) {
    private static GroupPlace parse(List<String> words) {
      if (words.size() == 1) {
        return new GroupPlace(words.get(0), null, false);
      }
      if (words.size() == 3 && List.of("before", "after").contains(words.get(1))) {
        return new GroupPlace(words.get(0), words.get(2), words.get(1).equals("after"));
      }
      throw new InvalidWordsException(
          "group " + String.join(" ", words), "`group NAME` or `group NAME before RESOURCE`");
    }
  }

  /** Divides the words of {@code resource create}. */
  public static WordSections divide(@Nullable List<String> words) {
    return new WordSections(
        words, "op", "meta", "clone", "promotable", "master", "group", "bundle");
  }

  @Override
  public void apply(ClusterDocument document) throws InputException {
    List<String> places =
        new ArrayList<>(words.present("clone", "promotable", "master", "group", "bundle"));
    if (group != null) {
      places.add("--group");
    }
    if (places.size() > 1) {
      throw new InvalidWordsException(
          String.join("` and `", places),
          "only one of them",
          "to clone a group, run `drover resource clone GROUP` afterwards");
    }
    Map<String, String> options =
        document.parseOptions(words.after("meta"), ResourceChanges.optionScopes());
    String place = places.isEmpty() ? "" : places.get(0);
    switch (place) {
      case "clone", "promotable", "master" -> addAsClone(document, options, place);
      case "group", "--group" ->
          addToGroup(
              document,
              primitive(options, isDisabled),
              group == null ? GroupPlace.parse(words.after(place)) : group);
      case "bundle" -> addToBundle(document, primitive(options, isDisabled));
      default -> {
        YamlNode.Mapping primitive = primitive(options, isDisabled);
        if (!exists(document, primitive, true)) {
          document.append("resources", primitive);
        }
      }
    }
    if (advice.isMissing() && !AgentId.parse(agent).isFenceDevice()) {
      document.addNote(
          "warning: the metadata of `%s` are unavailable, so its recommended timeouts and monitors are not set"
              .formatted(agent));
    }
    document.addSubject(name);
  }

  private void addAsClone(ClusterDocument document, Map<String, String> options, String keyword)
      throws InputException {
    CloneChanges clones = new CloneChanges(document);
    CloneChanges.Request request =
        clones.parse(
            name,
            words.after(keyword),
            CloneChanges.Style.valueOf(keyword.toUpperCase(Locale.ROOT)));
    OptionCatalogue catalogue = OptionCatalogue.load();
    for (String option : List.copyOf(options.keySet())) {
      if (catalogue.find(option, OptionScope.CLONE).isPresent()
          && catalogue.find(option, OptionScope.RESOURCE).isEmpty()) {
        SettingWords.put(request.options(), option, Objects.requireNonNull(options.remove(option)));
        document.addNote("`%s` is set on the clone `%s`".formatted(option, request.name()));
      }
    }
    if (isDisabled) {
      request.options().put(ResourceModeChanges.TARGET_ROLE, ResourceModeChanges.STOPPED);
    }
    YamlNode.Mapping primitive = primitive(options, false);
    if (!exists(document, primitive, clones.exists(name, request))) {
      document.append("resources", clones.cloneOf(primitive, request));
    }
  }

  private void addToGroup(ClusterDocument document, YamlNode.Mapping primitive, GroupPlace place)
      throws InputException {
    if (!exists(document, primitive, isIn(document, place.group()))) {
      new ResourceChanges(document)
          .addToGroup(place.group(), List.of(primitive), place.neighbour(), place.isAfter());
    }
  }

  private void addToBundle(ClusterDocument document, YamlNode.Mapping primitive)
      throws InputException {
    List<String> names = words.after("bundle");
    if (names.size() != 1) {
      throw new InvalidWordsException("bundle " + String.join(" ", names), "`bundle NAME`");
    }
    if (exists(document, primitive, isIn(document, names.get(0)))) {
      return;
    }
    YamlNode.Mapping bundle = document.resource(names.get(0));
    if (!ResourceTree.kind(bundle).equals("bundle") || YamlNodes.get(bundle, "of") != null) {
      throw document.problem(names.get(0), "a bundle without a resource inside", null);
    }
    new ResourceChanges(document).replace(bundle, ResourceChanges.with(bundle, "of", primitive));
  }

  private boolean isIn(ClusterDocument document, String container) {
    YamlNode.Mapping parent = document.parent(name);
    return parent != null && ResourceTree.name(parent).equals(container);
  }

  /**
   * Returns whether the same command has created the resource already.
   *
   * @param isInPlace whether a resource of this name is where the command would put it
   * @throws InputException if another resource has the name
   */
  private boolean exists(ClusterDocument document, YamlNode.Mapping primitive, boolean isInPlace)
      throws InputException {
    if (!document.resourceNames().contains(name)) {
      return false;
    }
    if (isInPlace
        && ComparableContent.ofPrimitive(primitive)
            .equals(ComparableContent.ofPrimitive(document.resource(name)))) {
      return true;
    }
    throw document.problem(
        name,
        "a name that no other resource has",
        "use `drover resource update %s` to change that resource".formatted(name));
  }

  private YamlNode.Mapping primitive(Map<String, String> options, boolean isStopped) {
    if (isStopped) {
      options.put(ResourceModeChanges.TARGET_ROLE, ResourceModeChanges.STOPPED);
    }
    if (advice.providesUnfencing()) {
      options.putIfAbsent("provides", "unfencing");
    }
    YamlNode.Mapping primitive =
        YamlNodes.with(YamlNodes.texts(Map.of("primitive", name)), "agent", YamlNodes.text(agent));
    primitive = ResourceChanges.with(primitive, "options", SettingChanges.apply(null, options));
    primitive =
        ResourceChanges.with(
            primitive, "parameters", SettingChanges.apply(null, SettingWords.parse(words.first())));
    return ResourceChanges.with(
        primitive,
        "operations",
        OperationChanges.create(advice.complete(OperationChanges.parse(words.after("op")))));
  }
}
