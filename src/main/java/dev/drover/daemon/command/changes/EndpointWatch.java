package dev.drover.daemon.command.changes;

import dev.drover.analysis.switchover.AskedEndpoints;
import dev.drover.analysis.switchover.EndpointAnswer;
import dev.drover.analysis.switchover.EndpointAnswer.Result;
import dev.drover.daemon.command.surveys.EndpointSurvey;
import dev.drover.model.config.ClientEndpoint;
import dev.drover.model.config.Configuration;
import dev.drover.state.SwitchoverRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps asking a service that one switchover has moved, until another node has had an answer. On
 * the event loop only.
 */
final class EndpointWatch {
  /** A result, and the times of the first and the latest requests that have had it. */
  private record Streak(Result result, Instant first, Instant latest) {}

  private final EndpointSurvey survey;
  private final InstantSource monotonicClock;
  private final Map<ClientEndpoint, Streak> streaks = new HashMap<>();
  private boolean isAsking;

  EndpointWatch(EndpointSurvey survey, InstantSource monotonicClock) {
    this.survey = survey;
    this.monotonicClock = monotonicClock;
  }

  /** Asks again at the endpoints that have not answered, unless earlier requests still run. */
  void ask(SwitchoverRecord record, Configuration configuration) {
    List<ClientEndpoint> open =
        answers(record, configuration).stream()
            .filter(answer -> answer.result() != Result.ANSWERS_OTHERS)
            .map(EndpointAnswer::endpoint)
            .toList();
    if (isAsking || open.isEmpty()) {
      return;
    }
    isAsking = true;
    Instant begun = monotonicClock.instant();
    survey.ask(
        open,
        record.target(),
        configuration,
        results -> {
          isAsking = false;
          results.forEach((endpoint, result) -> remember(endpoint, result, begun));
        });
  }

  private void remember(ClientEndpoint endpoint, Result result, Instant time) {
    Streak last = streaks.get(endpoint);
    if (result == Result.UNKNOWN && last != null && last.result().isSilence()) {
      // That no node could ask this time is no sign of recovery.
      streaks.put(endpoint, new Streak(last.result(), last.first(), time));
      return;
    }
    Instant first = last != null && continues(last.result(), result) ? last.first() : time;
    streaks.put(endpoint, new Streak(result, first, time));
  }

  /** A service that has only just begun to listen gets the whole time for its first answer. */
  private static boolean continues(Result last, Result next) {
    return last == next || (last == Result.ANSWERS_LOCALLY && next == Result.SILENT);
  }

  /** Returns what is known of each endpoint. */
  List<EndpointAnswer> answers(SwitchoverRecord record, Configuration configuration) {
    return AskedEndpoints.afterMove(record, configuration).stream().map(this::answerAt).toList();
  }

  private EndpointAnswer answerAt(ClientEndpoint endpoint) {
    Streak streak = streaks.get(endpoint);
    return streak == null
        ? new EndpointAnswer(endpoint, Result.PENDING, Duration.ZERO)
        : new EndpointAnswer(
            endpoint, streak.result(), Duration.between(streak.first(), streak.latest()));
  }
}
