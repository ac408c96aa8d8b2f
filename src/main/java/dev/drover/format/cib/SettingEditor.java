package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.cib.SettingReader.SettingKind;
import dev.drover.format.xml.EditableElement;
import dev.drover.format.xml.XmlElement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Changes the setting sets of one kind in an element of a CIB. A cluster file shows sets without
 * conditions as one, so a value is changed in whichever of them has it.
 */
final class SettingEditor {
  /** The names of the elements that are setting sets. */
  static final String[] SETS = {
    "cluster_property_set", "instance_attributes", "meta_attributes", "utilization"
  };

  private final EditedCib cib;
  private final EditableElement owner;
  private final String setName;
  private final SettingKind kind;

  SettingEditor(EditedCib cib, EditableElement owner, String setName) {
    this.cib = cib;
    this.owner = owner;
    this.setName = setName;
    this.kind =
        switch (setName) {
          case "cluster_property_set" -> SettingKind.OPTIONS;
          case "meta_attributes" -> SettingKind.META;
          default -> SettingKind.OTHER;
        };
  }

  /** Applies the difference between two lists of sets. */
  void apply(List<XmlElement> before, List<XmlElement> after) throws InputException {
    if (before.equals(after)) {
      return;
    }
    boolean hasNamedSet = after.stream().anyMatch(set -> PcsIds.isNamedSet(owner, set));
    if (standForAllSets(before)
        && standForAllSets(after)
        && !hasNamedSet
        && !isDefaultsRemoval(after)) {
      changeValues(unconditionalSets(), valuesOf(before), valuesOf(after));
      return;
    }
    for (XmlElement set : before) {
      if (findById(after, set.id()).isEmpty()) {
        requireSet(set.id()).remove();
      }
    }
    EditableElement next = null;
    for (int i = after.size() - 1; i >= 0; i--) {
      XmlElement set = after.get(i);
      XmlElement former = findById(before, set.id()).orElse(null);
      if (former == null) {
        next = owner.addBefore(next, cib.addTree(owner, set));
      } else {
        changeSet(former, set);
        next = findSet(set.id()).orElse(next);
      }
    }
  }

  /** Returns whether the last set of defaults is removed, which users know by its id. */
  private boolean isDefaultsRemoval(List<XmlElement> after) {
    return after.isEmpty() && owner.is("rsc_defaults", "op_defaults");
  }

  /**
   * Returns whether sets only hold the combined values of the CIB's sets, whatever their ids. A
   * primitive with checks has two such sets, because a cluster file shows its checks apart.
   */
  private boolean standForAllSets(List<XmlElement> sets) {
    boolean mayHaveChecks = kind == SettingKind.META && owner.is("primitive", "template");
    return (sets.size() <= 1 || mayHaveChecks)
        && sets.stream().allMatch(set -> set.child("rule").isEmpty() && set.get("score") == null);
  }

  private static Optional<XmlElement> findById(List<XmlElement> sets, String id) {
    return sets.stream().filter(set -> set.id().equals(id)).findFirst();
  }

  private Optional<EditableElement> findSet(String id) {
    return owner.children(setName).stream()
        .filter(set -> cib.resolve(set).id().equals(id))
        .findFirst();
  }

  private EditableElement requireSet(String id) throws InputException {
    return findSet(id).orElseThrow(() -> cib.notInElement("the set `" + id + "`", owner));
  }

  private void changeSet(XmlElement before, XmlElement after) throws InputException {
    if (before.equals(after)) {
      return;
    }
    if (!before.child("rule").equals(after.child("rule"))
        || !before.attributes().equals(after.attributes())) {
      EditableElement set = requireSet(before.id());
      cib.requireUnshared(set);
      set.set("score", after.get("score"));
      set.children("rule").forEach(EditableElement::remove);
      for (XmlElement rule : after.children("rule").toList()) {
        set.addBefore(set.child("nvpair").orElse(null), cib.addTree(set, rule));
      }
    }
    boolean isImplied = findSet(before.id()).isEmpty() && before.child("rule").isEmpty();
    changeValues(
        isImplied ? unconditionalSets() : List.of(requireSet(before.id())),
        valuesOf(List.of(before)),
        valuesOf(List.of(after)));
  }

  private static Map<String, String> valuesOf(List<XmlElement> sets) {
    Map<String, String> values = new LinkedHashMap<>();
    sets.stream()
        .flatMap(set -> set.children("nvpair"))
        .forEach(pair -> values.put(pair.get("name", ""), pair.get("value", "")));
    return values;
  }

  private List<EditableElement> unconditionalSets() {
    return owner.children(setName).stream()
        .filter(set -> cib.resolve(set).child("rule").isEmpty())
        .toList();
  }

  private void changeValues(
      List<EditableElement> sets, Map<String, String> before, Map<String, String> after)
      throws InputException {
    for (String name : before.keySet()) {
      if (!after.containsKey(name) && !changePairs(sets, name, null)) {
        throw cib.notInElement("`" + name + "`", owner);
      }
    }
    EditableElement target = null;
    for (Map.Entry<String, String> entry : after.entrySet()) {
      String name = entry.getKey();
      if (entry.getValue().equals(before.get(name))) {
        continue;
      }
      if (owner.is("master") && kind == SettingKind.META && name.equals("promotable")) {
        throw cib.notInElement("`promotable`", owner);
      }
      if (!changePairs(sets, name, entry.getValue())) {
        target = target == null ? findOrAddTarget(sets) : target;
        addPair(target, name, entry.getValue());
      }
    }
  }

  /**
   * Changes a value in the sets without conditions.
   *
   * @param value null to remove it
   * @return false if none of them has it
   */
  boolean changeIfPresent(String name, @Nullable String value) throws InputException {
    return changePairs(unconditionalSets(), name, value);
  }

  /** Adds a value that none of the sets without conditions has. */
  void add(String name, String value) throws InputException {
    addPair(findOrAddTarget(unconditionalSets()), name, value);
  }

  private boolean changePairs(List<EditableElement> sets, String name, @Nullable String value)
      throws InputException {
    List<EditableElement> pairs = new ArrayList<>();
    for (EditableElement set : sets) {
      for (EditableElement pair : pairList(cib.resolve(set)).children("nvpair")) {
        if (kind.currentName(nameOf(pair)).equals(kind.currentName(name))) {
          cib.requireUnshared(set);
          pairs.add(pair);
        }
      }
    }
    for (EditableElement pair : pairs) {
      EditableElement list = pair.parent();
      if (value == null) {
        pair.remove();
      } else if (pair.get("id-ref") != null && list != null) {
        // The pair that it refers to belongs to another owner, and keeps its value.
        list.addBefore(pair, addPair(list, nameOf(pair), value));
        pair.remove();
      } else {
        cib.requireUnshared(pair);
        pair.set("value", spell(name, value));
      }
    }
    return !pairs.isEmpty();
  }

  private String nameOf(EditableElement pair) {
    return pair.get("name", cib.resolve(pair).get("name", ""));
  }

  /** Returns the parent of the pairs, which is an element of its own in very old CIBs. */
  private static EditableElement pairList(EditableElement set) {
    return set.child("attributes").orElse(set);
  }

  /** Returns the set for new values. Further sets of cluster options may belong to agents. */
  private EditableElement findOrAddTarget(List<EditableElement> sets) throws InputException {
    for (EditableElement set : sets) {
      boolean isConditional = set.child("rule").isPresent();
      if (!cib.isShared(set)
          && (kind != SettingKind.OPTIONS
              || isConditional
              || set.id().startsWith(PcsIds.CLUSTER_OPTIONS))) {
        return set;
      }
      if (cib.resolve(set).child("rule").isPresent()) {
        cib.requireUnshared(set);
      }
    }
    EditableElement set = cib.add(owner, XmlElement.of(setName));
    return owner.addBefore(owner.child("operations").orElse(null), set);
  }

  private EditableElement addPair(EditableElement set, String name, String value)
      throws InputException {
    return cib.add(
        pairList(set),
        XmlElement.of("nvpair").with("name", name).with("value", spell(name, value)));
  }

  private String spell(String name, String value) {
    return kind == SettingKind.META ? cib.schema().spell(name, value) : value;
  }
}
