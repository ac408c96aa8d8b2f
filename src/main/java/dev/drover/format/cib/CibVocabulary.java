package dev.drover.format.cib;

import dev.drover.format.SpellingSuggestion;
import dev.drover.format.xml.XmlElement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Warns about elements and attributes of a configuration that a CIB cannot have there, so that they
 * have no effect. Pacemaker's schema rejects them, but not every tool checks it.
 */
final class CibVocabulary {
  /**
   * Lists the attributes and the children of each element, separated by {@code |}. A {@code *}
   * means that the reader of the element checks them.
   */
  private static final String ELEMENTS =
      """
      configuration | | crm_config nodes resources constraints acls fencing-topology op_defaults \
      rsc_defaults alerts tags
      crm_config | | cluster_property_set
      op_defaults | | meta_attributes
      rsc_defaults | | meta_attributes
      cluster_property_set | id id-ref score | rule nvpair attributes
      meta_attributes | id id-ref score | rule nvpair attributes
      instance_attributes | id id-ref score | rule nvpair attributes
      utilization | id id-ref score | rule nvpair attributes
      attributes | | nvpair
      nvpair | id id-ref name value |
      nodes | | node
      node | id uname type score | instance_attributes utilization
      resources | | template primitive group clone master bundle
      template | id class provider type | operations meta_attributes instance_attributes utilization
      primitive | id class provider type template | operations meta_attributes instance_attributes \
      utilization
      group | id | meta_attributes instance_attributes primitive
      clone | id | meta_attributes instance_attributes primitive group
      master | id | meta_attributes instance_attributes primitive group
      bundle | id | meta_attributes instance_attributes docker podman rkt network storage primitive
      docker | image replicas replicas-per-host masters promoted-max run-command network options |
      podman | image replicas replicas-per-host masters promoted-max run-command network options |
      rkt | image replicas replicas-per-host masters promoted-max run-command network options |
      network | id ip-range-start control-port host-interface host-netmask add-host | port-mapping
      port-mapping | id port internal-port range |
      storage | | storage-mapping
      storage-mapping | id source-dir source-dir-root target-dir options |
      operations | id id-ref | op
      op | * | meta_attributes instance_attributes
      constraints | | *
      rsc_location | id rsc rsc-pattern role node score resource-discovery | resource_set rule lifetime
      rsc_colocation | id rsc rsc-role rsc-instance with-rsc with-rsc-role with-rsc-instance \
      node-attribute score influence | resource_set lifetime
      rsc_order | id first first-action first-instance then then-action then-instance kind score \
      symmetrical require-all | resource_set lifetime
      rsc_ticket | id rsc rsc-role rsc-instance ticket loss-policy | resource_set
      resource_set | id id-ref sequential require-all ordering action role score kind | resource_ref
      resource_ref | id |
      lifetime | id | rule
      rule | id id-ref score score-attribute boolean-op role | *
      expression | id attribute operation value type value-source |
      date_expression | id operation start end | date_spec duration
      date_spec | id hours minutes seconds monthdays weekdays yeardays months weeks years weekyears zone |
      duration | id hours minutes seconds days months weeks years |
      rsc_expression | id class provider type |
      op_expression | id name interval |
      fencing-topology | | fencing-level
      fencing-level | id target target-pattern target-attribute target-value index devices |
      tags | | tag
      tag | id | obj_ref
      obj_ref | id |
      """;

  /** Attributes that every element may have, because people and tools add them. */
  private static final Set<String> REMARKS = Set.of("description", "crm-debug-origin");

  private record ElementWords(List<String> attributes, List<String> children) {
    boolean hasAttribute(String name) {
      return attributes.contains("*") || attributes.contains(name) || REMARKS.contains(name);
    }

    boolean hasChild(XmlElement child) {
      return children.contains("*") || children.contains(child.name());
    }
  }

  private static final Map<String, ElementWords> WORDS = parse();

  private CibVocabulary() {}

  private static Map<String, ElementWords> parse() {
    Map<String, ElementWords> words = new HashMap<>();
    for (String line : ELEMENTS.lines().toList()) {
      String[] parts = line.split("\\|", -1);
      words.put(parts[0].strip(), new ElementWords(split(parts[1]), split(parts[2])));
    }
    return words;
  }

  private static List<String> split(String words) {
    return words.isBlank() ? List.of() : List.of(words.strip().split("\\s+"));
  }

  /** Returns the attributes and children that an element cannot have. */
  static List<String> findUnknown(XmlElement element) {
    ElementWords words = WORDS.get(element.name());
    return words == null
        ? List.of()
        : Stream.concat(
                element.attributes().keySet().stream()
                    .filter(name -> !words.hasAttribute(name))
                    .map(name -> "`" + name + "`"),
                element.children().stream()
                    .filter(child -> !words.hasChild(child))
                    .map(XmlElement::toString))
            .toList();
  }

  /** Checks an element with its descendants, but not below unknown ones. */
  static void check(XmlElement element, CibDocument document) {
    ElementWords words = WORDS.get(element.name());
    if (words == null) {
      return;
    }
    for (String attribute : element.attributes().keySet()) {
      if (!words.hasAttribute(attribute)) {
        document.addWarning(
            element,
            attribute,
            "one of the attributes of <%s>: %s"
                .formatted(element.name(), String.join(", ", words.attributes())),
            SpellingSuggestion.hint(attribute, words.attributes()));
      }
    }
    for (XmlElement child : element.children()) {
      if (words.hasChild(child)) {
        check(child, document);
      } else {
        document.addWarning(
            child,
            "<" + child.name() + ">",
            "one of the elements in <%s>: %s"
                .formatted(element.name(), String.join(", ", words.children())),
            SpellingSuggestion.hint(child.name(), words.children()));
      }
    }
  }
}
