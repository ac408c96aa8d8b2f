package dev.drover.executor.check;

import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.format.configuration.CheckMistake;
import dev.drover.model.AgentId;
import dev.drover.model.RoleCommand;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.status.CheckState;
import dev.drover.model.status.CheckState.Verdict;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the health checks of one resource while its monitor runs, and publishes their values. On
 * the host's thread only.
 */
public final class ResourceChecks {
  /** Unchanged attributes are sent again, because a request may be lost. That costs no decision. */
  private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(1);

  /** Checks begin at multiples of this time: waking the threads costs more than a request does. */
  private static final Duration TICK = Duration.ofMillis(250);

  private final CheckHost host;
  private final StartupTimes startupTimes;
  private final String resource;
  private final boolean isAboutNode;
  private final Runnable onChange;
  private final Duration startTime;
  private final List<RepeatedCheck> checks = new CopyOnWriteArrayList<>();
  private final Map<String, Published> published = new HashMap<>();
  private @Nullable String failure;
  private @Nullable String passedAt;
  private @Nullable String failingAt;
  private boolean isCancelled;

  /** Whether this is an unpromoted instance, which has to keep running to catch up. */
  private boolean isSpare;

  private record Published(String value, Duration time) {}

  private record LatestRun(Verdict verdict, @Nullable BigDecimal value, @Nullable String problem) {
    CheckState toState(String resource, CheckConfig check, String node) {
      String number = value == null ? null : value.toPlainString();
      return new CheckState(resource, check.name(), node, verdict, number, problem);
    }
  }

  /** Creates an instance that calls back whenever {@link #applyTo} gives another result. */
  public ResourceChecks(
      CheckHost host,
      StartupTimes startupTimes,
      String resource,
      @Nullable AgentId agent,
      Runnable onChange) {
    this.host = host;
    this.startupTimes = startupTimes;
    this.resource = resource;
    this.isAboutNode = CheckConfig.NODE_AGENT.equals(agent);
    this.onChange = onChange;
    this.startTime = host.timer().now();
  }

  /** Starts the checks among a resource's options that apply to its role. */
  public void start(Map<String, String> options, boolean isPromoted, Duration delay) {
    isSpare = !isPromoted && options.containsKey(RoleCommand.QUERY.option());
    for (CheckConfig check : CheckConfig.in(options)) {
      if (!CheckMistake.findAll(check).isEmpty()) {
        failure = "check `%s` is invalid".formatted(check.name());
        return;
      } else if (check.appliesTo(isPromoted)) {
        checks.add(new RepeatedCheck(check));
      }
    }
    checks.forEach(each -> host.timer().schedule(delay, each::run));
  }

  /** Returns the attributes that the checks of a resource with these options set. */
  public static Set<String> attributesOf(
      String resource, @Nullable AgentId agent, Map<String, String> options) {
    return attributesOf(
        resource, CheckConfig.in(options).stream(), CheckConfig.NODE_AGENT.equals(agent));
  }

  /**
   * Returns those of them that outlast a stop. Nothing waits for a check that only reports, so a
   * constraint on its value would otherwise lapse between a restart and the check's next result.
   */
  public static Set<String> lastingAttributesOf(Map<String, String> options) {
    return CheckConfig.in(options).stream()
        .filter(CheckConfig::onlyReports)
        .flatMap(each -> Stream.ofNullable(each.attribute()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the attributes that the checks of the present role set. */
  public Set<String> attributes() {
    return attributesOf(resource, checks.stream().map(each -> each.check), isAboutNode);
  }

  /** Returns the state of each check of the present role. Called on any thread. */
  public List<CheckState> states(String node) {
    return checks.stream().map(each -> each.latest.toState(resource, each.check, node)).toList();
  }

  private static Set<String> attributesOf(
      String resource, Stream<CheckConfig> configured, boolean isAboutNode) {
    return configured
        .flatMap(each -> Stream.of(each.attribute(), verdictAttribute(resource, each, isAboutNode)))
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static @Nullable String verdictAttribute(
      String resource, CheckConfig check, boolean isAboutNode) {
    if (check.onlyReports()) {
      return check.reportAttribute(resource);
    }
    return isAboutNode ? healthAttribute(check) : null;
  }

  private static String healthAttribute(CheckConfig check) {
    return "#health-" + check.name();
  }

  /**
   * Turns the result of a monitor that found the service running into a failure, if a check fails.
   */
  public OperationResult applyTo(OperationResult result) {
    if (failure == null || !AgentResult.isRunning(result)) {
      return result;
    }
    int found = OcfExitCode.withoutDegraded(Task.MONITOR, result.exitCode());
    int code = found == OcfExitCode.OK ? OcfExitCode.GENERIC_ERROR : OcfExitCode.FAILED_PROMOTED;
    return new OperationResult(OperationResult.DONE, code, failure);
  }

  /** Reads and publishes a block time, without an effect on any verdict. Called on any thread. */
  void readBlockTime(String attribute) {
    checks.stream()
        .filter(each -> each.check.readsBlockTime() && attribute.equals(each.check.attribute()))
        .forEach(each -> host.timer().schedule(Duration.ZERO, each::runExtraRead));
  }

  public void cancel() {
    isCancelled = true;
    checks.forEach(each -> each.running.cancel());
    checks.forEach(each -> each.extraRead.cancel());
  }

  private void publish(String attribute, String value, Duration minInterval) {
    Published last = published.get(attribute);
    if (last == null
        || hasElapsed(last.time, last.value.equals(value) ? REPEAT_INTERVAL : minInterval)) {
      published.put(attribute, new Published(value, host.timer().now()));
      host.publish(attribute, value, () -> {});
    }
  }

  private Stream<RepeatedCheck> decisiveChecks() {
    return checks.stream().filter(each -> !each.check.onlyReports());
  }

  private boolean hasElapsed(Duration since, Duration time) {
    return host.timer().now().minus(since).compareTo(time) >= 0;
  }

  /** Keeps the first reason, because a monitor reports each new reason as another failure. */
  private void setFailure(@Nullable String reason) {
    if (!isCancelled && (failure == null) != (reason == null)) {
      failure = reason;
      onChange.run();
    }
  }

  private final class RepeatedCheck {
    private final CheckConfig check;
    private ResourceAgent.RunningCall running = () -> {};
    private ResourceAgent.RunningCall extraRead = () -> {};
    private boolean isExtraReadRunning;

    /** Reads are numbered, so that a slow one does not replace the value of a later one. */
    private long readCount;

    private long regularRead;
    private long publishedRead;
    private @Nullable BigDecimal lastValue;
    private Duration advancedAt = startTime;
    private Stall stall;
    private Lag lag;
    private int failures;
    private int failuresInStartup;
    private int successes;
    private final CheckJournal journal;
    private String detail = "";
    private volatile LatestRun latest = new LatestRun(Verdict.PENDING, null, null);

    /**
     * Whether it has passed since it began, or last failed. A value must have advanced for that.
     */
    private boolean hasPassed;

    private final Duration startup;

    /** Whether it has neither passed nor failed yet. */
    private boolean isStarting = true;

    RepeatedCheck(CheckConfig check) {
      this.check = check;
      this.startup = startupTimes.of(resource, check);
      this.stall = new Stall(check);
      this.lag = new Lag(host, check);
      this.journal = new CheckJournal(host, resource, check.name());
    }

    void run() {
      if (!isCancelled) {
        regularRead = ++readCount;
        running = host.read(resource, check, this::evaluate);
      }
    }

    void runExtraRead() {
      if (!isCancelled && !isExtraReadRunning) {
        isExtraReadRunning = true;
        long number = ++readCount;
        // Under a name of its own, it does not delay a regular run.
        extraRead =
            host.read(resource + "/handover", check, reading -> extraReadEnded(number, reading));
      }
    }

    private void extraReadEnded(long number, CheckReading reading) {
      isExtraReadRunning = false;
      BigDecimal value = reading.value();
      if (value != null && !isCancelled) {
        publishValue(number, value, Duration.ZERO);
      }
    }

    private void publishValue(long readNumber, BigDecimal value, Duration minInterval) {
      String attribute = check.attribute();
      if (attribute != null && readNumber >= publishedRead) {
        publishedRead = readNumber;
        publish(attribute, value.toPlainString(), minInterval);
      }
    }

    private void evaluate(CheckReading reading) {
      if (reading.equals(CheckReading.TOO_LARGE) && !isCancelled) {
        suspend(reading.detail());
        return;
      }
      detail = reading.detail();
      BigDecimal value = reading.value();
      if (value == null || isCancelled) {
        finishRun(reading.problem(), reading.problem() == null);
        return;
      }
      publishValue(regularRead, value, check.publishInterval());
      boolean passes =
          check.advancesWithin().isZero() || (lastValue != null && value.compareTo(lastValue) > 0);
      if (passes || lastValue == null) {
        advancedAt = host.timer().now();
        stall = new Stall(check);
      }
      lastValue = value;
      lag.update(() -> Objects.requireNonNull(lastValue));
      if (passes || !hasElapsed(advancedAt, check.advancesWithin())) {
        finishRun(describeLag(), passes && !lag.isBehind());
        return;
      }
      String problem = "the value has stopped at " + value.toPlainString();
      String attribute = check.attribute();
      if (attribute == null) {
        finishRun(problem, false);
      } else {
        host.readOtherNodes(
            attribute,
            others -> {
              boolean isOwn = others.isPresent() && stall.isOwn(value, others.get());
              finishRun(isOwn ? problem : null, false);
            });
      }
    }

    /** Ends a run that says nothing. The value's progress is judged anew from the next one on. */
    private void suspend(String reason) {
      advancedAt = host.timer().now();
      stall = new Stall(check);
      lag = new Lag(host, check);
      failures = hasFailed() ? failures : 0;
      failuresInStartup = 0;
      journal.runEnded(reason, "");
      latest = new LatestRun(hasFailed() ? Verdict.FAILED : Verdict.PENDING, null, reason);
      scheduleNextRun();
    }

    private @Nullable String describeLag() {
      return lag.isBehindAdvancingNode() && !isSpare
          ? "the value is more than %s behind that of another node"
              .formatted(check.settings().get(CheckConfig.MAX_BEHIND))
          : null;
    }

    private boolean hasFailed() {
      return failures >= check.failures();
    }

    private void finishRun(@Nullable String problem, boolean passes) {
      if (isCancelled) {
        return;
      }
      successes = problem == null ? Math.min(successes + 1, check.passes()) : 0;
      boolean isStable = successes == check.passes();
      hasPassed |= passes && isStable;
      if (problem == null) {
        failures = hasFailed() && !isStable ? failures : 0;
      } else if (!hasFailed() && (hasPassed || hasElapsed(startTime, startup))) {
        failures++;
      }
      hasPassed &= !hasFailed();
      noteEndOfStartup();
      journal.runEnded(problem, detail);
      latest = new LatestRun(verdict(), lastValue, problem);
      countRunsInStartup(problem);
      if (check.onlyReports()) {
        if (isStable || hasFailed()) {
          String verdict = hasFailed() ? CheckConfig.REPORTED_FAILED : CheckConfig.REPORTED_PASSING;
          publish(check.reportAttribute(resource), verdict, Duration.ZERO);
        }
      } else if (isAboutNode) {
        if (isStable || hasFailed()) {
          publish(healthAttribute(check), hasFailed() ? "red" : "green", Duration.ZERO);
        }
      } else if (hasFailed() && failure == null) {
        reportFailure("check `%s` failed: %s".formatted(check.name(), problem));
        return;
      } else if (decisiveChecks().noneMatch(RepeatedCheck::hasFailed)) {
        setFailure(null);
        if (passedAt == null && decisiveChecks().allMatch(each -> each.hasPassed)) {
          passedAt = Long.toString(host.currentTimeMillis());
        }
        if (passedAt != null) {
          publish(CheckConfig.PASSED_AT + resource, passedAt, Duration.ZERO);
        }
      }
      scheduleNextRun();
    }

    /** Whether a failure counts against the service. The check of a node has none. */
    private boolean judgesService() {
      return !isAboutNode && !check.onlyReports();
    }

    private void noteEndOfStartup() {
      if (!isStarting || !judgesService() || !(hasPassed || hasFailed())) {
        return;
      }
      isStarting = false;
      if (hasPassed) {
        startupTimes.passedAfter(resource, check, host.timer().now().minus(startTime));
      } else {
        startupTimes.ranOut(resource, check);
      }
    }

    private Verdict verdict() {
      if (failures > 0) {
        return hasFailed() ? Verdict.FAILED : Verdict.FAILING;
      }
      return hasPassed ? Verdict.PASSING : Verdict.PENDING;
    }

    /** A check of only the promoted role says nothing about which instance is better. */
    private void countRunsInStartup(@Nullable String problem) {
      failuresInStartup = problem == null || failures > 0 ? 0 : failuresInStartup + 1;
      if (failuresInStartup > 0
          && failuresInStartup % check.failures() == 0
          && check.appliesTo(false)
          && judgesService()) {
        failingAt = Objects.requireNonNullElse(failingAt, Long.toString(host.currentTimeMillis()));
        publish(CheckConfig.FAILING_AT + resource, failingAt, Duration.ZERO);
      }
    }

    private void scheduleNextRun() {
      Duration interval = check.interval();
      long excess = Math.floorMod(host.timer().now().plus(interval).toNanos(), TICK.toNanos());
      host.timer()
          .schedule(interval.toSeconds() > 0 ? interval.minusNanos(excess) : interval, this::run);
    }

    /** Publishes the time first, so that the rules know of it when the monitor fails. */
    private void reportFailure(String reason) {
      passedAt = null;
      Runnable report =
          () -> {
            setFailure(reason);
            scheduleNextRun();
          };
      String now = Long.toString(host.currentTimeMillis());
      host.publish(CheckConfig.FAILED_AT + resource, now, report);
    }
  }
}
