package dev.drover.executor.check;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A valid response of ICON, whose transactions contain whatever JSON their senders like. */
final class GeneratedBlock {
  private static final List<String> NAMES =
      List.of("result", "time_stamp", "height", "error", "code", "", "0", "a/b", "\\\"");
  private static final List<String> PIECES_OF_TEXT =
      List.of("\\\\", "\\\"", "]", "}", "{", "[", ",", ":", "\\u003c", "\\ud800", "é€😀", "\\n");

  final long height;
  final long timeMillis;
  final String json;
  private final SplittableRandom random;

  GeneratedBlock(int seed) {
    random = new SplittableRandom(seed);
    height = random.nextLong(1L << 40);
    timeMillis = random.nextLong(1L << 42);
    json =
        """
        {"jsonrpc":"2.0","result":{"block_hash":"5e","confirmed_transaction_list":[%s,{"data":%s}],
        "height":%d,"signature":"","time_stamp":%d999,"version":"2.0"},"id":1}
        """
            .formatted(
                join(20, ",", i -> "{\"data\":" + value(5) + "}"),
                extreme(seed),
                height,
                timeMillis);
  }

  private String extreme(int seed) {
    int size = random.nextInt(100_000, 250_000);
    return switch (seed % 8) {
      case 0 -> "[".repeat(size) + "]".repeat(size);
      case 1 -> "{\"result\":".repeat(size) + "1" + "}".repeat(size);
      case 2 -> "{\"" + "n".repeat(size) + "\":1}";
      case 3 -> "-1" + "0".repeat(size) + ".5e" + "9".repeat(size);
      case 4 -> "\"" + "\\u003c".repeat(2 << 20) + "\"";
      case 5 -> "{" + join(4096, ",", i -> "\"" + collidingName(i) + "\":1") + "}";
      default -> value(5);
    };
  }

  /** Returns one of many names that have the same hash if the multiplier is 33. */
  private static String collidingName(int number) {
    return join(12, "", bit -> ((number >> bit) & 1) == 0 ? "Ab" : "BA");
  }

  private String value(int depth) {
    int count = random.nextInt(5);
    return switch (random.nextInt(depth == 0 ? 3 : 6)) {
      case 0 -> pick(List.of("null", "true", "false", "-0", "1E+400"));
      case 1 -> Long.toString(random.nextLong());
      case 2 -> "\"" + join(count, "", i -> pick(PIECES_OF_TEXT)) + "\"";
      case 3 -> "[" + join(count, " , ", i -> value(depth - 1)) + "]";
      default -> "{" + join(count, ",", i -> "\"" + pick(NAMES) + "\":" + value(depth - 1)) + "}";
    };
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static String join(int count, String separator, IntFunction<String> part) {
    return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
  }
}
