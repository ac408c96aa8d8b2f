package dev.drover.rules.compiler;

import dev.drover.rules.compiler.RuleParts.Part;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gives a position to failures of the compiler that have none, by compiling halves of the rules.
 */
final class FailingPartFinder {
  private FailingPartFinder() {}

  /**
   * Returns problems that have a position, if some of the parts fail without the others.
   *
   * @param compiler compiles some parts, and calls this method again if a problem has no position
   */
  static List<RuleProblem> locate(
      List<RuleProblem> problems, List<Part> parts, Consumer<List<Part>> compiler) {
    if (parts.isEmpty() || problems.stream().allMatch(problem -> problem.line() > 0)) {
      return problems;
    }
    if (parts.size() == 1) {
      return problems.stream().map(problem -> moveTo(parts.get(0), problem)).toList();
    }
    int half = parts.size() / 2;
    try {
      compiler.accept(parts.subList(0, half));
      compiler.accept(parts.subList(half, parts.size()));
      return problems;
    } catch (InvalidRulesException located) {
      return located.problems();
    }
  }

  private static RuleProblem moveTo(Part part, RuleProblem problem) {
    return problem.line() > 0
        ? problem
        : new RuleProblem(
            part.file().displayPath(),
            Math.max(1, part.line()),
            0,
            problem.rule(),
            problem.found(),
            problem.expected(),
            problem.suggestion());
  }
}
