package dev.drover.format.report;

import dev.drover.model.plan.StoppedResource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes why resources do not run that should. */
public final class StoppedResourceReport {
  private static final int MAX_NAMES = 5;

  private StoppedResourceReport() {}

  /** Writes a section with a sentence for each reason; an empty text if all resources run. */
  public static String of(List<StoppedResource> stopped) {
    return of("Not Running", stopped);
  }

  /** Writes the same below another heading. */
  public static String of(String heading, List<StoppedResource> stopped) {
    Map<String, List<StoppedResource>> byReason = new LinkedHashMap<>();
    for (StoppedResource resource : stopped) {
      byReason.computeIfAbsent(resource.sentenceFor(""), reason -> new ArrayList<>()).add(resource);
    }
    if (byReason.isEmpty()) {
      return "";
    }
    BulletList list = new BulletList().startSection(heading);
    byReason.values().forEach(sameReason -> list.addItem(sentence(sameReason)));
    return list.toString();
  }

  private static String sentence(List<StoppedResource> sameReason) {
    List<String> names = sameReason.stream().map(StoppedResource::name).distinct().toList();
    if (names.size() == 1) {
      return sameReason.get(0).sentence();
    }
    int shown = names.size() > MAX_NAMES ? MAX_NAMES : names.size() - 1;
    String others = names.size() > MAX_NAMES ? names.size() - shown + " more" : names.get(shown);
    return sameReason
        .get(0)
        .sentenceFor("%s and %s".formatted(String.join(", ", names.subList(0, shown)), others));
  }

  /** Writes the list as a member of an object, unless all resources run. */
  public static void writeMember(JsonObjectWriter json, List<StoppedResource> stopped)
      throws IOException {
    if (!stopped.isEmpty()) {
      json.writeList(
          "notRunning",
          stopped,
          resource -> {
            json.writeText("resource", resource.resource());
            json.writeText("name", resource.name());
            json.writeText("sentence", resource.sentence());
            json.writeBoolean("isStarting", resource.isStarting());
            if (resource.lacksPromotion()) {
              json.writeBoolean("lacksPromotion", true);
            }
          });
    }
  }
}
