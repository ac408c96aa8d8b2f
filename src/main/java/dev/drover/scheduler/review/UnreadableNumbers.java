package dev.drover.scheduler.review;

import dev.drover.model.Score;
import dev.drover.model.fact.HasOptions;
import dev.drover.model.fact.ValueParser;
import dev.drover.rules.example.FactFields;
import dev.drover.rules.source.NumberRead;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the texts of a decision that a rule reads as a number, although they are none. */
final class UnreadableNumbers {
  private UnreadableNumbers() {}

  /** Returns one such text of a setting. */
  static Optional<String> find(NumberRead read, DecisionFacts decision) {
    return decision.facts().stream()
        .flatMap(fact -> textsOf(fact, read))
        .filter(text -> !text.isEmpty() && !canRead(read, text))
        .min(Comparator.naturalOrder());
  }

  private static Stream<String> textsOf(Object fact, NumberRead read) {
    if (read.fact() == null) {
      return fact instanceof HasOptions owner
          ? Stream.of(owner.option(read.name()))
          : Stream.empty();
    }
    if (!fact.getClass().getSimpleName().equals(read.fact())) {
      return Stream.empty();
    }
    Map<String, @Nullable Object> fields = FactFields.valuesOf(fact);
    return read.name().equals(fields.get("name"))
        ? Stream.of(String.valueOf(fields.get("value")))
        : Stream.empty();
  }

  private static boolean canRead(NumberRead read, String text) {
    HasOptions owner = () -> Map.of(read.name(), text);
    return switch (read.form()) {
      case NUMBER -> !Double.isNaN(ValueParser.parseDecimal(text));
      case SCORE -> Score.parse(text).isPresent();
      case DURATION -> owner.millis(read.name()) != 0 || text.strip().matches("0+\\s*[a-z]*");
      case DATE -> owner.seconds(read.name()) != -1;
    };
  }
}
