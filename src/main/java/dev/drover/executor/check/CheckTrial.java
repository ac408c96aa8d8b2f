package dev.drover.executor.check;

import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.format.JsonValues;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of a check on request, which has no effect on the cluster.
 *
 * @param node null if the check has run nowhere, or outside a cluster
 * @param reason why the run has failed or was skipped; empty if it has passed
 * @param detail more about the result, such as a command's error output; may be empty
 * @param value what the check has taken from the response; null if it takes nothing
 * @param response the beginning of the response or output, with secrets masked
 */
public record CheckTrial(
    String resource,
    String check,
    @Nullable String node,
    Result result,
    String reason,
    String detail,
    @Nullable String value,
    String response,
    long durationMs) {

  /** A command must get its response before the requests between members expire. */
  public static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);

  private static final int MAX_RESPONSE_LENGTH = 1000;
  private static final int MAX_VALUE_LENGTH = 100;

  /** How a trial has ended. */
  public enum Result {
    PASSED,
    FAILED,
    SKIPPED;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The trials of one command, as they are sent.
   *
   * @param isLate true if a node was asked, and has not answered in time; otherwise null
   */
  public record Batch(List<CheckTrial> trials, @Nullable Boolean isLate) {}

  public static CheckTrial skipped(
      String resource, String check, @Nullable String node, String reason) {
    return new CheckTrial(resource, check, node, Result.SKIPPED, reason, "", null, "", 0);
  }

  /** Runs a valid check on this machine. Reads its secret files, and so may block. */
  public static void run(
      ResourceAgent agents,
      InstantSource monotonicClock,
      String resource,
      CheckConfig configured,
      @Nullable String node,
      Consumer<CheckTrial> then) {
    boolean isShortened = configured.timeout().compareTo(MAX_TIMEOUT) > 0;
    CheckConfig check =
        isShortened ? configured.with("timeout", MAX_TIMEOUT.toSeconds() + "s") : configured;
    CheckSecrets secrets = CheckSecrets.read(check.settings());
    Instant start = monotonicClock.instant();
    // Under a name of its own, it does not wait for a regular run.
    String name = resource + "/" + check.name() + "/trial";
    agents.start(
        RequestAgent.call(name, Task.STATUS, check.timeout(), check.settings()),
        end -> {
          Duration duration = Duration.between(start, monotonicClock.instant());
          CheckReading reading = CheckReading.of(check, end);
          if (reading.equals(CheckReading.TOO_LARGE)) {
            then.accept(skipped(resource, check.name(), node, reading.detail()));
            return;
          }
          if (isShortened && reading.problem() != null && hasUsedUpItsTime(end, duration)) {
            then.accept(cutShort(resource, check.name(), node));
            return;
          }
          then.accept(
              new CheckTrial(
                  resource,
                  check.name(),
                  node,
                  reading.problem() == null ? Result.PASSED : Result.FAILED,
                  Objects.requireNonNullElse(reading.problem(), ""),
                  reading.detail(),
                  findValue(check, reading, end.output())
                      .map(value -> show(value, MAX_VALUE_LENGTH, secrets))
                      .orElse(null),
                  show(end.output(), MAX_RESPONSE_LENGTH, secrets),
                  duration.toMillis()));
        });
  }

  /** A request that expires ends with an error, and not with the status of a timeout. */
  private static boolean hasUsedUpItsTime(AgentResult end, Duration duration) {
    return end.operationResult().status() == OperationResult.TIMEOUT
        || duration.compareTo(MAX_TIMEOUT) >= 0;
  }

  private static CheckTrial cutShort(String resource, String check, @Nullable String node) {
    String reason =
        "it gave no result in the %d s that a trial may take".formatted(MAX_TIMEOUT.toSeconds());
    return new CheckTrial(
        resource, check, node, Result.SKIPPED, reason, "", null, "", MAX_TIMEOUT.toMillis());
  }

  /** Whether the trial was ended before the check's own timeout, so that it might have passed. */
  public boolean wasCutShort() {
    return result == Result.SKIPPED && durationMs >= MAX_TIMEOUT.toMillis();
  }

  private static Optional<String> findValue(
      CheckConfig check, CheckReading reading, String response) {
    return Optional.ofNullable(reading.value())
        .map(BigDecimal::toPlainString)
        .or(() ->
            Optional.ofNullable(check.valuePointer())
                .flatMap(pointer -> JsonValues.find(response, pointer)));
  }

  /** Masks more than it shows, so that no secret is cut in half. */
  private static String show(String text, int maxLength, CheckSecrets secrets) {
    String start = text.substring(0, Math.min(text.length(), 20 * MAX_RESPONSE_LENGTH));
    return CheckReading.excerpt(secrets.mask(start), maxLength);
  }

  /** Names the check and its place, such as {@code check `up` of web on node1}. */
  public String subject() {
    return "check `%s` of %s%s".formatted(check, resource, node == null ? "" : " on " + node);
  }
}
