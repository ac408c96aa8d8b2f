package dev.drover.format.report;

import dev.drover.format.report.AssessmentReport.InheritedProperties;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
      case PRIMITIVE -> out.addItem(PrimitiveStatus.lineOf(queries, inherited, resource));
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
        CloneSummary summary = new CloneSummary(queries, resource);
        ResourceSection instances = forMembersOf(resource);
        summary.detailedInstances().forEach(instance -> instances.write(instance, out));
        summary.nodeLists().forEach(out::addItem);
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
    InheritedProperties ofReplicas = inherited.forMembersOf(resource);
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
      out.addItem(
          PrimitiveStatus.lineOfReplica(queries, ofReplicas, shownResources, service, container));
    }
    out.closeList();
  }
}
