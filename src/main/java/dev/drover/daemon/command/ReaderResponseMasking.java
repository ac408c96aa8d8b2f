package dev.drover.daemon.command;

import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.OperatorRequest.ExplainSubject;
import dev.drover.controller.protocol.OperatorRequest.ShowStatus;
import dev.drover.executor.process.SecretMasking;
import dev.drover.format.report.JsonMasking;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides passwords in attributes from operators who may only read. The member that such an operator
 * is connected to does this, because leaders of older releases do not.
 */
final class ReaderResponseMasking {
  private static final String MASK = "***";

  /** A line of {@code attribute show}. */
  private static final Pattern ATTRIBUTE =
      Pattern.compile("(?m)^([^=\n]+)=(.*?)( \\(transient\\))?$");

  private ReaderResponseMasking() {}

  /** Returns the response to a command as its sender may see it. */
  static CommandResponse mask(PeerIdentity sender, String command, CommandResponse response) {
    boolean isReader =
        OperatorRole.of(sender.role()).filter(role -> role == OperatorRole.READ).isPresent();
    if (!isReader) {
      return response;
    }
    return switch (command) {
      case "attribute-show" ->
          CommandResponse.of(response.exitCode(), maskAttributes(response.text()));
      case ShowStatus.VERB, ExplainSubject.VERB, "events" ->
          CommandResponse.of(response.exitCode(), maskText(response.text()));
      default -> response; // the leader masks the configuration
    };
  }

  private static String maskText(String text) {
    return text.startsWith("{")
        ? JsonMasking.mask(text, SecretMasking::mayBeSecret, SecretMasking::maskSettings)
        : SecretMasking.maskSettings(text);
  }

  private static String maskAttributes(String lines) {
    return ATTRIBUTE
        .matcher(lines)
        .replaceAll(
            attribute ->
                Matcher.quoteReplacement(
                    SecretMasking.mayBeSecret(attribute.group(1))
                        ? attribute.group(1)
                            + "="
                            + MASK
                            + (attribute.group(3) == null ? "" : attribute.group(3))
                        : attribute.group()));
  }
}
