package dev.drover.format.report;

import dev.drover.model.plan.NodeAssessment;
import java.util.Arrays;

/** Lists the states that reports show for a node. If several apply, the first one is shown. */
enum NodeDisplayState {
  UNCLEAN_WHILE_JOINING("UNCLEAN (online)", "UNCLEAN (pending)"),
  UNCLEAN("UNCLEAN (online)", "UNCLEAN (offline)"),
  JOINING("pending"),
  STANDBY_AFTER_FAILURE("standby (on-fail)"),
  DRAINING("standby (with active resources)", "OFFLINE (standby)"),
  STANDBY("standby", "OFFLINE (standby)"),
  MAINTENANCE("maintenance", "OFFLINE (maintenance)"),
  ORDINARY("online", AssessmentReport.OFFLINE_STATE);

  private final String onlineText;
  private final String offlineText;

  NodeDisplayState(String text) {
    this(text, text);
  }

  NodeDisplayState(String onlineText, String offlineText) {
    this.onlineText = onlineText;
    this.offlineText = offlineText;
  }

  static NodeDisplayState of(AssessmentQueries queries, NodeAssessment node) {
    return Arrays.stream(values())
        .filter(state -> state.appliesTo(queries, node))
        .findFirst()
        .orElseThrow();
  }

  String textFor(NodeAssessment node) {
    return node.online() ? onlineText : offlineText;
  }

  private boolean appliesTo(AssessmentQueries queries, NodeAssessment node) {
    return switch (this) {
      case UNCLEAN_WHILE_JOINING -> node.uncleanReason() != null && node.pending();
      case UNCLEAN -> node.uncleanReason() != null;
      case JOINING -> node.pending();
      case STANDBY_AFTER_FAILURE -> node.standbyOnFail() && node.online();
      case DRAINING -> node.standby() && queries.hasActiveResources(node);
      case STANDBY -> node.standby();
      case MAINTENANCE -> node.maintenance();
      case ORDINARY -> true;
    };
  }
}
