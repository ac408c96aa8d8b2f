package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Turns resources into clones, and back. */
public final class CloneChanges {
  private final ClusterDocument document;

  public CloneChanges(ClusterDocument document) {
    this.document = document;
  }

  /** The words that ask for a clone. */
  public enum Style {
    CLONE("-clone"),
    PROMOTABLE("-clone"),
    /** A promotable clone as {@code pcs} 0.9 names it. */
    MASTER("-master");

    private final String suffix;

    Style(String suffix) {
      this.suffix = suffix;
    }
  }

  /** A clone that a command asks for. */
  record Request(String name, Map<String, String> options) {}

  /**
   * Turns a resource into a clone. Constraints on the resource then apply to the clone.
   *
   * @param words the name of the clone, if it is not the default one, and options
   */
  public void create(String name, List<String> words, Style style) throws InputException {
    YamlNode.Mapping resource = document.resource(name);
    Request request = parse(name, words, style);
    document.addSubject(name);
    if (exists(name, request)) {
      return;
    }
    YamlNode.Mapping parent = document.parent(name);
    if (parent != null || !List.of("primitive", "group").contains(ResourceTree.kind(resource))) {
      String outer = parent == null ? name : ResourceTree.name(parent);
      throw document.problem(
          name,
          "a primitive or group that is not a member of another resource",
          parent != null && ResourceTree.kind(parent).equals("group")
              ? "clone `%1$s`, or run `drover resource group remove %1$s %2$s` first"
                  .formatted(outer, name)
              : "use `drover resource meta %s` to change its options".formatted(outer));
    }
    document.replaceResource(name, List.of(cloneOf(resource, request)));
    document.renameInConstraints(
        constraint ->
            Stream.of("locate", "colocate", "order").anyMatch(constraint.entries()::containsKey),
        each -> each.equals(name) ? request.name() : each);
    for (String id : document.constraintsNaming(name)) {
      document.addNote(
          "warning: the constraint `%s` still names `%s`, not its clone".formatted(id, name));
    }
  }

  Request parse(String resource, List<String> words, Style style) throws InputException {
    boolean hasName =
        !words.isEmpty() && !words.get(0).contains("=") && !words.get(0).equals("meta");
    List<String> settings =
        new ArrayList<>(style == Style.CLONE ? List.of() : List.of("promotable=true"));
    words.stream()
        .skip(hasName ? 1 : 0)
        .filter(word -> !word.equals("meta"))
        .forEach(settings::add);
    return new Request(
        hasName ? words.get(0) : resource + style.suffix,
        document.parseOptions(settings, ResourceChanges.optionScopes()));
  }

  /** Returns whether a resource is in the requested clone already. */
  boolean exists(String resource, Request request) {
    YamlNode.Mapping parent = document.parent(resource);
    if (parent == null
        || !ResourceTree.kind(parent).equals("clone")
        || !ResourceTree.name(parent).equals(request.name())) {
      return false;
    }
    YamlNode options = YamlNodes.get(parent, "options");
    return Objects.equals(options, SettingChanges.apply(options, request.options()));
  }

  /** Returns a clone of a resource, which need not be part of the file. */
  YamlNode.Mapping cloneOf(YamlNode.Mapping resource, Request request) throws InputException {
    if (document.resourceNames().contains(request.name())) {
      throw document.problem(request.name(), "a name that no other resource has", null);
    }
    YamlNode.Mapping clone =
        ResourceChanges.with(
            YamlNodes.texts(Map.of("clone", request.name())),
            "options",
            SettingChanges.apply(null, request.options()));
    return YamlNodes.with(clone, "of", resource);
  }

  /**
   * Turns a clone into what it contains. Constraints on the clone then apply to that.
   *
   * @param name the clone, or a resource in it
   */
  public void remove(String name) throws InputException {
    YamlNode.Mapping resource = document.resource(name);
    YamlNode.Mapping clone =
        ResourceTree.kind(resource).equals("clone") ? resource : document.enclosingClone(name);
    if (clone == null) {
      document.addNote("`%s` is not cloned".formatted(name));
      return;
    }
    String cloneName = ResourceTree.name(clone);
    YamlNode content = ResourceTree.members(clone).get(0);
    String contentName = ResourceTree.name(content);
    if (!name.equals(cloneName) && !name.equals(contentName)) {
      document.addNote("the whole group `%s` is no longer cloned".formatted(contentName));
    }
    for (String id : document.constraintsNaming(cloneName)) {
      document.addNote("the constraint `%s` now names `%s`".formatted(id, contentName));
    }
    document.addSubject(cloneName);
    document.replaceResource(cloneName, List.of(content));
    document.rename(each -> each.equals(cloneName) ? contentName : each);
  }
}
