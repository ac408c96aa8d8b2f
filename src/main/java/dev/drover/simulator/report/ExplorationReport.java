package dev.drover.simulator.report;

import dev.drover.format.report.Columns;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.simulator.Violation;
import dev.drover.simulator.cluster.PairObstacle;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.FaultTable;
import dev.drover.simulator.exploration.FaultTable.Row;
import dev.drover.simulator.exploration.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the result of an exploration as text. */
public final class ExplorationReport {
  private static final int MAX_LISTED = 8;

  private final StringBuilder text = new StringBuilder();
  private final FaultTable table;
  private final List<String> reasons;

  private ExplorationReport(FaultTable table) {
    this.table = table;
    reasons = table.reasons();
  }

  /** Creates the report. */
  public static String of(Exploration exploration) {
    ExplorationReport report = new ExplorationReport(exploration.table());
    StringBuilder text = report.text;
    limit(exploration.startWarnings())
        .forEach(warning -> text.append("WARNING: ").append(warning).append("\n\n"));
    if (!exploration.table().rows().isEmpty()) {
      if (!exploration.coverage().isComplete()) {
        text.append("INCOMPLETE: read `Not covered` at the end before you rely on this table.\n\n");
      }
      report.appendWarnings();
      report.appendTable();
      text.append(
          "The times are simulated downtimes. An operation that hangs until its timeout has its own row if that matters.\n");
      if (exploration.table().hasHarm()) {
        text.append(
            "A harmed service was healthy until the cluster stopped, demoted or fenced it.\n");
      }
    }
    exploration.assumptions().forEach(assumption -> text.append(assumption).append('\n'));
    OutageReport.of(exploration.outages()).forEach(report::append);
    exploration.findings().forEach(report::append);
    text.append('\n');
    exploration
        .coverage()
        .gaps()
        .forEach(gap -> text.append("Not covered: ").append(gap).append('\n'));
    exploration.conclusions().forEach(sentence -> text.append(sentence).append(".\n"));
    return text.toString();
  }

  private void appendWarnings() {
    List<String> warnings = table.warnings();
    warnings.forEach(warning -> text.append("WARNING: ").append(warning).append('\n'));
    if (!warnings.isEmpty()) {
      text.append("hint: " + PairObstacle.HINT + "\n");
      text.append(
          "hint: in a CIB, set the cluster option `%s` to `%s` or to the names instead\n\n"
              .formatted(StatedWitnesses.OPTION, StatedWitnesses.NONE));
    }
  }

  private void appendTable() {
    List<List<String>> lines = new ArrayList<>();
    lines.add(line("Fault", "Fenced", "Effect"));
    for (Row row : table.rows()) {
      List<String> effects = describeEffects(row);
      lines.add(line(row.title(), String.join(", ", row.fenced()), effects.get(0)));
      effects.stream().skip(1).forEach(effect -> lines.add(line("", "", effect)));
    }
    Columns.align(lines).forEach(line -> text.append(line).append('\n'));
    text.append('\n');
    for (int i = 0; i < reasons.size(); i++) {
      text.append("[%d] %s\n".formatted(i + 1, reasons.get(i)));
    }
    text.append(reasons.isEmpty() ? "" : "\n");
  }

  private List<String> line(String fault, String fenced, String effect) {
    return table.hasFencing() ? List.of(fault, fenced, effect) : List.of(fault, effect);
  }

  /** Returns a line for each effect, with the services that it applies to. */
  private List<String> describeEffects(Row row) {
    Map<String, List<String>> servicesByEffect =
        row.effects().stream()
            .filter(Effect::isChange)
            .collect(
                Collectors.groupingBy(
                    effect ->
                        cell(effect) + (row.harmed().contains(effect.service()) ? " (harmed)" : ""),
                    LinkedHashMap::new,
                    Collectors.mapping(Effect::service, Collectors.toList())));
    List<String> lines = new ArrayList<>();
    servicesByEffect.forEach(
        (effect, services) -> lines.add(String.join(", ", limit(services)) + ": " + effect));
    return lines.isEmpty() ? List.of("no service is affected") : lines;
  }

  private String cell(Effect effect) {
    int reason = effect.note() == null ? -1 : reasons.indexOf(effect.note());
    return effect.description() + (reason < 0 ? "" : " [" + (reason + 1) + "]");
  }

  private void append(OutageReport.Section section) {
    text.append('\n').append(section.title()).append('\n');
    section.lines().forEach(line -> text.append("  ").append(line).append('\n'));
  }

  private void append(Finding finding) {
    text.append("\nVIOLATION: ").append(finding.title()).append('\n');
    limit(finding.violations().stream().map(Violation::text).toList())
        .forEach(line -> text.append("  ").append(line).append('\n'));
    finding.risks().forEach(risk -> text.append("  Risk: ").append(risk).append('\n'));
    if (finding.saved() != null) {
      text.append("  To reproduce it: ").append(finding.saved().command()).append('\n');
    }
  }

  static List<String> limit(List<String> items) {
    return items.size() <= MAX_LISTED
        ? items
        : Stream.concat(
                items.stream().limit(MAX_LISTED),
                Stream.of("and " + (items.size() - MAX_LISTED) + " more"))
            .toList();
  }
}
