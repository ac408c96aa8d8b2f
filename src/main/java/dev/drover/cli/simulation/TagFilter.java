package dev.drover.cli.simulation;

import dev.drover.simulator.scenario.Scenario;
import io.cucumber.tagexpressions.Expression;
import io.cucumber.tagexpressions.TagExpressionException;
import io.cucumber.tagexpressions.TagExpressionParser;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Selects scenarios by a tag expression of Cucumber, in which a tag may lack its {@code @}.
 *
 * @param text the expression as the user wrote it
 */
record TagFilter(String text, Expression expression) {
  boolean matches(Scenario scenario) {
    List<String> tags = scenario.origin().tags();
    return expression.evaluate(
        Stream.concat(tags.stream(), tags.stream().map(tag -> tag.substring(1))).toList());
  }

  /**
   * Parses an expression.
   *
   * @throws ParameterException if it is invalid
   */
  static TagFilter parse(String text, CommandLine command) {
    try {
      return new TagFilter(text, TagExpressionParser.parse(text));
    } catch (TagExpressionException invalid) {
      throw new ParameterException(
          command,
          "found `"
              + text
              + "` after `--tags`, expected a tag expression such as `@fencing and not (@slow or @draft)`");
    }
  }
}
