package dev.drover.simulator.report;

import dev.drover.simulator.reader.FeatureReader;
import dev.drover.simulator.reader.FeatureSentences;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioWarning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes the warnings about a scenario as text. */
public final class WarningReport {
  private WarningReport() {}

  /** Describes each warning with its position, and with a hint in the notation of the file. */
  public static List<String> describe(
      String file, Scenario scenario, List<ScenarioWarning> warnings) {
    boolean isFeature = FeatureReader.isFeature(Path.of(file));
    List<String> texts = new ArrayList<>();
    for (ScenarioWarning warning : warnings) {
      String where =
          isShared(warning.line(), scenario.origin()) ? "in `" + scenario.name() + "`, " : "";
      texts.add(
          "%s:%d: %s%s [%s]\nhint: %s\nhint: `drover explain %s` says more"
              .formatted(
                  file,
                  warning.line(),
                  where,
                  warning.problem(),
                  warning.kind().label(),
                  hint(warning, isFeature),
                  warning.kind().label()));
    }
    return texts;
  }

  /** Returns whether a line belongs to a background or an outline, and so to several scenarios. */
  private static boolean isShared(int line, Scenario.Origin origin) {
    return line < origin.line() || origin.exampleLine() != origin.line();
  }

  private static String hint(ScenarioWarning warning, boolean isFeature) {
    String step = warning.betterStep();
    return step == null
        ? warning.advice()
        : "%s `%s`"
            .formatted(
                warning.advice(), FeatureSentences.shipped().format(step, isFeature).orElse(step));
  }
}
