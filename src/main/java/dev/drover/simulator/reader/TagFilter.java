package dev.drover.simulator.reader;

import dev.drover.simulator.scenario.Scenario;
import io.cucumber.tagexpressions.Expression;
import io.cucumber.tagexpressions.TagExpressionException;
import io.cucumber.tagexpressions.TagExpressionParser;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects scenarios by a tag expression of Cucumber, in which a tag may lack its {@code @}.
 *
 * @param text the expression as the user wrote it
 */
public record TagFilter(String text, Expression expression) {
  public boolean matches(Scenario scenario) {
    List<String> tags = scenario.origin().tags();
    return expression.evaluate(
        Stream.concat(tags.stream(), tags.stream().map(tag -> tag.substring(1))).toList());
  }

  /** Returns whether the expression selects tests that have no tags. */
  public boolean matchesUntagged() {
    return expression.evaluate(List.of());
  }

  /** Parses an expression; empty if it is invalid. */
  public static Optional<TagFilter> parse(String text) {
    try {
      return Optional.of(new TagFilter(text, TagExpressionParser.parse(text)));
    } catch (TagExpressionException invalid) {
      return Optional.empty();
    }
  }
}
