package dev.drover.model.plan;

import dev.drover.model.NodeKind;
import dev.drover.model.plan.NodeAssessment.RecoveryWaitCondition;

/** Builds nodes for tests. By default, a node is an online member. */
public final class NodeAssessmentBuilder {
  private final String name;
  private NodeKind kind = NodeKind.MEMBER;
  private boolean online = true;
  private boolean standby;
  private boolean standbyOnFail;
  private boolean maintenance;
  private boolean pending;
  private String uncleanReason;
  private String container;
  private String health = "green";

  private NodeAssessmentBuilder(String name) {
    this.name = name;
  }

  public static NodeAssessmentBuilder node(String name) {
    return new NodeAssessmentBuilder(name);
  }

  public NodeAssessmentBuilder remote() {
    kind = NodeKind.REMOTE;
    return this;
  }

  public NodeAssessmentBuilder guestOf(String resource) {
    kind = NodeKind.GUEST;
    container = resource;
    return this;
  }

  public NodeAssessmentBuilder offline() {
    online = false;
    return this;
  }

  public NodeAssessmentBuilder standby() {
    standby = true;
    return this;
  }

  public NodeAssessmentBuilder standbyOnFail() {
    standbyOnFail = true;
    return this;
  }

  public NodeAssessmentBuilder maintenance() {
    maintenance = true;
    return this;
  }

  public NodeAssessmentBuilder pending() {
    pending = true;
    return this;
  }

  public NodeAssessmentBuilder unclean() {
    uncleanReason = "peer is lost";
    return this;
  }

  public NodeAssessmentBuilder health(String color) {
    health = color;
    return this;
  }

  public NodeAssessment build() {
    return new NodeAssessment(
        "id-" + name,
        name,
        kind,
        online,
        standby,
        standbyOnFail,
        maintenance,
        pending,
        false,
        true,
        uncleanReason,
        container,
        health,
        RecoveryWaitCondition.NOTHING);
  }
}
