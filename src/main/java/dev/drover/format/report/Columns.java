package dev.drover.format.report;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Aligns the cells of a table for a terminal. */
public final class Columns {
  private static final int GAP = 2;

  private Columns() {}

  /** Returns a line for each row. The last cell of a row may span the remaining columns. */
  public static List<String> align(List<List<String>> rows) {
    Map<Integer, Integer> widths = new HashMap<>();
    for (List<String> row : rows) {
      for (int column = 0; column < row.size() - 1; column++) {
        widths.merge(column, row.get(column).length() + GAP, Math::max);
      }
    }
    return rows.stream().map(row -> pad(row, widths)).toList();
  }

  private static String pad(List<String> row, Map<Integer, Integer> widths) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < row.size(); column++) {
      int padding = widths.getOrDefault(column, 0) - row.get(column).length();
      line.append(row.get(column)).append(" ".repeat(Math.max(0, padding)));
    }
    return line.toString().stripTrailing();
  }
}
