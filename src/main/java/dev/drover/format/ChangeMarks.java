package dev.drover.format;

import java.util.List;

/**
 * Marks how a text differs from an earlier one: {@code +} for a new line, and {@code -} for one
 * that is gone. The widths of columns make no difference.
 */
public final class ChangeMarks {
  /**
   * Limits the table of the comparison. Beyond it, all lines between two differences are marked.
   */
  private static final long MAX_CELLS = 4_000_000;

  private final List<String> before;
  private final List<String> after;
  private final List<String> beforeKeys;
  private final List<String> afterKeys;
  private final StringBuilder marked = new StringBuilder();

  private ChangeMarks(String earlier, String present) {
    before = earlier.lines().toList();
    after = present.lines().toList();
    beforeKeys = before.stream().map(ChangeMarks::keyOf).toList();
    afterKeys = after.stream().map(ChangeMarks::keyOf).toList();
  }

  /** Returns all lines of the present text, and those that it has lost, each behind its mark. */
  public static String of(String earlier, String present) {
    return new ChangeMarks(earlier, present).mark();
  }

  private static String keyOf(String line) {
    return line.stripTrailing().replaceAll("[ \\t]+", " ");
  }

  private boolean isSame(int beforeIndex, int afterIndex) {
    return beforeKeys.get(beforeIndex).equals(afterKeys.get(afterIndex));
  }

  private String mark() {
    int start = 0;
    while (start < before.size() && start < after.size() && isSame(start, start)) {
      start++;
    }
    int beforeEnd = before.size();
    int afterEnd = after.size();
    while (beforeEnd > start && afterEnd > start && isSame(beforeEnd - 1, afterEnd - 1)) {
      beforeEnd--;
      afterEnd--;
    }
    add(' ', after.subList(0, start));
    if ((long) (beforeEnd - start) * (afterEnd - start) > MAX_CELLS) {
      add('-', before.subList(start, beforeEnd));
      add('+', after.subList(start, afterEnd));
    } else {
      markMiddle(start, beforeEnd, afterEnd);
    }
    add(' ', after.subList(afterEnd, after.size()));
    return marked.toString();
  }

  /** Leaves the longest common subsequence of two ranges without marks. */
  private void markMiddle(int start, int beforeEnd, int afterEnd) {
    int rows = beforeEnd - start;
    int columns = afterEnd - start;
    int[][] common = new int[rows + 1][columns + 1];
    for (int row = rows - 1; row >= 0; row--) {
      for (int column = columns - 1; column >= 0; column--) {
        common[row][column] =
            isSame(start + row, start + column)
                ? common[row + 1][column + 1] + 1
                : Math.max(common[row + 1][column], common[row][column + 1]);
      }
    }
    int row = 0;
    int column = 0;
    while (row < rows && column < columns) {
      if (isSame(start + row, start + column)) {
        add(' ', after.get(start + column));
        row++;
        column++;
      } else if (common[row + 1][column] >= common[row][column + 1]) {
        add('-', before.get(start + row));
        row++;
      } else {
        add('+', after.get(start + column));
        column++;
      }
    }
    add('-', before.subList(start + row, beforeEnd));
    add('+', after.subList(start + column, afterEnd));
  }

  private void add(char mark, List<String> lines) {
    lines.forEach(line -> add(mark, line));
  }

  private void add(char mark, String line) {
    marked.append(mark).append(' ').append(line).append('\n');
  }
}
