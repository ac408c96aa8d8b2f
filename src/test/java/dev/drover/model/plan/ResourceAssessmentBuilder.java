package dev.drover.model.plan;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import dev.drover.model.plan.ResourceAssessment.FailureAssessment;
import dev.drover.model.plan.ResourceAssessment.OperationAssessment;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds resources for tests. By default, a resource is managed and stopped. */
public final class ResourceAssessmentBuilder {
  private final String id;
  private final ResourceKind kind;
  private final List<ResourceAssessment> members = new ArrayList<>();
  private final Map<String, Role> roles = new LinkedHashMap<>();
  private final Map<String, Integer> failedProbes = new LinkedHashMap<>();
  private AgentId agent = new AgentId("ocf", "acme", "shop");
  private String baseName;
  private Role role = Role.STOPPED;
  private boolean removed;
  private boolean managed = true;
  private boolean maintenance;
  private boolean blocked;
  private boolean failed;
  private boolean failureIgnored;
  private boolean unique;
  private boolean promotable;
  private Role targetRole;
  private OperationAssessment pending;
  private String lockedTo;
  private String historyName;
  private boolean stopsOnFailure;
  private List<String> nodesWithoutInstance = List.of();
  private BundleAssessment bundle;

  private ResourceAssessmentBuilder(String id, ResourceKind kind) {
    this.id = id;
    this.kind = kind;
    baseName = id.replaceFirst(":\\d+$", "");
  }

  public static ResourceAssessmentBuilder primitive(String id) {
    return new ResourceAssessmentBuilder(id, ResourceKind.PRIMITIVE);
  }

  public static ResourceAssessmentBuilder group(String id, ResourceAssessmentBuilder... members) {
    return new ResourceAssessmentBuilder(id, ResourceKind.GROUP).members(members);
  }

  public static ResourceAssessmentBuilder cloneOf(String id, ResourceAssessmentBuilder... members) {
    return new ResourceAssessmentBuilder(id, ResourceKind.CLONE).members(members);
  }

  public static ResourceAssessmentBuilder bundle(
      String id, BundleAssessment bundle, ResourceAssessmentBuilder... members) {
    ResourceAssessmentBuilder builder =
        new ResourceAssessmentBuilder(id, ResourceKind.BUNDLE).members(members);
    builder.bundle = bundle;
    return builder;
  }

  private ResourceAssessmentBuilder members(ResourceAssessmentBuilder... added) {
    for (ResourceAssessmentBuilder part : added) {
      members.add(part.build());
    }
    return this;
  }

  public ResourceAssessmentBuilder agent(String standard, String provider, String type) {
    agent = new AgentId(standard, provider, type);
    return this;
  }

  /**
   * Adds a node on which the resource is active. The last role becomes the role of the resource.
   */
  public ResourceAssessmentBuilder activeOn(String node, Role as) {
    roles.put(node, as);
    role = as;
    return this;
  }

  public ResourceAssessmentBuilder activeOn(String node) {
    return activeOn(node, Role.STARTED);
  }

  public ResourceAssessmentBuilder removed() {
    removed = true;
    return this;
  }

  public ResourceAssessmentBuilder unmanaged() {
    managed = false;
    return this;
  }

  public ResourceAssessmentBuilder maintenance() {
    maintenance = true;
    return unmanaged();
  }

  public ResourceAssessmentBuilder blocked() {
    blocked = true;
    return unmanaged();
  }

  public ResourceAssessmentBuilder failed() {
    failed = true;
    stopsOnFailure = true;
    return this;
  }

  public ResourceAssessmentBuilder failureIgnored() {
    failureIgnored = true;
    return this;
  }

  public ResourceAssessmentBuilder unique() {
    unique = true;
    return this;
  }

  public ResourceAssessmentBuilder promotable() {
    promotable = true;
    return this;
  }

  public ResourceAssessmentBuilder targetRole(Role target) {
    targetRole = target;
    return this;
  }

  public ResourceAssessmentBuilder pending(Task task, String node) {
    pending = new OperationAssessment(task, node);
    return this;
  }

  public ResourceAssessmentBuilder lockedTo(String node) {
    lockedTo = node;
    return this;
  }

  public ResourceAssessmentBuilder historyName(String name) {
    historyName = name;
    return this;
  }

  public ResourceAssessmentBuilder failedProbe(String node, int code) {
    failedProbes.put(node, code);
    return this;
  }

  public ResourceAssessmentBuilder nodesWithoutInstance(String... nodes) {
    nodesWithoutInstance = List.of(nodes);
    return this;
  }

  public ResourceAssessment build() {
    return new ResourceAssessment(
        id,
        baseName,
        kind,
        kind == ResourceKind.PRIMITIVE ? agent : null,
        role,
        removed,
        managed,
        maintenance,
        blocked,
        new FailureAssessment(failed, failureIgnored, stopsOnFailure, List.of(), failedProbes),
        pending,
        unique,
        promotable,
        targetRole,
        lockedTo,
        List.copyOf(roles.keySet()),
        roles,
        historyName,
        nodesWithoutInstance,
        bundle,
        members);
  }
}
