package dev.drover.scheduler.resources;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.fact.CloneOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Represents a resource or clone instance in the resource tree of one decision. */
public final class ScheduledResource {
  private final int number;
  private final String id;
  private final String baseName;
  private final ResourceKind kind;
  private final @Nullable AgentId agent;
  private final @Nullable ScheduledResource parent;
  private final @Nullable CloneOptions cloneOptions;
  private final boolean isRemoved;
  private final Map<String, String> options;
  private final List<ScheduledResource> members = new ArrayList<>();

  /**
   * Creates a resource and adds it to its parent's members.
   *
   * @param number unique, starting from 0, without large gaps
   * @param id unique; an instance has a number, such as {@code web:0}
   * @param baseName the name without an instance number
   * @param cloneOptions for a clone or bundle, else null
   * @param options the meta options, defaults included
   */
  public ScheduledResource(
      int number,
      String id,
      String baseName,
      ResourceKind kind,
      @Nullable AgentId agent,
      @Nullable ScheduledResource parent,
      @Nullable CloneOptions cloneOptions,
      boolean isRemoved,
      Map<String, String> options) {
    this.number = number;
    this.id = id;
    this.baseName = baseName;
    this.kind = kind;
    this.agent = agent;
    this.parent = parent;
    this.cloneOptions = cloneOptions;
    this.isRemoved = isRemoved;
    this.options = options;
    if (parent != null) {
      parent.members.add(this);
    }
  }

  /**
   * Returns the resource's position among all resources of the decision, from 0, in the order of
   * creation.
   */
  public int number() {
    return number;
  }

  public String id() {
    return id;
  }

  public String baseName() {
    return baseName;
  }

  public ResourceKind kind() {
    return kind;
  }

  public @Nullable AgentId agent() {
    return agent;
  }

  public @Nullable ScheduledResource parent() {
    return parent;
  }

  /** Returns the options of a clone or bundle; null for other resources. */
  public @Nullable CloneOptions cloneOptions() {
    return cloneOptions;
  }

  /**
   * Returns whether the resource is recorded in the history but no longer configured, or exceeds
   * its clone's maximum.
   */
  public boolean isRemoved() {
    return isRemoved;
  }

  public Map<String, String> options() {
    return options;
  }

  /**
   * Returns the members of a group in order, or the instances of a clone by number; empty for a
   * primitive.
   */
  public List<ScheduledResource> members() {
    return members;
  }

  public boolean isPrimitive() {
    return kind == ResourceKind.PRIMITIVE;
  }

  public boolean isGroup() {
    return kind == ResourceKind.GROUP;
  }

  public boolean isClone() {
    return kind == ResourceKind.CLONE;
  }

  /** Returns the outermost resource that contains this one, or the resource itself. */
  public ScheduledResource outermost() {
    ScheduledResource outermost = this;
    while (outermost.parent != null) {
      outermost = outermost.parent;
    }
    return outermost;
  }

  /**
   * Returns the outermost resource other than a bundle that contains this one, or the resource
   * itself.
   */
  public ScheduledResource outermostBelowBundle() {
    ScheduledResource outermost = this;
    while (outermost.parent != null && outermost.parent.kind != ResourceKind.BUNDLE) {
      outermost = outermost.parent;
    }
    return outermost;
  }

  /**
   * Returns the clone that contains this resource, or the resource itself if it is a clone; null
   * for neither.
   */
  public @Nullable ScheduledResource enclosingClone() {
    for (ScheduledResource resource = this; resource != null; resource = resource.parent) {
      if (resource.isClone()) {
        return resource;
      }
    }
    return null;
  }

  /** Returns all primitives in this resource, itself included, in order. */
  public Stream<ScheduledResource> primitives() {
    return isPrimitive()
        ? Stream.of(this)
        : members.stream().flatMap(ScheduledResource::primitives);
  }

  /** Returns this resource and all its descendants, parents first. */
  public Stream<ScheduledResource> withDescendants() {
    return members.isEmpty()
        ? Stream.of(this)
        : Stream.concat(
            Stream.of(this), members.stream().flatMap(ScheduledResource::withDescendants));
  }

  @Override
  public String toString() {
    return id;
  }
}
