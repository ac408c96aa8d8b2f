package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.configuration.ConfigurationWithTemplates;
import dev.drover.format.xml.EditableElement;
import dev.drover.format.xml.XmlElement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the difference between two configurations to the text of a CIB, and leaves the rest of
 * the text as it is.
 *
 * <p>Both configurations are written as XML and compared element by element. Whatever they lack or
 * simplify is the same in both, so it is never touched.
 */
public final class CibEditor {
  private static final String[] RESOURCES = {"primitive", "group", "clone", "master", "bundle"};

  /** Elements that occur at most once in their parent, and may hold more than a model knows. */
  private static final Set<String> SECTIONS =
      Set.of(
          "crm_config",
          "nodes",
          "resources",
          "constraints",
          "fencing-topology",
          "rsc_defaults",
          "op_defaults",
          "tags",
          "alerts",
          "operations");

  /**
   * A changed CIB.
   *
   * @param notes what has changed in addition to the difference
   */
  public record Result(String text, List<String> notes) {}

  private final EditedCib cib;
  private final Map<String, XmlElement> formerResources = new HashMap<>();
  private final Map<String, EditableElement> originalResources = new HashMap<>();

  private CibEditor(EditedCib cib) {
    this.cib = cib;
  }

  /**
   * Changes a valid CIB, and raises its {@code epoch} if anything differs.
   *
   * @param name the name of the CIB in problems
   * @param before the configuration in the CIB; it may lack parts, and have other ids for sets,
   *     operations and rules
   * @throws InputException if the change would affect another resource, or violate the schema
   */
  public static Result edit(
      String text, String name, ConfigurationWithTemplates before, ConfigurationWithTemplates after)
      throws IOException, InputException {
    EditedCib cib = new EditedCib(text, name);
    new CibEditor(cib)
        .apply(CibWriter.configurationElement(before), CibWriter.configurationElement(after));
    return new Result(cib.finish(), cib.notes());
  }

  private void apply(XmlElement before, XmlElement after) throws InputException {
    resourcesIn(before).forEach(resource -> formerResources.put(resource.id(), resource));
    cib.configuration()
        .selfAndDescendants()
        .filter(element -> element.is(RESOURCES))
        .forEach(resource -> originalResources.put(resource.id(), resource));
    Map<String, XmlElement> removed = new HashMap<>(formerResources);
    resourcesIn(after)
        .filter(resource -> isKept(resource, formerResources.get(resource.id())))
        .forEach(resource -> removed.remove(resource.id()));
    for (String id : removed.keySet()) {
      formerResources.remove(id);
      Objects.requireNonNull(originalResources.get(id)).remove();
    }
    changeChildren(cib.configuration(), before, after);
  }

  private static Stream<XmlElement> resourcesIn(XmlElement configuration) {
    return configuration.selfAndDescendants().filter(element -> element.is(RESOURCES));
  }

  private static boolean isKept(XmlElement resource, @Nullable XmlElement former) {
    return former != null && former.name().equals(resource.name());
  }

  private void change(EditableElement element, XmlElement before, XmlElement after)
      throws InputException {
    if (ElementMatcher.hasSameContent(before, after)) {
      return;
    }
    cib.requireUnshared(element);
    Set<String> names = new LinkedHashSet<>(after.attributes().keySet());
    names.addAll(before.attributes().keySet());
    names.remove("id");
    for (String name : names) {
      if (!Objects.equals(before.get(name), after.get(name))) {
        changeAttribute(element, name, after.get(name));
      }
    }
    if (!after.is("rule")) {
      changeChildren(element, before, after);
    }
  }

  private void changeAttribute(EditableElement element, String name, @Nullable String value)
      throws InputException {
    if (element.is("op") && !name.equals("interval")) {
      // A cluster file does not tell the attributes of an operation from its meta attributes.
      SettingEditor meta = new SettingEditor(cib, element, "meta_attributes");
      boolean isInMeta = meta.changeIfPresent(name, value);
      boolean needsMeta = value != null && !CibSchema.isKnown("op", name, value);
      if (value != null && needsMeta && !isInMeta) {
        meta.add(name, value);
      }
      if (needsMeta || (isInMeta && element.get(name) == null)) {
        element.set(name, null);
        return;
      }
    }
    if (element.is("rsc_order") && name.equals("kind")) {
      // The score is the former way to state the kind, and the schema allows only one of them.
      element.set("score", null);
    }
    cib.set(element, name, value);
  }

  private void changeChildren(EditableElement element, XmlElement before, XmlElement after)
      throws InputException {
    Set<String> names = new LinkedHashSet<>();
    Stream.concat(after.children().stream(), before.children().stream())
        .filter(child -> !child.is(RESOURCES))
        .forEach(child -> names.add(child.name()));
    changeMembers(element, after);
    for (String name : names) {
      List<XmlElement> formerChildren = before.children(name).toList();
      List<XmlElement> children = after.children(name).toList();
      if (formerChildren.equals(children)) {
        continue;
      }
      if (List.of(SettingEditor.SETS).contains(name)) {
        new SettingEditor(cib, element, name).apply(formerChildren, children);
      } else if (SECTIONS.contains(name)) {
        changeSection(element, name, before, after);
      } else {
        changeList(element, name, formerChildren, children);
      }
    }
  }

  private void changeSection(
      EditableElement parent, String name, XmlElement before, XmlElement after)
      throws InputException {
    EditableElement section = EditedCib.findOrAdd(parent, name);
    XmlElement empty = XmlElement.of(name);
    change(section, before.child(name).orElse(empty), after.child(name).orElse(empty));
    if (section.is("tags") && section.children("tag").isEmpty()) {
      // Earlier schemas require at least one tag.
      section.remove();
    }
  }

  /** Changes, adds and moves resources. They are found by id, because their parent may change. */
  private void changeMembers(EditableElement parent, XmlElement after) throws InputException {
    List<EditableElement> members = new ArrayList<>();
    for (XmlElement resource : after.children()) {
      if (resource.is(RESOURCES)) {
        XmlElement former = formerResources.get(resource.id());
        EditableElement original = originalResources.get(resource.id());
        if (former == null || original == null) {
          members.add(add(parent, resource));
        } else {
          if (!parent.equals(original.parent())) {
            parent.add(original);
          }
          change(original, former, resource);
          members.add(original);
        }
      }
    }
    sort(parent, members);
  }

  private void changeList(
      EditableElement parent, String name, List<XmlElement> before, List<XmlElement> after)
      throws InputException {
    Map<XmlElement, XmlElement> matches = ElementMatcher.match(before, after);
    Map<XmlElement, EditableElement> originals =
        ElementMatcher.locate(before, parent.children(name), cib);
    Set<XmlElement> kept = Collections.newSetFromMap(new IdentityHashMap<>());
    kept.addAll(matches.values());
    for (XmlElement former : before) {
      if (!kept.contains(former)) {
        requireOriginal(originals, former, parent).remove();
      }
    }
    List<EditableElement> elements = new ArrayList<>();
    for (XmlElement element : after) {
      XmlElement former = matches.get(element);
      if (former == null) {
        elements.add(add(parent, element));
      } else if (originals.containsKey(former) || !ElementMatcher.hasSameContent(former, element)) {
        EditableElement original = requireOriginal(originals, former, parent);
        change(original, former, element);
        elements.add(original);
      }
    }
    sort(parent, elements);
    if (name.equals("resource_set")) {
      // The schema requires the sets before the rules.
      Stream.concat(parent.children("rule").stream(), parent.children("lifetime").stream())
          .forEach(parent::add);
    }
  }

  private EditableElement requireOriginal(
      Map<XmlElement, EditableElement> originals, XmlElement former, EditableElement parent)
      throws InputException {
    EditableElement original = originals.get(former);
    if (original == null) {
      throw cib.notInElement("a <" + former.name() + ">", parent);
    }
    return original;
  }

  /** Adds an element with its descendants, among which may be resources that exist already. */
  private EditableElement add(EditableElement parent, XmlElement model) throws InputException {
    if (model.is("rule")) {
      return cib.addTree(parent, model);
    }
    XmlElement start = startTagOf(model);
    EditableElement element = cib.add(parent, start);
    if (model.is("op")) {
      for (Map.Entry<String, String> attribute : model.attributes().entrySet()) {
        if (start.get(attribute.getKey()) == null) {
          changeAttribute(element, attribute.getKey(), attribute.getValue());
        }
      }
    }
    changeChildren(element, start, model);
    return element;
  }

  /** Returns an element without children, and an operation as pcs begins it. */
  private static XmlElement startTagOf(XmlElement model) {
    if (!model.is("op")) {
      return new XmlElement(model.name(), model.attributes(), 0, 0);
    }
    String interval = model.get("interval", "0");
    return XmlElement.of("op")
        .with("id", model.id())
        .with("name", model.get("name"))
        .with("interval", interval.equals("0") ? "0s" : interval);
  }

  /** Moves those children that are not in the given order. */
  private static void sort(EditableElement parent, List<EditableElement> children) {
    for (int i = children.size() - 2; i >= 0; i--) {
      if (!children.get(i).isBefore(children.get(i + 1))) {
        parent.addBefore(children.get(i + 1), children.get(i));
      }
    }
  }
}
