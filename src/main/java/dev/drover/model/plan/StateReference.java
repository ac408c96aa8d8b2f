package dev.drover.model.plan;

/**
 * Names a part of the cluster state that a decision is based on.
 *
 * @param owner the name of the resource or node that the part belongs to; empty for the cluster,
 *     and for an option that all resources inherit
 * @param name the name of the option, attribute, constraint or ticket; for failures, the node
 * @param isTransient whether it is an attribute that the node reports, and no configured one
 */
public record StateReference(Kind kind, String owner, String name, boolean isTransient) {
  /** Names any part except a transient attribute. */
  public StateReference(Kind kind, String owner, String name) {
    this(kind, owner, name, false);
  }

  /** Lists the kinds of parts. The first ones are those that operators would rather change. */
  public enum Kind {
    /** A node that is not in the cluster. */
    NODE,
    /** The lack of quorum. */
    QUORUM,
    /** The failures of a resource on a node. */
    FAILURES,
    /** A ticket that is revoked or in standby. */
    TICKET,
    /** The attribute with a promotion score, which is missing or negative on a node. */
    PROMOTION_SCORE,
    NODE_ATTRIBUTE,
    RESOURCE_OPTION,
    CLUSTER_OPTION,
    CONSTRAINT,
    /** The capacity that a resource needs. */
    UTILIZATION
  }
}
