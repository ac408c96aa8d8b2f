package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.UniqueName;
import dev.drover.format.xml.EditableElement;
import dev.drover.format.xml.XmlElement;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A CIB while it is changed. Keeps its ids unique, its references intact and its schema valid. */
final class EditedCib {
  private static final String EDIT_BY_HAND = "change the file in an editor";

  /** Elements whose id refers to another element, or is no id in the sense of XML. */
  private static final String[] WITHOUT_OWN_ID = {"resource_ref", "obj_ref", "role", "node"};

  private final String name;
  private final String originalText;
  private final EditableElement root;
  private final EditableElement configuration;
  private final Map<String, EditableElement> elementsById = new HashMap<>();
  private final Map<String, EditableElement> referrersById = new HashMap<>();
  private final List<String> notes = new ArrayList<>();
  private CibSchema schema;

  EditedCib(String text, String name) throws IOException, InputException {
    this.name = name;
    originalText = text;
    root = EditableElement.parse(text, name);
    configuration = findOrAdd(root, "configuration");
    schema = CibSchema.parse(root.get("validate-with", ""));
    elementsWithOwnId().forEach(element -> elementsById.putIfAbsent(element.id(), element));
    configuration
        .selfAndDescendants()
        .filter(element -> element.get("id-ref") != null)
        .forEach(element -> referrersById.putIfAbsent(element.get("id-ref", ""), element));
  }

  private Stream<EditableElement> elementsWithOwnId() {
    return configuration
        .selfAndDescendants()
        .filter(element -> !element.id().isEmpty() && !element.is(WITHOUT_OWN_ID));
  }

  EditableElement configuration() {
    return configuration;
  }

  CibSchema schema() {
    return schema;
  }

  /** Returns what has changed in addition to what was asked for. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  static EditableElement findOrAdd(EditableElement parent, String childName) {
    return parent.child(childName).orElseGet(() -> parent.add(EditableElement.named(childName)));
  }

  /** Returns the element that an {@code id-ref} names, or else the element itself. */
  EditableElement resolve(EditableElement element) {
    return elementsById.getOrDefault(element.get("id-ref", ""), element);
  }

  /** Returns whether an {@code id-ref} makes an element a part of several others. */
  boolean isShared(EditableElement element) {
    return findReferrer(element) != null;
  }

  private @Nullable EditableElement findReferrer(EditableElement element) {
    for (EditableElement each = resolve(element); each != null; each = each.parent()) {
      EditableElement referrer = each.is(WITHOUT_OWN_ID) ? null : referrersById.get(each.id());
      if (referrer != null) {
        return referrer;
      }
    }
    return null;
  }

  /** Rejects the change of an element if it would change another owner, too. */
  void requireUnshared(EditableElement element) throws InputException {
    EditableElement referrer = findReferrer(element);
    if (referrer != null) {
      EditableElement shared = resolve(referrer);
      throw problem(
          "a change of `%s`, which `%s` and `%s` share by `id-ref`"
              .formatted(shared.id(), ownerOf(shared), ownerOf(referrer)),
          "a change that affects only one of them",
          "replace the `id-ref` with a copy, or change the shared element in an editor");
    }
  }

  /** Returns the id of the resource, constraint or node that contains an element. */
  private static String ownerOf(EditableElement element) {
    EditableElement parent = element.parent();
    if (parent == null) {
      return element.name();
    }
    boolean isPart = parent.is("operations", "op", "rule") || parent.is(SettingEditor.SETS);
    return isPart ? ownerOf(parent) : parent.get("uname", parent.get("id", parent.name()));
  }

  /** Sets an attribute in the words of the schema, or removes it if the value is null. */
  void set(EditableElement element, String attribute, @Nullable String value)
      throws InputException {
    if (value != null && !CibSchema.isKnown(element.name(), attribute, value)) {
      throw problem(
          attribute + "=" + value,
          "what Pacemaker's schema allows in <%s>".formatted(element.name()),
          attribute.equals("id")
              ? "begin with a letter, and use only letters, digits, `_`, `.` and `-`"
              : "convert the CIB to a cluster file with `drover config convert`");
    }
    CibSchema needed =
        value == null ? null : schema.findUpgradeFor(element.name(), attribute, value).orElse(null);
    if (needed != null) {
      String part = attribute.equals("id") ? "<" + element.name() + ">" : attribute + "=" + value;
      upgrade(needed, part);
    }
    element.set(attribute, value == null ? null : schema.spell(attribute, value));
  }

  /** Raises the schema as pcs does. Only Pacemaker can convert a CIB to another major version. */
  private void upgrade(CibSchema needed, String part) throws InputException {
    if (needed.major() != schema.major()) {
      throw problem(
          "`%s`, which needs the schema %s".formatted(part, needed),
          "what the schema %s of this CIB allows".formatted(schema),
          "upgrade the CIB with `pcs -f %s cluster cib-upgrade`".formatted(name));
    }
    notes.add("raised the schema of the CIB to %s, which `%s` needs".formatted(needed, part));
    schema = needed;
    root.set("validate-with", needed.toString());
  }

  /** Adds an element with its descendants, and returns it. */
  EditableElement addTree(EditableElement parent, XmlElement model) throws InputException {
    EditableElement element = add(parent, model);
    for (XmlElement child : model.children()) {
      addTree(element, child);
    }
    return element;
  }

  /** Adds an element without its children, and returns it. */
  EditableElement add(EditableElement parent, XmlElement model) throws InputException {
    EditableElement element = parent.add(EditableElement.named(model.name()));
    String proposal = PcsIds.propose(parent, model);
    if (proposal != null) {
      set(element, "id", unusedId(proposal));
    } else if (model.get("id") != null && !model.is("operations")) {
      if (!element.is(WITHOUT_OWN_ID)) {
        requireUnusedId(model.id());
      }
      set(element, "id", model.id());
    }
    if (!element.id().isEmpty() && !element.is(WITHOUT_OWN_ID)) {
      elementsById.put(element.id(), element);
    }
    for (Map.Entry<String, String> attribute : model.attributes().entrySet()) {
      // Since version 4, only the outermost rule of a location has a score.
      boolean isFormerScore =
          schema.major() >= 4
              && model.is("rule")
              && !parent.is("rsc_location")
              && attribute.getKey().equals("score");
      if (!attribute.getKey().equals("id") && !isFormerScore) {
        set(element, attribute.getKey(), attribute.getValue());
      }
    }
    return element;
  }

  private String unusedId(String proposal) {
    return UniqueName.of(proposal, 1, id -> findPresent(id) == null);
  }

  private void requireUnusedId(String id) throws InputException {
    EditableElement other = findPresent(id);
    if (other != null) {
      throw problem(id, "an id that no <%s> has yet".formatted(other.name()), null);
    }
  }

  private @Nullable EditableElement findPresent(String id) {
    EditableElement element = elementsById.get(id);
    for (EditableElement each = element; each != null; each = each.parent()) {
      if (each.equals(root)) {
        return element;
      }
    }
    return null;
  }

  /** Returns the changed text with a higher {@code epoch}, or the original if nothing differs. */
  String finish() throws InputException {
    removeDanglingReferences();
    if (root.toText().equals(originalText)) {
      return originalText;
    }
    String epoch = root.get("epoch", "").strip();
    root.set(
        "epoch",
        epoch.matches("\\d+") ? new BigInteger(epoch).add(BigInteger.ONE).toString() : "1");
    return root.toText();
  }

  private void removeDanglingReferences() throws InputException {
    Set<String> removedIds = new HashSet<>(elementsById.keySet());
    removedIds.removeAll(elementsWithOwnId().map(EditableElement::id).collect(Collectors.toSet()));
    for (EditableElement element : configuration.selfAndDescendants().toList()) {
      if (removedIds.contains(element.get("id-ref", ""))) {
        throw problem(
            "the removal of `%s`, which `%s` uses by `id-ref`"
                .formatted(element.get("id-ref"), ownerOf(element)),
            "a change that leaves `%s` as it is".formatted(ownerOf(element)),
            "replace the `id-ref` with a copy first");
      }
      if (element.is("acl_permission") && removedIds.contains(element.get("reference", ""))) {
        notes.add(
            "removed the permission %s, which refers to %s"
                .formatted(element.id(), element.get("reference")));
        element.remove();
      }
      if (element.is("obj_ref") && removedIds.contains(element.id())) {
        removeFromTag(element);
      }
    }
  }

  private void removeFromTag(EditableElement reference) throws InputException {
    EditableElement tag = reference.parent();
    if (tag != null && tag.children("obj_ref").size() == 1) {
      throw problem(
          "the removal of `%s`, the only member of the tag `%s`"
              .formatted(reference.id(), tag.id()),
          "a tag with members",
          "remove the tag first");
    }
    notes.add("removed %s from the tag %s".formatted(reference.id(), ownerOf(reference)));
    reference.remove();
  }

  /** Returns the problem that a part is not where it would be changed. */
  InputException notInElement(String part, EditableElement owner) {
    String template = owner.get("template");
    return template == null
        ? problem(
            new Prose("a change of %s, which %s only implies".formatted(part, owner)),
            "a part that is written in this element",
            EDIT_BY_HAND)
        : problem(
            "a change of %s, which `%s` has from the template `%s`"
                .formatted(part, owner.id(), template),
            "a change that affects no other resource",
            EDIT_BY_HAND);
  }

  InputException problem(CharSequence found, String expected, @Nullable String suggestion) {
    return new InputException(name, found, expected, suggestion);
  }
}
