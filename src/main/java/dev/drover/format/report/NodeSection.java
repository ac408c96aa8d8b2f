package dev.drover.format.report;

import dev.drover.model.NaturalOrder;
import dev.drover.model.NodeKind;
import dev.drover.model.plan.NodeAssessment;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Writes the list of nodes with their states. Nodes in an ordinary state appear as lists of names,
 * all others on a line of their own.
 */
final class NodeSection {
  /**
   * The titles of the lists of names. Offline guest nodes have none, because they exist only while
   * their resource runs.
   */
  private static final List<String> GROUP_TITLES =
      List.of("Online", "OFFLINE", "RemoteOnline", "RemoteOFFLINE", "GuestOnline");

  private NodeSection() {}

  static void write(AssessmentQueries queries, BulletList out) {
    List<NodeAssessment> nodes =
        queries.assessment().nodes().stream()
            .sorted(Comparator.comparing(NodeAssessment::name, NaturalOrder.NAMES))
            .toList();
    if (nodes.isEmpty()) {
      return;
    }
    out.openList("Node List");
    Map<String, StringBuilder> namesByTitle = new LinkedHashMap<>();
    GROUP_TITLES.forEach(title -> namesByTitle.put(title, new StringBuilder()));
    for (NodeAssessment node : nodes) {
      if (needsOwnLine(queries, node)) {
        out.addItem(
            kindPrefix(node)
                + "Node "
                + node.name()
                + ": "
                + stateText(queries, node)
                + healthText(node));
      } else {
        StringBuilder names =
            namesByTitle.get(kindPrefix(node) + (node.online() ? "Online" : "OFFLINE"));
        if (names != null) {
          names.append(' ').append(node.name());
        }
      }
    }
    namesByTitle.forEach((title, names) -> {
      if (names.length() > 0) {
        out.addItem(title + ": [" + names + " ]");
      }
    });
    out.closeList();
  }

  /** Returns whether there is more to say about a node than that it is online or offline. */
  private static boolean needsOwnLine(AssessmentQueries queries, NodeAssessment node) {
    return NodeDisplayState.of(queries, node) != NodeDisplayState.ORDINARY
        || !healthText(node).isEmpty();
  }

  private static String kindPrefix(NodeAssessment node) {
    if (node.kind() == NodeKind.MEMBER) {
      return "";
    }
    return node.kind() == NodeKind.REMOTE ? "Remote" : "Guest";
  }

  /** Returns the state of a node, without its health. */
  static String stateText(AssessmentQueries queries, NodeAssessment node) {
    return NodeDisplayState.of(queries, node).textFor(node);
  }

  private static String healthText(NodeAssessment node) {
    return switch (node.health().toLowerCase(Locale.ROOT)) {
      case "red" -> " (health is RED)";
      case "yellow" -> " (health is YELLOW)";
      default -> "";
    };
  }
}
