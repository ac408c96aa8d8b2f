package dev.drover.model.config;

import dev.drover.model.NodeKind;
import dev.drover.model.Score;
import java.util.List;

/**
 * Describes a configured node.
 *
 * @param id the id in the membership layer; equal to the name if there is none
 * @param attributes permanent node attributes, such as {@code standby} and {@code maintenance}
 * @param utilization the capacity of the node
 * @param score the initial score of every resource on this node
 */
public record NodeConfig(
    String id,
    String name,
    NodeKind kind,
    List<SettingSet> attributes,
    List<SettingSet> utilization,
    Score score) {
  /** The attribute with the name of a node's site. */
  public static final String SITE_NAME = "site-name";

  /** Creates a node with an initial score of 0. */
  public NodeConfig(
      String id,
      String name,
      NodeKind kind,
      List<SettingSet> attributes,
      List<SettingSet> utilization) {
    this(id, name, kind, attributes, utilization, Score.ZERO);
  }

  /** Returns a copy of another kind. */
  public NodeConfig withKind(NodeKind newKind) {
    return new NodeConfig(id, name, newKind, attributes, utilization, score);
  }
}
