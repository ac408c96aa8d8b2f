package dev.drover.simulator.report;

import dev.drover.format.Prose;
import dev.drover.simulator.exploration.Outage;
import dev.drover.simulator.exploration.OutageSummary;
import dev.drover.simulator.exploration.OutageSummary.Group;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Describes the outages that an exploration has found, for the terminal and the page. */
public final class OutageReport {
  private static final int MAX_OUTAGES = 10;
  private static final int MAX_FAULTS = 4;

  /** A heading, and the lines below it. */
  public record Section(String title, List<String> lines) {}

  private OutageReport() {}

  /** Returns the outages that matter most last, where a terminal still shows them. */
  public static List<Section> of(OutageSummary summary) {
    List<Section> sections = new ArrayList<>();
    List<Group> lasting = summary.lasting();
    add(sections, lasting.stream().filter(group -> !group.outage().isCounted()).toList(), summary);
    add(sections, lasting.stream().filter(group -> group.outage().isCounted()).toList(), summary);
    add(sections, summary.longest(), summary);
    return sections;
  }

  private static void add(List<Section> sections, List<Group> groups, OutageSummary summary) {
    groups.stream().limit(MAX_OUTAGES).forEach(group -> sections.add(describe(group, summary)));
    if (groups.size() > MAX_OUTAGES) {
      sections.add(
          new Section(
              "The table and `--output-as=json` show %s of this kind."
                  .formatted(Prose.count(groups.size() - MAX_OUTAGES, "further outage")),
              List.of()));
    }
  }

  private static Section describe(Group group, OutageSummary summary) {
    List<String> lines = new ArrayList<>();
    group.faults().stream().limit(MAX_FAULTS).forEach(fault -> lines.add("after:  " + fault));
    if (group.faults().size() > MAX_FAULTS) {
      lines.add("after:  " + Prose.count(group.faults().size() - MAX_FAULTS, "further fault"));
    }
    lines.add("cause:  " + group.outage().cause());
    lines.add("remedy: " + group.outage().remedy());
    return new Section(title(group, summary), lines);
  }

  private static String title(Group group, OutageSummary summary) {
    String services = String.join(", ", ExplorationReport.limit(group.services()));
    Duration downtime = group.outage().downtime();
    if (downtime == null) {
      return (group.outage().isCounted() ? "STAYS DOWN: " : "Stays down, unavoidably: ") + services;
    }
    String label = summary.exceedsLimit(group) ? "TOO LONG" : "Longest outage that ends";
    return "%s: %s, %s".formatted(label, services, Outage.format(downtime));
  }
}
