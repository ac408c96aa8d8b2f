package dev.drover.protocol;

import dev.drover.protocol.MemberRequest.CompileRules;
import dev.drover.protocol.MemberRequest.CompileStoredRules;
import dev.drover.protocol.OperatorRequest.ApplyRules;
import dev.drover.protocol.OperatorRequest.CheckStoredRules;
import dev.drover.protocol.OperatorRequest.PreviewRules;
import dev.drover.protocol.OperatorRequest.RestoreRules;
import java.time.Duration;
import java.util.Set;

/** Says how long a trial of rules may take, so that whoever waits for one waits long enough. */
public final class TrialTime {
  /** A trial of ten processor seconds ends in this time, even with a sixtieth of a processor. */
  public static final Duration MAX_ELAPSED = Duration.ofMinutes(10);

  private static final Set<String> VERBS =
      Set.of(
          ApplyRules.VERB,
          ApplyRules.VERB_WITH_MESSAGE,
          CheckStoredRules.VERB,
          PreviewRules.VERB,
          PreviewRules.VERB_FOR_STORED,
          RestoreRules.VERB,
          CompileRules.VERB,
          CompileStoredRules.VERB);

  private TrialTime() {}

  /** Returns the timeout for the response to a request, which is longer if that tries rules. */
  public static Duration extend(Duration usualTimeout, String verb) {
    return VERBS.contains(verb) ? usualTimeout.plus(MAX_ELAPSED) : usualTimeout;
  }
}
