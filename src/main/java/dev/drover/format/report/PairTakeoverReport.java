package dev.drover.format.report;

import dev.drover.model.DurationFormat;
import dev.drover.model.status.PairTakeover;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/** Writes who survives a split of a pair, and how to shorten the wait of the other member. */
final class PairTakeoverReport {
  private PairTakeoverReport() {}

  /** Returns the items of the status. */
  static List<String> lines(PairTakeover pair) {
    List<String> lines = new ArrayList<>();
    BigDecimal seconds =
        BigDecimal.valueOf(pair.slot().toMillis(), 3).setScale(1, RoundingMode.CEILING);
    lines.add(
        "%s survives a split. If it loses its network, %s waits %ss before it fences."
            .formatted(
                pair.favoured(), pair.other(), seconds.stripTrailingZeros().toPlainString()));
    if (pair.stated().compareTo(pair.slot()) >= 0) {
      lines.add(
          "The configuration states a fencing delay of %s, which a pair does not need."
              .formatted(DurationFormat.format(pair.stated())));
    } else if (!pair.unmeasured().isEmpty()) {
      boolean isOtherNext = pair.unmeasured().contains(pair.other());
      lines.add(
          "The wait follows the devices' times once each member has been fenced. That reboots it or turns it off, so put it into standby first. On %s, run:"
              .formatted(isOtherNext ? pair.favoured() : pair.other()));
      lines.add(
          "drover node standby %s --wait && drover stonith fence %1$s && drover node unstandby %1$s"
              .formatted(isOtherNext ? pair.other() : pair.favoured()));
    }
    return lines;
  }

  static void write(JsonObjectWriter json, PairTakeover pair) throws IOException {
    json.startObject("pair");
    json.writeText("favoured", pair.favoured());
    json.writeNumber("waitMs", pair.slot().toMillis());
    json.writeTexts("unmeasured", pair.unmeasured());
    json.endObject();
  }
}
