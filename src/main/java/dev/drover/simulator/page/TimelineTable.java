package dev.drover.simulator.page;

import dev.drover.format.report.Columns;
import dev.drover.simulator.report.ScenarioReport;
import java.util.ArrayList;
import java.util.List;

/** The table of a timeline in a terminal. */
final class TimelineTable {
  /** A row, whose last cell may span the remaining columns. */
  record Row(String time, List<String> cells) {}

  private final List<List<String>> lines = new ArrayList<>();

  /** Creates a table with the headings of the columns that follow the time. */
  TimelineTable(String... headings) {
    add(new Row("Time", List.of(headings)));
  }

  void add(Row row) {
    List<String> line = new ArrayList<>(row.cells);
    line.add(0, row.time);
    lines.add(line);
  }

  /** Adds a line that spans all columns. */
  void addText(String text) {
    lines.add(List.of(text));
  }

  /** Adds rows, and folds a row only if it repeats the one directly before it. */
  void addFolded(List<Row> rows) {
    int repetitions = 0;
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      if (repetitions == 0) {
        add(row);
      }
      if (i + 1 < rows.size() && rows.get(i + 1).cells.equals(row.cells)) {
        repetitions++;
      } else if (repetitions > 0) {
        add(new Row(row.time, List.of("  " + ScenarioReport.describeRepetitions(repetitions))));
        repetitions = 0;
      }
    }
  }

  /** Returns the table between its title and the downtime. */
  String toText(String title, String downtime) {
    return "%s\n\n%s\n\nDowntime: %s\n"
        .formatted(title, String.join("\n", Columns.align(lines)), downtime);
  }
}
