package dev.drover.daemon.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.drover.controller.protocol.MessageCodec;
import dev.drover.controller.state.ClusterStateSnapshot;
import dev.drover.model.plan.ConfigurationChecks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs checks in the process of a {@link RulesTrial}. An operator's check may exhaust the memory
 * with any new configuration or report, and no thread of the daemon could be stopped before that.
 *
 * @param command starts the process
 * @param snapshot the state to check, with the rules that contain the checks
 */
record IsolatedChecks(List<String> command, ClusterStateSnapshot snapshot, Instant now)
    implements ConfigurationChecks {
  /** The arguments that have the process run checks. */
  static final List<String> ARGUMENTS = List.of("--checks");

  record Request(ClusterStateSnapshot snapshot, long time, List<EncodedFact> facts) {}

  record EncodedFact(String type, byte[] json) {}

  @Override
  public Result run(List<Object> reportedFacts) {
    String output = RulesTrial.runSuccessfully(command, encodeRequest(reportedFacts), ARGUMENTS);
    try {
      // The JVM may print warnings first.
      String lastLine = output.substring(output.lastIndexOf('\n') + 1);
      return MessageCodec.fromJson(lastLine.getBytes(UTF_8), Result.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  byte[] encodeRequest(List<Object> reportedFacts) {
    List<EncodedFact> facts =
        reportedFacts.stream()
            .map(fact -> new EncodedFact(fact.getClass().getName(), MessageCodec.toJson(fact)))
            .toList();
    return MessageCodec.toJson(new Request(snapshot, now.toEpochMilli(), facts));
  }

  /** Runs the checks of a request, and returns their result; called in the separate process. */
  static String answer(byte[] input, PlannerLoader loader) throws IOException {
    Request request = MessageCodec.fromJson(input, Request.class);
    List<Object> facts = new ArrayList<>();
    for (EncodedFact fact : request.facts) {
      try {
        facts.add(MessageCodec.fromJson(fact.json, Class.forName(fact.type)));
      } catch (ClassNotFoundException upgraded) {
        throw new IOException("the installed release has no fact `" + fact.type + "`", upgraded);
      }
    }
    Result result =
        loader
            .loadAccepted(request.snapshot.rules())
            .plan(RulesTrial.readState(request.snapshot), Instant.ofEpochMilli(request.time))
            .decision()
            .checks()
            .run(facts);
    byte[] json = MessageCodec.toJson(result);
    if (json.length > RulesTrial.MAX_RESULT_SIZE) {
      throw new IllegalArgumentException(
          "its %d findings take more than %d MB"
              .formatted(result.findings().size(), RulesTrial.MAX_RESULT_SIZE >> 20));
    }
    return new String(json, UTF_8);
  }
}
