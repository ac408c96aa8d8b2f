package dev.drover.executor.signer;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.check.RequestAgent;
import dev.drover.model.signer.ValidatorKey;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the key file of a follower before its start. A child process searches the file, so its
 * content never reaches the daemon, and a file system that hangs ends in a timeout.
 */
public final class KeyFileCheck {
  private static final int MISSING = 10;
  private static final int HAS_ADDRESS = 11;

  /** Only the exit code 1 of grep shows that it has read the whole file without a match. */
  private static final String SCRIPT =
      """
      file=%s
      test -f "$file" && test -s "$file" || exit %d
      grep -qsiF -e %s -- "$file" && exit %d
      test $? = 1
      """;

  private final ValidatorKey key;

  public KeyFileCheck(ValidatorKey key) {
    this.key = key;
  }

  /** Returns the call that precedes a start. */
  public AgentCall callBefore(AgentCall start) {
    String digits = key.address().replaceFirst("^hx", "");
    String script =
        SCRIPT.formatted(quote(key.followerFile()), MISSING, quote(digits), HAS_ADDRESS);
    return RequestAgent.call(
        start.resource() + "/key-file", Task.STATUS, start.timeout(), Map.of("command", script));
  }

  /** Returns the result of a start that must not follow this result of the call. */
  public Optional<AgentResult> findRefusal(AgentResult result) {
    OperationResult end = result.operationResult();
    if (end.status() == OperationResult.CANCELLED) {
      return Optional.of(result);
    }
    if (RequestAgent.findProblem(result) == null) {
      return Optional.empty();
    }
    String problem =
        switch (end.exitCode()) {
          case MISSING -> "is missing or empty";
          case HAS_ADDRESS -> "names the validator's address";
          default -> "cannot be read";
        };
    return Optional.of(
        AgentResult.error(
            "the key file %s %s; the follower needs a key of its own there"
                .formatted(key.followerFile(), problem),
            result.duration()));
  }

  private static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
