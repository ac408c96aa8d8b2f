package dev.drover.protocol;

import dev.drover.model.plan.Outage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ResponseData.ChangePreview;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a forecast knows beyond the changed resources.
 *
 * @param uncertainty why the forecast is unreliable, as a clause; null if it is not
 * @param basis identifies the state of the cluster for which it holds; null for a file
 */
public record ForecastSummary(
    List<Outage> outages, @Nullable String uncertainty, @Nullable String basis) {
  /** Returns data that name only the state of the cluster. */
  public static ResponseData ofBasis(String basis) {
    ForecastSummary summary = new ForecastSummary(List.of(), null, basis);
    return new ChangePreview(false, List.of(), List.of(), List.of(), summary)
        .toResponse("")
        .result();
  }

  /** Returns the summary in a response. */
  public static Optional<ForecastSummary> in(CommandResponse response) {
    return Optional.ofNullable(response.result().preview()).map(ChangePreview::forecast);
  }
}
