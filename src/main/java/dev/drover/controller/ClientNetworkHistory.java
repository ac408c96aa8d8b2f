package dev.drover.controller;

import dev.drover.model.status.ClientNetworkReport;
import dev.drover.model.status.ClientNetworkReport.Loss;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when one daemon had the clients' network, and derives its report. Members exchange only
 * durations, so their clocks need not agree.
 */
public final class ClientNetworkHistory {
  /** A port of a returning switch may come up and fail again. That is still the same outage. */
  private static final Duration STEADY_TIME = Duration.ofSeconds(10);

  /** When this daemon first saw the loss of another member, and when that loss began. */
  private record Sighting(Instant seenAt, Instant beganAt) {}

  private final Map<String, Sighting> sightings = new HashMap<>();
  private @Nullable Instant worksSince;
  private @Nullable Instant outageSince;
  private @Nullable String lossId;
  private String interfaceName = "";

  /** Notes that the network works. */
  public void works(Instant now) {
    lossId = null;
    if (worksSince == null) {
      worksSince = now;
    }
  }

  /** Notes that nothing shows whether the network works. */
  public void isUnknown() {
    lossId = null;
    worksSince = null;
    outageSince = null;
  }

  /** Notes that the network has not worked since a time, although it may not count as lost yet. */
  public void isInterrupted(Instant since) {
    if (outageSince == null
        || (worksSince != null && !worksSince.plus(STEADY_TIME).isAfter(since))) {
      outageSince = since;
    }
    worksSince = null;
  }

  /**
   * Notes that the interruption counts as a loss.
   *
   * @param newId the id of the loss, unless it has one already
   * @param withoutCarrier as in {@link Loss#interfaceName}
   */
  public void isLost(String newId, String withoutCarrier) {
    interfaceName = withoutCarrier;
    if (lossId == null) {
      lossId = newId;
    }
  }

  /**
   * Returns the present report.
   *
   * @param others the losses that other members report
   * @param isConfirmed whether this member has found working what a loss concerns, by a check that
   *     began after a time. An older result may precede the failure of a shared router
   */
  public ClientNetworkReport report(
      String daemonStartId,
      Collection<Loss> others,
      BiPredicate<Loss, Instant> isConfirmed,
      Instant now) {
    sightings.keySet().retainAll(others.stream().map(Loss::id).collect(Collectors.toSet()));
    Set<String> kept = new TreeSet<>();
    Set<String> regained = new TreeSet<>();
    for (Loss other : others) {
      Sighting sighting =
          sightings.computeIfAbsent(
              other.id(), id -> new Sighting(now, now.minusMillis(other.ageMs())));
      if (worksSince != null && isConfirmed.test(other, sighting.seenAt())) {
        (worksSince.isAfter(sighting.beganAt()) ? regained : kept).add(other.id());
      }
    }
    Loss own =
        lossId == null || outageSince == null
            ? null
            : new Loss(lossId, Duration.between(outageSince, now).toMillis(), interfaceName);
    return new ClientNetworkReport(daemonStartId, own, kept, regained);
  }
}
