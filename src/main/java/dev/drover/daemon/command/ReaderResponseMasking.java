package dev.drover.daemon.command;

import dev.drover.format.report.JsonMasking;
import dev.drover.format.report.MonitoringStatusXml;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ExplainSubject;
import dev.drover.protocol.OperatorRequest.ShowAttributes;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.OperatorRequest.ShowReadiness;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.ReportedEvent;
import dev.drover.protocol.ResponseData;
import dev.drover.recording.RecordingMask;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides secrets from operators who may only read. The member that such an operator is connected to
 * does this.
 */
public final class ReaderResponseMasking {

  /** A line of {@code attribute show}. */
  private static final Pattern ATTRIBUTE =
      Pattern.compile("(?m)^([^=\n]+)=(.*?)( \\((?:transient|private)\\))?$");

  private ReaderResponseMasking() {}

  /** Returns the response to a command as its sender may see it. */
  public static CommandResponse mask(
      PeerIdentity sender, String command, CommandResponse response, ClusterState state) {
    boolean isReader =
        OperatorRole.of(sender.role()).filter(role -> role == OperatorRole.READ).isPresent();
    // The XML is masked value by value when it is written, for every role.
    boolean isMasked =
        command.equals(ShowStatus.VERB) && MonitoringStatusXml.isFormatOf(response.text());
    if (!isReader || isMasked) {
      return response;
    }
    return switch (command) {
      case ShowAttributes.VERB ->
          response.withText(maskAttributes(secrets(state).maskText(response.text())));
      case ShowEvents.VERB -> maskEvents(response, secrets(state));
      case ShowStatus.VERB, ShowReadiness.VERB, ExplainSubject.VERB ->
          response.withText(JsonMasking.mask(response.text(), secrets(state)));
      default -> response; // the leader masks the configuration
    };
  }

  public static Secrets secrets(ClusterState state) {
    return RecordingMask.findSecrets(state, Secrets.WITHOUT_METADATA);
  }

  private static CommandResponse maskEvents(CommandResponse response, Secrets secrets) {
    CommandResponse masked = response.withText(secrets.maskText(response.text()));
    List<ReportedEvent> events = response.result().events();
    if (events == null) {
      return masked;
    }
    return masked.withData(
        ResponseData.ofEvents(
            events.stream().map(event -> event.withText(secrets.maskText(event.text()))).toList()));
  }

  private static String maskAttributes(String lines) {
    return ATTRIBUTE.matcher(lines).replaceAll(line -> "$1=" + maskValue(line) + "$3");
  }

  private static String maskValue(MatchResult line) {
    return Matcher.quoteReplacement(Secrets.maskValue(line.group(1), line.group(2)));
  }
}
