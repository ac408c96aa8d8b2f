package dev.drover.format.report;

import dev.drover.format.report.AssessmentReport.InheritedProperties;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import dev.drover.model.status.OcfExitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the list of resources with their members. */
final class ResourceSection {
  private final AssessmentQueries queries;
  private final InheritedProperties inherited;

  ResourceSection(AssessmentQueries queries, InheritedProperties inherited) {
    this.queries = queries;
    this.inherited = inherited;
  }

  /** Writes the complete list with its heading. */
  static void write(AssessmentQueries queries, BulletList out) {
    ResourceSection section = new ResourceSection(queries, InheritedProperties.NONE);
    List<ResourceAssessment> shownResources =
        queries.assessment().resources().stream().filter(section::isShown).toList();
    out.openList("Full List of Resources");
    if (shownResources.isEmpty()) {
      out.addItem("No resources");
    }
    shownResources.forEach(resource -> section.write(resource, out));
    out.closeList();
  }

  private boolean isShown(ResourceAssessment resource) {
    return !isGuestConnection(resource) && (!resource.removed() || queries.isFullyActive(resource));
  }

  /**
   * Returns whether a resource is the configured connection to a guest node. Reports omit it,
   * because the container implies it.
   */
  private boolean isGuestConnection(ResourceAssessment resource) {
    return resource.kind() == ResourceKind.PRIMITIVE
        && !resource.removed()
        && queries.assessment().nodes().stream()
            .anyMatch(node -> node.kind() == NodeKind.GUEST && node.name().equals(resource.id()));
  }

  /** Writes a resource and its members. */
  void write(ResourceAssessment resource, BulletList out) {
    switch (resource.kind()) {
      case PRIMITIVE -> out.addItem(new PrimitiveLine(queries, inherited).format(resource));
      case GROUP -> {
        out.openList(
            "Resource Group: " + resource.id() + attributeText(resource, new ArrayList<>()));
        ResourceSection members = forMembersOf(resource);
        resource.members().forEach(member -> members.write(member, out));
        out.closeList();
      }
      case CLONE -> {
        List<String> attributes = new ArrayList<>();
        if (resource.promotable()) {
          attributes.add("promotable");
        }
        if (resource.unique()) {
          attributes.add("unique");
        }
        String cloned =
            resource.members().isEmpty() ? "" : " [" + resource.members().get(0).baseName() + "]";
        out.openList("Clone Set: " + resource.id() + cloned + attributeText(resource, attributes));
        new CloneSection(queries, resource).write(out, forMembersOf(resource));
        out.closeList();
      }
      case BUNDLE -> writeBundle(resource, out);
    }
  }

  private ResourceSection forMembersOf(ResourceAssessment resource) {
    return new ResourceSection(queries, inherited.forMembersOf(resource));
  }

  private String attributeText(ResourceAssessment resource, List<String> attributes) {
    boolean promotable = inherited.promotable() || resource.promotable();
    if (resource.targetRole() == Role.STOPPED
        || (resource.targetRole() == Role.UNPROMOTED && promotable)) {
      attributes.add("disabled");
    }
    if (resource.maintenance()) {
      attributes.add("maintenance");
    } else if (!resource.managed()) {
      attributes.add("unmanaged");
    }
    return attributes.isEmpty() ? "" : " (" + String.join(", ", attributes) + ")";
  }

  private void writeBundle(ResourceAssessment resource, BulletList out) {
    BundleAssessment bundle = resource.bundle();
    if (bundle == null) {
      throw new IllegalArgumentException(
          "bundle " + resource.id() + " without a description of its parts");
    }
    String set = bundle.replicas().size() > 1 ? " set" : "";
    String unique = resource.unique() ? " (unique)" : "";
    String management;
    if (resource.maintenance()) {
      management = " (maintenance)";
    } else if (resource.managed()) {
      management = "";
    } else {
      management = " (unmanaged)";
    }
    out.openList(
        "Container bundle%s: %s [%s]%s%s"
            .formatted(set, resource.id(), bundle.image(), unique, management));
    Map<String, ResourceAssessment> parts = new HashMap<>();
    resource.primitives().forEach(part -> parts.put(part.id(), part));
    PrimitiveLine line = new PrimitiveLine(queries, inherited.forMembersOf(resource));
    for (BundleAssessment.Replica replica : bundle.replicas()) {
      ResourceAssessment container = parts.get(replica.container());
      ResourceAssessment service =
          replica.service() == null ? container : parts.get(replica.service());
      if (container == null || service == null) {
        throw new IllegalArgumentException(
            "bundle " + resource.id() + " lacks a part of replica " + replica.number());
      }
      String name = replica.connection() == null ? replica.container() : replica.connection();
      String shownResources = replica.ip() == null ? name : name + " (" + replica.ip() + ")";
      out.addItem(line.format(service, shownResources, container.currentNode()));
    }
    out.closeList();
  }

  /** Writes the line of one primitive with its agent, state, node and flags. */
  private static final class PrimitiveLine {
    private static final String MONITORING = "Monitoring";

    private final AssessmentQueries queries;
    private final InheritedProperties inherited;

    PrimitiveLine(AssessmentQueries queries, InheritedProperties inherited) {
      this.queries = queries;
      this.inherited = inherited;
    }

    /** Writes a primitive with its own name and node. */
    String format(ResourceAssessment resource) {
      String node =
          resource.currentNode() != null ? resource.currentNode() : resource.pendingNode();
      return format(
          resource,
          inherited.unique() || resource.unique() ? resource.displayName() : resource.baseName(),
          node);
    }

    /**
     * Writes a primitive with another name or node.
     *
     * @param shownNode null if there is none
     */
    String format(ResourceAssessment resource, String name, @Nullable String shownNode) {
      String node = shownNode != null ? shownNode : resource.lockedTo();
      if (resource.activeOn().size() > 1) {
        node = null;
      }
      StringBuilder line =
          new StringBuilder(name).append("\t(").append(resource.agent()).append("):\t");
      line.append(resource.removed() ? " ORPHANED" : "").append(' ').append(stateText(resource));
      if (node != null) {
        line.append(' ').append(node);
      }
      line.append(failedProbeText(resource, node));
      List<String> flags = flags(resource, node);
      if (!flags.isEmpty()) {
        line.append(" (").append(String.join(", ", flags)).append(')');
      }
      if (resource.activeOn().size() > 1) {
        line.append(" [ ").append(String.join(" ", resource.roles().keySet())).append(" ]");
      }
      return line.toString();
    }

    private String stateText(ResourceAssessment resource) {
      Role role = shownRole(resource);
      if (resource.failed()) {
        return role == Role.PROMOTED ? "FAILED Promoted" : "FAILED";
      }
      String pending = queries.showsPending() ? resource.pendingOperation() : null;
      return pending == null || pending.equals(MONITORING) ? role.label() : pending;
    }

    /** Returns the role to show. In a promotable clone, a started resource is unpromoted. */
    private Role shownRole(ResourceAssessment resource) {
      return resource.role() == Role.STARTED && inherited.promotable()
          ? Role.UNPROMOTED
          : resource.role();
    }

    private String failedProbeText(ResourceAssessment resource, @Nullable String node) {
      if (shownRole(resource) != Role.STOPPED || resource.failures().probes().isEmpty()) {
        return "";
      }
      Integer code =
          node == null
              ? resource.failures().probes().values().iterator().next()
              : resource.failures().probes().get(node);
      return code == null ? "" : " (" + OcfExitCode.describe(code) + ") ";
    }

    private List<String> flags(ResourceAssessment resource, @Nullable String node) {
      List<String> flags = new ArrayList<>();
      if (queries.isOfflineAndUnclean(node)) {
        flags.add("UNCLEAN");
      }
      if (node != null && node.equals(resource.lockedTo())) {
        flags.add("LOCKED");
      }
      if (queries.showsPending() && MONITORING.equals(resource.pendingOperation())) {
        flags.add(MONITORING);
      }
      if (resource.targetRole() == Role.STOPPED) {
        flags.add("disabled");
      } else if (resource.targetRole() == Role.UNPROMOTED && inherited.promotable()) {
        flags.add("target-role:" + Role.UNPROMOTED.label());
      }
      if (resource.blocked()) {
        flags.add("blocked");
      } else if (resource.maintenance()) {
        flags.add("maintenance");
      } else if (!resource.managed()) {
        flags.add("unmanaged");
      }
      if (resource.failures().ignored()) {
        flags.add("failure ignored");
      }
      return flags;
    }
  }
}
