package dev.drover.format.cib;

import dev.drover.format.xml.EditableElement;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.DurationParser;
import dev.drover.model.Role;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the same element in different versions of a list. Operations, rules and some other elements
 * have no ids in a cluster file, so their content identifies them.
 */
final class ElementMatcher {
  private ElementMatcher() {}

  /** Maps each element after a change to what it was before. New elements are missing. */
  static Map<XmlElement, XmlElement> match(List<XmlElement> before, List<XmlElement> after) {
    Map<XmlElement, XmlElement> matches = new IdentityHashMap<>();
    List<XmlElement> unmatched = new ArrayList<>(before);
    List<BiPredicate<XmlElement, XmlElement>> criteria =
        List.of(
            (one, other) -> hasSameKey(one, other) && hasSameContent(one, other),
            (one, other) -> !isPositional(one) && hasSameKey(one, other),
            ElementMatcher::isSimilar,
            (one, other) -> one.is("resource_set") || one.is("op") && hasSame("name", one, other));
    for (BiPredicate<XmlElement, XmlElement> criterion : criteria) {
      for (XmlElement element : after) {
        for (int i = 0; i < unmatched.size() && !matches.containsKey(element); i++) {
          if (criterion.test(unmatched.get(i), element)) {
            matches.put(element, unmatched.remove(i));
          }
        }
      }
    }
    return matches;
  }

  /** Maps the elements before a change to those in the CIB. Implied elements are missing. */
  static Map<XmlElement, EditableElement> locate(
      List<XmlElement> before, List<EditableElement> originals, EditedCib cib) {
    Map<XmlElement, EditableElement> located = new IdentityHashMap<>();
    List<EditableElement> remaining = new ArrayList<>(originals);
    List<String> keys = new ArrayList<>();
    originals.forEach(each -> keys.add(key(each.name(), cib.resolve(each).attributes())));
    for (XmlElement element : before) {
      String key = key(element.name(), element.attributes());
      int index = keys.indexOf(key);
      if (index < 0 && element.is("op")) {
        // The role may be among the meta attributes.
        index = keys.indexOf(operationKey(element.attributes(), null));
      }
      if (index >= 0 && (!isPositional(element) || before.size() == originals.size())) {
        keys.remove(index);
        located.put(element, remaining.remove(index));
      }
    }
    return located;
  }

  private static boolean isPositional(XmlElement element) {
    return element.is("rule", "resource_set");
  }

  private static boolean hasSameKey(XmlElement one, XmlElement other) {
    return key(one.name(), one.attributes()).equals(key(other.name(), other.attributes()));
  }

  private static String key(String element, Map<String, String> attributes) {
    return switch (element) {
      case "rule", "resource_set" -> "";
      case "op" -> operationKey(attributes, attributes.get("role"));
      case "node" -> attributes.getOrDefault("uname", attributes.getOrDefault("id", ""));
      case "attribute" -> attributes.getOrDefault("name", "");
      case "fencing-level" ->
          Stream.of(
                  "target",
                  "target-pattern",
                  "target-attribute",
                  "target-value",
                  "index",
                  "devices")
              .map(name -> attributes.getOrDefault(name, "").replace(" ", ""))
              .toList()
              .toString();
      case "port-mapping", "storage-mapping" -> withoutId(attributes).toString();
      default -> attributes.getOrDefault("id", "");
    };
  }

  private static String operationKey(Map<String, String> attributes, @Nullable String role) {
    return attributes.get("name")
        + " "
        + intervalMillis(attributes)
        + " "
        + (role == null ? "" : Role.parse(role).map(Role::label).orElse(role));
  }

  private static long intervalMillis(Map<String, String> operation) {
    return DurationParser.parseMillisOrZero(operation.getOrDefault("interval", "0"));
  }

  private static boolean isSimilar(XmlElement one, XmlElement other) {
    return switch (one.name()) {
      case "op" -> hasSame("name", one, other) && hasSame("role", one, other);
      case "resource_set" -> one.children().stream().anyMatch(other.children()::contains);
      case "rule" -> hasSameChildren(one, other);
      default -> false;
    };
  }

  private static boolean hasSame(String attribute, XmlElement one, XmlElement other) {
    return one.get(attribute, "").equalsIgnoreCase(other.get(attribute, ""));
  }

  /** Returns whether two elements differ at most in the ids that a cluster file does not have. */
  static boolean hasSameContent(XmlElement one, XmlElement other) {
    if (!one.is("op", "rule", "resource_set")
        && !one.name().matches(".*expression|date_spec|duration")) {
      return one.equals(other);
    }
    return one.name().equals(other.name())
        && withoutId(one.attributes()).equals(withoutId(other.attributes()))
        && hasSameChildren(one, other);
  }

  private static boolean hasSameChildren(XmlElement one, XmlElement other) {
    boolean isSame = one.children().size() == other.children().size();
    for (int i = 0; isSame && i < one.children().size(); i++) {
      isSame = hasSameContent(one.children().get(i), other.children().get(i));
    }
    return isSame;
  }

  private static Map<String, String> withoutId(Map<String, String> attributes) {
    Map<String, String> others = new TreeMap<>(attributes);
    others.remove("id");
    return others;
  }
}
