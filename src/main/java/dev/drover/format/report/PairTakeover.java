package dev.drover.format.report;

import dev.drover.model.DurationFormat;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Says which member of a pair survives a split, and how long the other one waits before it fences.
 *
 * @param stated the longest fencing delay of the configuration
 * @param unmeasured the members whose fencing could shorten the slot
 */
public record PairTakeover(
    String favoured, String other, Duration slot, Duration stated, List<String> unmeasured) {
  /** Returns the items of the status. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    Duration rounded = slot.plusMillis(500).truncatedTo(ChronoUnit.SECONDS);
    lines.add(
        "%s survives a split. If it loses its network, %s waits %s before it fences."
            .formatted(favoured, other, DurationFormat.format(rounded)));
    if (stated.compareTo(slot) >= 0) {
      lines.add(
          "The configuration states a fencing delay of %s, which a pair does not need."
              .formatted(DurationFormat.format(stated)));
    } else if (!unmeasured.isEmpty()) {
      lines.add(
          "The wait follows the devices' times once each member has been fenced. That reboots it, so put it into standby first:");
      lines.add(
          "drover node standby %s --wait && drover stonith fence %1$s && drover node unstandby %1$s"
              .formatted(unmeasured.contains(other) ? other : favoured));
    }
    return lines;
  }

  void writeTo(JsonObjectWriter json) throws IOException {
    json.startObject("pair");
    json.writeText("favoured", favoured);
    json.writeNumber("waitMs", slot.toMillis());
    json.writeTexts("unmeasured", unmeasured);
    json.endObject();
  }
}
