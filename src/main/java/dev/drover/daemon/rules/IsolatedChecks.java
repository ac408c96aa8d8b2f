package dev.drover.daemon.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.ConfigurationChecks.Result;
import dev.drover.protocol.MessageCodec;
import dev.drover.state.ClusterStateSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Runs checks in the process of a {@link RulesTrial}. An operator's check may exhaust the memory
 * with any new configuration or report, and no thread of the daemon could be stopped before that.
 * One process checks the states before and after a change, so that it loads the rules once.
 */
public final class IsolatedChecks {

  /** The arguments that have the process run checks. */
  static final List<String> ARGUMENTS = List.of("--checks");

  static final int MAX_STATES = 2;

  /** The maximum size of the findings for one state, in bytes. */
  static final int MAX_RESULT_SIZE = 4 << 20;

  record Request(ClusterStateSnapshot snapshot, long time, List<EncodedFact> facts) {}

  record EncodedFact(String type, byte[] json) {}

  private record Subject(ClusterStateSnapshot snapshot, List<Object> reportedFacts) {}

  private final List<String> command;
  private final Instant now;
  private final List<Subject> subjects = new ArrayList<>();

  /** Null until the process has run. */
  private @Nullable List<Result> results;

  private boolean hasJointRunFailed;

  /**
   * Creates checks without a state.
   *
   * @param command starts the process
   */
  IsolatedChecks(List<String> command, Instant now) {
    this.command = command;
    this.now = now;
  }

  /**
   * Adds a state, and returns its checks. The first that are run start the process for all states.
   * They throw {@link IllegalArgumentException} if that fails.
   *
   * @param snapshot the state to check, with the rules, which are the same for all states
   * @param reportedFacts the facts with which the checks will be run
   */
  public synchronized ConfigurationChecks add(
      ClusterStateSnapshot snapshot, List<Object> reportedFacts) {
    int position = subjects.size();
    subjects.add(new Subject(snapshot, reportedFacts));
    return sameFacts -> resultOf(position);
  }

  /** A check that fails for one state must not hide the result for the state that repairs it. */
  private synchronized Result resultOf(int position) {
    if (!hasJointRunFailed) {
      try {
        return results().get(position);
      } catch (IllegalArgumentException failure) {
        if (subjects.size() == 1) {
          throw failure;
        }
        hasJointRunFailed = true;
      }
    }
    IsolatedChecks alone = new IsolatedChecks(command, now);
    alone.subjects.add(subjects.get(position));
    return alone.resultOf(0);
  }

  private synchronized List<Result> results() {
    if (results == null) {
      List<String> lines = runProcess().lines().toList();
      if (lines.size() < subjects.size()) {
        throw new IllegalArgumentException("the process of the checks gave no result");
      }
      // The JVM may print warnings first.
      results =
          lines.stream()
              .skip(lines.size() - subjects.size())
              .map(IsolatedChecks::decodeResult)
              .toList();
    }
    return results;
  }

  /** A check that has used up its time or memory counts as one that fails. */
  private String runProcess() {
    try {
      return new TrialRunner(command).run(ARGUMENTS, encodeRequests()).output();
    } catch (TrialAbortedException aborted) {
      throw new IllegalArgumentException(aborted.getMessage(), aborted);
    }
  }

  private static Result decodeResult(String line) {
    try {
      return MessageCodec.fromJson(line.getBytes(UTF_8), Result.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a line for each state. */
  byte[] encodeRequests() {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    for (Subject subject : subjects) {
      List<EncodedFact> facts =
          subject.reportedFacts.stream()
              .map(fact -> new EncodedFact(fact.getClass().getName(), MessageCodec.toJson(fact)))
              .toList();
      lines.writeBytes(
          MessageCodec.toJson(new Request(subject.snapshot, now.toEpochMilli(), facts)));
      lines.write('\n');
    }
    return lines.toByteArray();
  }

  /** Runs the checks, and returns a line for each request; called in the separate process. */
  static String answer(byte[] input, PlannerLoader loader) throws IOException {
    List<Request> requests = new ArrayList<>();
    for (String line : new String(input, UTF_8).lines().toList()) {
      requests.add(MessageCodec.fromJson(line.getBytes(UTF_8), Request.class));
    }
    TransitionPlanner planner = loader.loadAccepted(requests.get(0).snapshot.rules());
    StringJoiner lines = new StringJoiner("\n");
    for (Request request : requests) {
      lines.add(answer(request, planner));
    }
    return lines.toString();
  }

  private static String answer(Request request, TransitionPlanner planner) throws IOException {
    List<Object> facts = new ArrayList<>();
    for (EncodedFact fact : request.facts) {
      try {
        facts.add(MessageCodec.fromJson(fact.json, Class.forName(fact.type)));
      } catch (ClassNotFoundException upgraded) {
        throw new IOException("the installed release has no fact `" + fact.type + "`", upgraded);
      }
    }
    Result result =
        planner
            .plan(RulesTrial.readState(request.snapshot), Instant.ofEpochMilli(request.time))
            .decision()
            .checks()
            .run(facts);
    byte[] json = MessageCodec.toJson(result);
    if (json.length > MAX_RESULT_SIZE) {
      throw new IllegalArgumentException(
          "its %d findings take more than %d MB"
              .formatted(result.findings().size(), MAX_RESULT_SIZE >> 20));
    }
    return new String(json, UTF_8);
  }
}
