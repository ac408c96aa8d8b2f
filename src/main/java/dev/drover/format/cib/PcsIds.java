package dev.drover.format.cib;

import dev.drover.format.xml.EditableElement;
import dev.drover.format.xml.XmlElement;
import org.jspecify.annotations.Nullable;

/** Builds the ids that pcs gives to the parts of resources, constraints and other elements. */
final class PcsIds {
  /** The id of the set with the cluster options. */
  static final String CLUSTER_OPTIONS = "cib-bootstrap-options";

  private PcsIds() {}

  /**
   * Proposes the id of a new element.
   *
   * @return null if the element keeps its id, because users have chosen it or refer to it
   */
  static @Nullable String propose(EditableElement parent, XmlElement element) {
    String prefix = parent.id();
    String id =
        switch (element.name()) {
          case "cluster_property_set" -> CLUSTER_OPTIONS;
          case "meta_attributes", "instance_attributes", "utilization" -> ofSet(parent, element);
          case "nvpair" -> prefix + "-" + element.get("name");
          case "op" -> ofOperation(parent, element);
          case "resource_set" -> element.id().matches(".*-set-\\d+") ? prefix + "_set" : null;
          case "rule" -> prefix + "-rule";
          case "expression", "date_expression" -> prefix + "-expr";
          case "rsc_expression" -> prefix + "-rsc";
          case "op_expression" -> prefix + "-op-" + element.get("name");
          case "date_spec" -> prefix + "-datespec";
          case "duration" -> prefix + "-duration";
          case "fencing-level" -> "fl-" + targetOf(element) + "-" + element.get("index");
          default -> null;
        };
    return id == null ? null : SettingWriter.validId(id.replaceAll("[^A-Za-z0-9_.-]", ""));
  }

  /** Returns whether a user has chosen the id of a set, which only sets of defaults can have. */
  static boolean isNamedSet(EditableElement parent, XmlElement set) {
    return parent.is("rsc_defaults", "op_defaults")
        && !set.id().matches("((resource|operation)-defaults(-\\d+)?)?");
  }

  private static @Nullable String ofSet(EditableElement parent, XmlElement set) {
    if (parent.is("node")) {
      return "nodes-" + parent.id() + (set.is("utilization") ? "-utilization" : "");
    }
    return isNamedSet(parent, set) ? null : parent.get("id", parent.name()) + "-" + set.name();
  }

  private static String ofOperation(EditableElement list, XmlElement operation) {
    EditableElement resource = list.parent();
    return "%s-%s-interval-%s"
        .formatted(
            resource == null ? "" : resource.id(),
            operation.get("name"),
            operation.get("interval"));
  }

  private static String targetOf(XmlElement level) {
    return level.get("target", level.get("target-pattern", level.get("target-attribute", "")));
  }
}
