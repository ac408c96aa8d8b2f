package dev.drover.executor.check;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the other nodes report in the attribute of a check.
 *
 * @param values the values on the nodes that have the attribute now
 * @param isShared whether any other node has the attribute, or the configuration lets one have it
 * @param formerValues the {@link FormerValues}, which matter only if no other node has a value now
 */
public record OtherNodes(List<String> values, boolean isShared, List<String> formerValues) {
  Optional<BigDecimal> highest() {
    return highestOf(values);
  }

  Optional<BigDecimal> highestUpTo(BigDecimal limit) {
    return numbersIn(values)
        .filter(value -> value.compareTo(limit) <= 0)
        .max(Comparator.naturalOrder());
  }

  Optional<BigDecimal> highestFormer() {
    return highestOf(formerValues);
  }

  private static Optional<BigDecimal> highestOf(List<String> texts) {
    return numbersIn(texts).max(Comparator.naturalOrder());
  }

  private static Stream<BigDecimal> numbersIn(List<String> texts) {
    return texts.stream().flatMap(text -> Stream.ofNullable(CheckReading.parseNumber(text)));
  }
}
