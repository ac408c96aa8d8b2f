package dev.drover.executor.check;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.format.JsonRpc;
import dev.drover.format.JsonValues;
import dev.drover.format.PrintableText;
import dev.drover.model.config.BlockTimeFormat;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.task.Task;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run of a check. Of a response, only a number is ever passed on.
 *
 * @param problem null if the run has succeeded
 * @param detail more about the result in one line, such as a command's error output; may be empty
 */
public record CheckReading(@Nullable String problem, @Nullable BigDecimal value, String detail) {
  public static final CheckReading PASSED = new CheckReading(null, null);

  /** Neither passes nor fails, because others may determine the size, as with that of a block. */
  public static final CheckReading TOO_LARGE =
      new CheckReading(null, null, RequestAgent.TOO_LARGE.reason());

  private static final Pattern DECIMAL =
      Pattern.compile("-?\\d{1,40}(\\.\\d{1,40})?([eE][-+]?\\d\\d?)?");
  private static final Pattern HEXADECIMAL = Pattern.compile("0[xX]\\p{XDigit}{1,64}");

  private static final int MAX_DETAIL_LENGTH = 500;

  public CheckReading(@Nullable String problem, @Nullable BigDecimal value) {
    this(problem, value, "");
  }

  public static CheckReading failed(String problem) {
    return new CheckReading(problem, null);
  }

  /** Runs a check once, by an agent that passes calls on to the {@link RequestAgent}. */
  public static ResourceAgent.RunningCall take(
      ResourceAgent agents, String resource, CheckConfig check, Consumer<CheckReading> then) {
    // Under a name of its own, it neither delays nor waits for the operations of its resource.
    String name = resource + "/" + check.name();
    AgentCall call = RequestAgent.call(name, Task.STATUS, check.timeout(), check.settings());
    return agents.start(call, result -> then.accept(of(check, result)));
  }

  static CheckReading of(CheckConfig check, AgentResult result) {
    if (result.operationResult().equals(RequestAgent.TOO_LARGE)) {
      return TOO_LARGE;
    }
    String problem = RequestAgent.findProblem(result);
    CheckReading reading = problem != null ? failed(problem) : ofResponse(check, result.output());
    String detail = excerpt(result.errorOutput(), MAX_DETAIL_LENGTH);
    return new CheckReading(
        reading.problem, reading.value, String.join("; ", detail.lines().toList()));
  }

  /** Returns the beginning of a text, without control characters other than line feeds. */
  static String excerpt(String text, int maxLength) {
    String stripped = text.strip();
    String start =
        stripped.length() <= maxLength ? stripped : stripped.substring(0, maxLength) + "…";
    return PrintableText.of(start.replace("\r\n", "\n"));
  }

  private static CheckReading ofResponse(CheckConfig check, String response) {
    String pointer = check.valuePointer();
    if (pointer == null) {
      Optional<String> error =
          JsonRpc.isRequest(check.requestBody().orElse(""))
              ? JsonRpc.findError(response)
              : Optional.empty();
      return error.map(CheckReading::failed).orElseGet(() -> ofValue(check, response.strip()));
    }
    Optional<String> value = JsonValues.find(response, pointer);
    if (value.isPresent()) {
      String expected = check.settings().getOrDefault("expect", value.get());
      boolean isSameNumber =
          !expected.equals(value.get())
              && isSameNumber(expected, value.get())
              && JsonValues.containsNumber(response, pointer);
      return ofValue(check, isSameNumber ? expected : value.get());
    }
    return failed(
        JsonRpc.findError(response).orElse("the response has no JSON value at " + pointer));
  }

  private static boolean isSameNumber(String text, String otherText) {
    BigDecimal number = parseNumber(text);
    BigDecimal other = parseNumber(otherText);
    return number != null && other != null && number.compareTo(other) == 0;
  }

  /** Evaluates the value that was taken from a response. */
  public static CheckReading ofValue(CheckConfig check, String text) {
    String expected = check.settings().getOrDefault("expect", text);
    if (!expected.equals(text)) {
      return failed("the value is not `" + expected + "`");
    }
    Optional<BlockTimeFormat> format = check.blockTimeFormat();
    if (format.isPresent()) {
      return BlockTimeReader.read(check, format.get(), text);
    }
    if (!check.needsNumber()) {
      return PASSED;
    }
    BigDecimal number = parseNumber(text);
    return new CheckReading(number == null ? "the value is not a number" : null, number);
  }

  /** Reads a number, which is hexadecimal if it begins with {@code 0x}; null if it is none. */
  public static @Nullable BigDecimal parseNumber(String text) {
    if (HEXADECIMAL.matcher(text).matches()) {
      return new BigDecimal(new BigInteger(text.substring(2), 16));
    }
    return DECIMAL.matcher(text).matches() ? new BigDecimal(text) : null;
  }
}
