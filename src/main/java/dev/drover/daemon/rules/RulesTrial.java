package dev.drover.daemon.rules;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.SnapshotCopies;
import dev.drover.daemon.rules.RulesComparison.RulesChanges;
import dev.drover.executor.process.DaemonPriority;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.format.DaemonThreads;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.MessageCodec;
import dev.drover.state.ClusterStateMachine;
import dev.drover.state.ClusterStateSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Tries new rules before a cluster uses them. They decide on the present state, and on the states
 * in which one node has just been lost. This runs in a separate process, which ends if the rules
 * take too much time or memory.
 */
public final class RulesTrial {
  /** Less than the minute that a member has to check rules. */
  private static final Duration TIMEOUT = Duration.ofSeconds(50);

  private static final Duration MAX_PROCESSOR_TIME = TIMEOUT.multipliedBy(2);

  /** The maximum size of the findings of {@link IsolatedChecks} for one state, in bytes. */
  static final int MAX_RESULT_SIZE = 4 << 20;

  /** The maximum length of an output that is shown to people. */
  private static final int MAX_TEXT_LENGTH = 64 << 10;

  /** Precedes the other arguments of the process if a cluster has accepted the rules before. */
  private static final String ACCEPTED_BEFORE = "--accepted-before";

  private static final int ACCEPTED = 0;
  private static final int FAILED = 1;

  /** The exit code if the new rules work, but stop a service or fence a node. */
  private static final int HARMFUL = 3;

  /** The exit code after SIGKILL, with which the kernel frees memory. */
  private static final int KILLED = 137;

  private RulesTrial() {}

  /** Makes all decisions of a trial, and discards them. */
  static void tryDecisions(
      TransitionPlanner rules, ClusterState state, NodeLossRehearsal losses, Instant now) {
    tryChecks(rules, state, now);
    losses.forEachLoss(
        state,
        NodeLossRehearsal.TIME_FOR_WORKER_NODES,
        (node, stateAfterLoss) -> rules.plan(stateAfterLoss, now));
  }

  /** Runs the checks, so that one that fails already is rejected with its policy. */
  static void tryChecks(TransitionPlanner rules, ClusterState state, Instant now) {
    rules.plan(state, now).decision().checks().run(List.of());
  }

  /**
   * Tries rules in another process, and waits until it ends.
   *
   * @param command starts the process, which calls {@link #runAsProcess}
   * @param snapshot the cluster as it is, with the new rules
   * @throws IllegalArgumentException if the rules fail
   */
  static void runInNewProcess(
      List<String> command,
      ClusterStateSnapshot snapshot,
      RulesOrigin origin,
      NodeLossRehearsal losses) {
    runSuccessfully(command, MessageCodec.encode(snapshot), toArguments(origin, losses));
  }

  private static List<String> toArguments(RulesOrigin origin, NodeLossRehearsal losses) {
    List<String> arguments = new ArrayList<>(losses.toArguments());
    if (origin == RulesOrigin.STORED) {
      arguments.add(0, ACCEPTED_BEFORE);
    }
    return arguments;
  }

  /**
   * Runs the process, and returns its output.
   *
   * @throws IllegalArgumentException if the rules fail
   */
  static String runSuccessfully(List<String> command, byte[] input, List<String> arguments) {
    TimeLimitedProgram.Result result = run(command, input, arguments);
    if (result.exitCode() != ACCEPTED) {
      throw new IllegalArgumentException(reason(result));
    }
    return result.output();
  }

  /**
   * Compares the decisions of rules in another process.
   *
   * @param snapshot the cluster as it is, with its present rules
   * @throws IllegalArgumentException if the new rules fail
   */
  static RulesChanges compareInNewProcess(
      List<String> command,
      ClusterStateSnapshot snapshot,
      Map<String, String> newRules,
      RulesOrigin origin,
      NodeLossRehearsal losses) {
    TimeLimitedProgram.Result result =
        run(command, encodeComparison(snapshot, newRules), toArguments(origin, losses));
    if (result.exitCode() != ACCEPTED && result.exitCode() != HARMFUL) {
      throw new IllegalArgumentException(reason(result));
    }
    return new RulesChanges(text(result), result.exitCode() == HARMFUL);
  }

  /** Returns the input with which {@link #runAsProcess} compares rules with the present ones. */
  public static byte[] encodeComparison(
      ClusterStateSnapshot snapshot, Map<String, String> newRules) {
    ByteArrayOutputStream input = new ByteArrayOutputStream();
    input.writeBytes(MessageCodec.encode(withRules(snapshot, snapshot.rules())));
    input.write('\n');
    input.writeBytes(MessageCodec.encode(withRules(snapshot, newRules)));
    return input.toByteArray();
  }

  /** Returns a snapshot with other rules, and without the history, which no decision needs. */
  public static ClusterStateSnapshot withRules(
      ClusterStateSnapshot snapshot, Map<String, String> rules) {
    return SnapshotCopies.withoutHistory(snapshot, rules, snapshot.status());
  }

  private static TimeLimitedProgram.Result run(
      List<String> command, byte[] input, List<String> arguments) {
    List<String> commandLine = new ArrayList<>(DaemonPriority.resetCommand());
    commandLine.addAll(command);
    commandLine.addAll(arguments);
    try {
      int maxOutput = IsolatedChecks.MAX_STATES * MAX_RESULT_SIZE + MAX_TEXT_LENGTH;

      return TimeLimitedProgram.run(commandLine, input, TIMEOUT, maxOutput);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalArgumentException("the trial of the rules was interrupted", e);
    }
  }

  private static String reason(TimeLimitedProgram.Result result) {
    if (!result.hasExited()) {
      return timeoutMessage();
    }
    if (result.exitCode() == KILLED) {
      return "the process that tries the rules was killed, probably for lack of memory%nhint: a trial needs about 250 MB beside the daemon; free some memory on this machine, and retry"
          .formatted();
    }
    return result.output().isEmpty()
        ? "the rules were tried in a process that exited with " + result.exitCode()
        : text(result);
  }

  private static String text(TimeLimitedProgram.Result result) {
    return result.output().substring(0, Math.min(result.output().length(), MAX_TEXT_LENGTH));
  }

  private static String timeoutMessage() {
    return "the rules did not decide within %d s%nhint: check for a rule that joins facts with no field in common, or retry when this machine is less busy"
        .formatted(TIMEOUT.toSeconds());
  }

  /**
   * Tries the rules of a snapshot; called in the separate process.
   *
   * @param in contains the snapshot. If there are two, one in each line, the decisions by the rules
   *     of the second are compared with those by the rules of the first.
   * @param out receives the problem if the rules fail, and the changed decisions
   * @param arguments the arguments of the process, which name the nodes whose loss is tried, or are
   *     those of {@link IsolatedChecks}
   * @return the exit code of the process
   */
  public static int runAsProcess(
      InputStream in, PrintStream out, List<String> arguments, PlannerLoader loader) {
    try {
      if (arguments.equals(IsolatedChecks.ARGUMENTS)) {
        out.println(IsolatedChecks.answer(in.readAllBytes(), loader));
        return ACCEPTED;
      }
      List<String> snapshots =
          new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
      ClusterStateSnapshot first = readSnapshot(snapshots.get(0));
      ClusterState state = readState(first);
      Instant now = Instant.now();
      boolean isStored = arguments.indexOf(ACCEPTED_BEFORE) == 0;
      RulesOrigin origin = isStored ? RulesOrigin.STORED : RulesOrigin.NEW;
      NodeLossRehearsal losses =
          NodeLossRehearsal.parse(arguments.subList(isStored ? 1 : 0, arguments.size()));
      if (snapshots.size() == 1) {
        tryDecisions(loader.load(first.rules(), origin), state, losses, now);
        return ACCEPTED;
      }
      RulesChanges changes =
          loader.compareHere(
              first.rules(), readSnapshot(snapshots.get(1)).rules(), origin, state, losses, now);
      out.println(changes.text());
      return changes.isHarmful() ? HARMFUL : ACCEPTED;
    } catch (IOException | RuntimeException error) {
      out.println(error.getMessage());
    } catch (StackOverflowError | OutOfMemoryError tooMuch) {
      out.println("the rules take too much memory: " + tooMuch.getMessage());
    }
    return FAILED;
  }

  public static ClusterState readState(ClusterStateSnapshot snapshot) {
    ClusterStateMachine stateReader = new ClusterStateMachine(ConfigurationTextReader::read);
    stateReader.restore(snapshot);
    return stateReader.state();
  }

  private static ClusterStateSnapshot readSnapshot(String json) throws IOException {
    return MessageCodec.decodeSnapshot(json.getBytes(StandardCharsets.UTF_8));
  }

  private static Duration processorTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(MAX_PROCESSOR_TIME);
  }

  /**
   * Limits the processor time of this process, in case the daemon that would end it no longer runs.
   * If memory runs out, the kernel ends this process before the daemon.
   */
  public static void limitThisProcess() {
    DaemonThreads.start(
        "end",
        () -> {
          try {
            do {
              Thread.sleep(TIMEOUT.toMillis());
            } while (processorTime().compareTo(MAX_PROCESSOR_TIME) < 0);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          Runtime.getRuntime().halt(1);
        });
    try {
      Files.write(Path.of("/proc/self/oom_score_adj"), "1000".getBytes(StandardCharsets.UTF_8));
    } catch (IOException notLinux) {
      // The kernel has no such setting.
    }
  }
}
