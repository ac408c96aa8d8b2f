package dev.drover.protocol;

import dev.drover.model.status.Autostarts;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.util.List;
import java.util.Map;

/** Returns the results of successful queries from their {@link ResponseData}. */
public final class TypedResults {
  private TypedResults() {}

  /** Returns the events that were requested with their marks, the oldest first. */
  public static List<ReportedEvent> eventsIn(CommandResponse response) {
    List<ReportedEvent> events = response.result().events();
    return events != null ? events : TextResults.readEvents(response.text());
  }

  /** Returns the values of an attribute by the names of their nodes. */
  public static Map<String, String> valuesByNodeIn(CommandResponse response) {
    Map<String, String> values = response.result().valuesByNode();
    return values != null ? values : TextResults.readValuesByNode(response.text());
  }

  /** Returns what a machine starts without the cluster. */
  public static Autostarts autostartsIn(CommandResponse response) {
    Autostarts autostarts = response.result().autostarts();
    return autostarts != null ? autostarts : TextResults.readAutostarts(response.text());
  }

  /** Creates the response that {@link #autostartsIn} reads. */
  public static CommandResponse toResponse(Autostarts autostarts) {
    return CommandResponse.ok(TextResults.write(autostarts))
        .withData(ResponseData.ofAutostarts(autostarts));
  }
}
