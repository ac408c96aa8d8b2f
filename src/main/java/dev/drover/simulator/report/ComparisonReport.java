package dev.drover.simulator.report;

import dev.drover.format.Prose;
import dev.drover.model.Grouping;
import dev.drover.simulator.exploration.Cause;
import dev.drover.simulator.exploration.Change;
import dev.drover.simulator.exploration.Comparison;
import dev.drover.simulator.exploration.Difference;
import dev.drover.simulator.exploration.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes the result of a comparison as text. */
public final class ComparisonReport {
  /** A brief report fits into a terminal of 25 lines, together with its conclusion. */
  private static final int MAX_BRIEF_LINES = 22;

  private static final int MAX_BRIEF_CHANGES = 3;

  /** These take effect as soon as the change is applied. */
  private static final int MAX_BRIEF_CHANGES_WITHOUT_FAULT = 9;

  private static final int MAX_CAUSES = 3;

  /** The title, the cause, the replay and an empty line. */
  private static final int LINES_AROUND_CHANGES = 4;

  private final boolean isBrief;

  /**
   * Creates a report.
   *
   * @param isBrief whether to list only the worst differences, and their main changes
   */
  public ComparisonReport(boolean isBrief) {
    this.isBrief = isBrief;
  }

  /**
   * Returns the differences that the report lists. One that needs no fault is always among them.
   */
  public List<Difference> select(Comparison comparison) {
    if (!isBrief) {
      return comparison.differences();
    }
    int lines =
        comparison.differences().stream()
            .filter(Difference::needsNoFault)
            .mapToInt(this::countLines)
            .sum();
    List<Difference> listed = new ArrayList<>();
    for (Difference difference : comparison.differences()) {
      lines += difference.needsNoFault() ? 0 : countLines(difference);
      if (lines <= MAX_BRIEF_LINES || difference.needsNoFault()) {
        listed.add(difference);
      }
    }
    return listed;
  }

  private int countLines(Difference difference) {
    return describeChanges(difference).size() + LINES_AROUND_CHANGES;
  }

  /**
   * Returns the text.
   *
   * @param howToListAll a command or option that lists all differences
   */
  public String write(Comparison comparison, String howToListAll) {
    List<String> lines = new ArrayList<>();
    List<Difference> listed = select(comparison);
    for (Difference difference : listed) {
      lines.add(describeFaults(difference));
      describe(difference).forEach(line -> lines.add("  " + line));
      lines.add("");
    }
    int omitted = comparison.differences().size() - listed.size();
    if (omitted > 0) {
      lines.add(
          "Not listed: %s; see %s."
              .formatted(Prose.count(omitted, "further difference"), howToListAll));
    }
    comparison.warnings().forEach(warning -> lines.add("WARNING: " + warning));
    comparison.coverage().gaps().forEach(gap -> lines.add("Not covered: " + gap));
    lines.add(comparison.summary() + ".");
    return String.join("\n", lines) + "\n";
  }

  private String describeFaults(Difference difference) {
    int others = difference.faults().size() - 1;
    return "%s: %s%s"
        .formatted(
            difference.verdict().label().toUpperCase(Locale.ROOT),
            difference.faults().get(0),
            others > 0 && isBrief ? " (and " + Prose.count(others, "other sequence") + ")" : "");
  }

  private List<String> describe(Difference difference) {
    List<String> lines = new ArrayList<>();
    if (!isBrief) {
      ExplorationReport.limit(difference.faults().stream().skip(1).toList())
          .forEach(faults -> lines.add("also: " + faults));
    }
    lines.addAll(describeChanges(difference));
    lines.add(describe(difference.causes()));
    Finding.Saved after = difference.after().saved();
    if (after != null) {
      lines.add("replay: " + after.command());
    }
    Finding.Saved before = difference.before().saved();
    if (before != null && !isBrief) {
      lines.add("baseline: " + before.command());
    }
    return lines;
  }

  /** Gives the subjects with the same change one line. */
  private List<String> describeChanges(Difference difference) {
    List<String> lines = new ArrayList<>();
    difference.changes().stream()
        .collect(
            Grouping.by(
                change -> change.after().text() + " (before: " + change.before().text() + ")"))
        .forEach((text, changes) -> {
          List<String> subjects = changes.stream().map(Change::subject).toList();
          lines.add(String.join(", ", ExplorationReport.limit(subjects)) + ": " + text);
        });
    int maximum = difference.needsNoFault() ? MAX_BRIEF_CHANGES_WITHOUT_FAULT : MAX_BRIEF_CHANGES;
    if (isBrief && lines.size() > maximum) {
      List<String> last = lines.subList(maximum - 1, lines.size());
      String merged = last.get(0) + "; and " + Prose.count(last.size() - 1, "further change");
      last.clear();
      lines.add(merged);
    }
    String reason = difference.mainChange().reason();
    if (reason != null) {
      lines.add("why: " + reason);
    }
    return lines;
  }

  private static String describe(Difference.Causes causes) {
    if (causes.all().isEmpty()) {
      return "cause: not found among the rules and settings";
    }
    String separator = causes.isCertain() ? ", with " : ", or ";
    int omitted = causes.all().size() - MAX_CAUSES;
    return (causes.isCertain() ? "cause: " : "possible cause: ")
        + causes.all().stream()
            .limit(MAX_CAUSES)
            .map(Cause::description)
            .collect(Collectors.joining(separator))
        + (omitted > 0 ? separator + omitted + " more" : "");
  }
}
