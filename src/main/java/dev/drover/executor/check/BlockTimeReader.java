package dev.drover.executor.check;

import dev.drover.model.config.BlockTimeFormat;
import dev.drover.model.config.CheckConfig;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.OffsetDateTime;

/**
 * Converts the block time that a client reports to milliseconds since 1970. It rounds down, so that
 * a block never seems newer than it is.
 */
final class BlockTimeReader {
  private BlockTimeReader() {}

  static CheckReading read(CheckConfig check, BlockTimeFormat format, String text) {
    try {
      return new CheckReading(null, BigDecimal.valueOf(toMillis(check, format, text)));
    } catch (NumberFormatException | ArithmeticException | DateTimeException invalid) {
      return CheckReading.failed("the value is not " + describe(format));
    }
  }

  private static long toMillis(CheckConfig check, BlockTimeFormat format, String text) {
    return switch (format) {
      case ICON -> parseCount(text) / 1000;
      case COMETBFT -> OffsetDateTime.parse(text).toInstant().toEpochMilli();
      case ETHEREUM ->
          check
              .genesisTime()
              .plus(check.slotLength().multipliedBy(parseCount(text)))
              .toEpochMilli();
    };
  }

  private static long parseCount(String text) {
    BigDecimal number = CheckReading.parseNumber(text);
    if (number == null || number.signum() < 0) {
      throw new NumberFormatException("expected a number of at least 0");
    }
    return number.longValueExact();
  }

  private static String describe(BlockTimeFormat format) {
    return switch (format) {
      case ICON -> "a time in microseconds since 1970";
      case COMETBFT -> "a time such as 2027-01-01T12:00:00Z";
      case ETHEREUM -> "the number of a slot";
    };
  }
}
