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
  /** A wider table is written as a list of the affected services. */
  private static final int MAX_WIDTH = 128;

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
    exploration.findings().forEach(report::append);
    text.append('\n');
    exploration
        .coverage()
        .gaps()
        .forEach(gap -> text.append("Not covered: ").append(gap).append('\n'));
    return text.append(exploration.summary()).append(".\n").toString();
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
    lines.add(line("Fault", table.services().stream(), "Fenced", "Harmed"));
    for (Row row : table.rows()) {
      lines.add(
          line(
              row.title(),
              row.effects().stream().map(this::cell),
              String.join(", ", row.fenced()),
              String.join(", ", limit(row.harmed()))));
    }
    List<String> aligned = Columns.align(lines);
    if (aligned.stream().allMatch(line -> line.length() <= MAX_WIDTH)) {
      aligned.forEach(line -> text.append(line).append('\n'));
    } else {
      table.rows().forEach(this::appendAsList);
    }
    text.append('\n');
    for (int i = 0; i < reasons.size(); i++) {
      text.append("[%d] %s\n".formatted(i + 1, reasons.get(i)));
    }
    text.append(reasons.isEmpty() ? "" : "\n");
  }

  private List<String> line(String title, Stream<String> cells, String fenced, String harmed) {
    List<String> line = new ArrayList<>(List.of(title));
    cells.forEach(line::add);
    if (table.hasFencing()) {
      line.add(fenced);
    }
    if (table.hasHarm()) {
      line.add(harmed);
    }
    return line;
  }

  private void appendAsList(Row row) {
    Map<String, List<String>> servicesByEffect =
        row.effects().stream()
            .filter(Effect::isChange)
            .collect(
                Collectors.groupingBy(
                    this::cell,
                    LinkedHashMap::new,
                    Collectors.mapping(Effect::service, Collectors.toList())));
    text.append(row.title())
        .append(servicesByEffect.isEmpty() ? ": no service is affected\n" : ":\n");
    servicesByEffect.forEach(
        (effect, services) ->
            text.append("  %s: %s\n".formatted(String.join(", ", limit(services)), effect)));
    if (!row.fenced().isEmpty()) {
      text.append("  fenced: %s\n".formatted(String.join(", ", row.fenced())));
    }
    if (!row.harmed().isEmpty()) {
      text.append("  harmed: %s\n".formatted(String.join(", ", limit(row.harmed()))));
    }
  }

  private String cell(Effect effect) {
    int reason = effect.note() == null ? -1 : reasons.indexOf(effect.note());
    return effect.description() + (reason < 0 ? "" : " [" + (reason + 1) + "]");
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

  private static List<String> limit(List<String> items) {
    return items.size() <= MAX_LISTED
        ? items
        : Stream.concat(
                items.stream().limit(MAX_LISTED),
                Stream.of("and " + (items.size() - MAX_LISTED) + " more"))
            .toList();
  }
}
