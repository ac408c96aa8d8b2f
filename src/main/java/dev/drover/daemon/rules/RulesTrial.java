package dev.drover.daemon.rules;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.SnapshotCopies;
import dev.drover.daemon.rules.RulesComparison.RulesChanges;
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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tries new rules before a cluster uses them. They decide on the present state, and on the states
 * in which one node has just been lost. This runs in a separate process, which ends if the rules
 * take too much time or memory.
 */
public final class RulesTrial {
  /** The limit for the heap of the process. */
  public static final int MAX_HEAP_MB = 384;

  private static final Duration PARENT_POLL_INTERVAL = Duration.ofSeconds(1);

  /** Precedes the other arguments of the process if a cluster has accepted the rules before. */
  private static final String ACCEPTED_BEFORE = "--accepted-before";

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
   * @throws TrialAbortedException if the process lacks time or memory
   */
  static void runInNewProcess(
      List<String> command,
      ClusterStateSnapshot snapshot,
      RulesOrigin origin,
      NodeLossRehearsal losses) {
    new TrialRunner(command).run(toArguments(origin, losses), MessageCodec.encode(snapshot));
  }

  private static List<String> toArguments(RulesOrigin origin, NodeLossRehearsal losses) {
    List<String> arguments = new ArrayList<>(losses.toArguments());
    if (origin == RulesOrigin.STORED) {
      arguments.add(0, ACCEPTED_BEFORE);
    }
    return arguments;
  }

  /**
   * Compares the decisions of rules in another process.
   *
   * @param snapshot the cluster as it is, with its present rules
   * @throws IllegalArgumentException if the new rules fail
   * @throws TrialAbortedException if the process lacks time or memory
   */
  static RulesChanges compareInNewProcess(
      List<String> command,
      ClusterStateSnapshot snapshot,
      Map<String, String> newRules,
      RulesOrigin origin,
      NodeLossRehearsal losses) {
    TimeLimitedProgram.Result result =
        new TrialRunner(command)
            .run(toArguments(origin, losses), encodeComparison(snapshot, newRules));
    return new RulesChanges(TrialRunner.textOf(result), result.exitCode() == TrialRunner.HARMFUL);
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
        return TrialRunner.ACCEPTED;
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
        return TrialRunner.ACCEPTED;
      }
      RulesChanges changes =
          loader.compareHere(
              first.rules(), readSnapshot(snapshots.get(1)).rules(), origin, state, losses, now);
      out.println(changes.text());
      return changes.isHarmful() ? TrialRunner.HARMFUL : TrialRunner.ACCEPTED;
    } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError error) {
      return report(error, out);
    }
  }

  private static int report(Throwable error, PrintStream out) {
    out.println(
        error instanceof StackOverflowError
            ? "the rules are nested too deeply"
            : error.getMessage());
    return RulesWithFallback.hasCause(error, OutOfMemoryError.class)
        ? TrialRunner.OUT_OF_MEMORY
        : TrialRunner.INVALID;
  }

  public static ClusterState readState(ClusterStateSnapshot snapshot) {
    ClusterStateMachine stateReader = new ClusterStateMachine(ConfigurationTextReader::read);
    stateReader.restore(snapshot);
    return stateReader.state();
  }

  private static ClusterStateSnapshot readSnapshot(String json) throws IOException {
    return MessageCodec.decodeSnapshot(json.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Ends this process with its daemon, which enforces the limits of time. If memory runs out, the
   * kernel ends this process before the daemon.
   */
  public static void limitThisProcess() {
    DaemonThreads.start("end", RulesTrial::haltWithParent);
    try {
      Files.write(Path.of("/proc/self/oom_score_adj"), "1000".getBytes(StandardCharsets.UTF_8));
    } catch (IOException notLinux) {
      // The kernel has no such setting.
    }
  }

  private static void haltWithParent() {
    Optional<ProcessHandle> parent = ProcessHandle.current().parent();
    try {
      while (ProcessHandle.current().parent().equals(parent)) {
        Thread.sleep(PARENT_POLL_INTERVAL.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Runtime.getRuntime().halt(1);
  }
}
