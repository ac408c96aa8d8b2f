package dev.drover.cli.console;

import dev.drover.format.report.ReadinessReport;
import dev.drover.model.plan.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Says what an operation would interrupt, and what it has done. */
final class OperationWording {
  private OperationWording() {}

  /**
   * Returns a sentence about the services that would be down afterwards, and one about those that
   * may be.
   *
   * @param active the services that are active now
   */
  static List<String> describeOutages(List<Outage> outages, Set<String> active) {
    List<String> certain =
        outages.stream().filter(each -> !each.isTargetUnfit()).map(Outage::service).toList();
    List<String> likely =
        outages.stream().filter(Outage::isTargetUnfit).map(Outage::service).toList();
    List<String> sentences = new ArrayList<>();
    if (!active.isEmpty() && certain.containsAll(active)) {
      sentences.add("Every service would stop: %s.".formatted(ReadinessReport.join(certain)));
    } else if (!certain.isEmpty()) {
      sentences.add("%s would stop, and stay down.".formatted(ReadinessReport.join(certain)));
    }
    if (!likely.isEmpty()) {
      sentences.add("%s may not work after the move.".formatted(ReadinessReport.join(likely)));
    }
    return sentences;
  }

  /** Returns what the cluster has accepted. The overview shows how far it has carried that out. */
  static String describeAccepted(Operation operation) {
    String sentence =
        switch (operation.kind()) {
          case STANDBY -> "%1$s is in standby.";
          case UNSTANDBY -> "%1$s is no longer in standby.";
          case MAINTENANCE -> "%1$s is in maintenance.";
          case UNMAINTENANCE -> "%1$s is no longer in maintenance.";
          case SWITCHOVER -> "The switchover of %1$s to %2$s has begun.";
          case MOVE -> "%1$s prefers %2$s until you clear the move.";
          case PROMOTE -> "The promoted role of %1$s prefers %2$s until you clear the move.";
          case CLEAR -> "The moves and bans of %1$s are cleared.";
          case CLEANUP -> "The failures of %1$s are cleaned up.";
          case ENABLE -> "%1$s is enabled.";
          case DISABLE -> "%1$s is disabled.";
        };
    return sentence.formatted(operation.subject(), operation.target());
  }
}
