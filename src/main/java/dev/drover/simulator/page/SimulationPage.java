package dev.drover.simulator.page;

import dev.drover.format.PackagedText;
import dev.drover.format.Sha256;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.preview.SimulatedDecision;
import dev.drover.simulator.scenario.Scenario;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the result of a simulation as one HTML file that needs no network. Its parts are resource
 * files next to this class.
 */
public final class SimulationPage {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{([a-z-]+)}}");

  private SimulationPage() {}

  /**
   * Describes the input of a simulation.
   *
   * @param whyArguments the arguments of {@code drover why} that follow the name of a resource or
   *     node
   * @param positions finds the configuration behind an explanation in its file
   */
  public record PageSource(List<String> whyArguments, StatePositionFinder positions) {}

  /** Creates the page of a scenario. */
  public static String of(Scenario scenario, List<StepReport> steps, PageSource source) {
    return create(ScenarioTimeline.of(scenario, steps), source);
  }

  /**
   * Creates the page of one decision.
   *
   * @param simulated includes the outcome of the decision
   */
  public static String of(String title, SimulatedDecision simulated, PageSource source) {
    return create(DecisionTimeline.of(title, simulated), source);
  }

  static String create(Timeline timeline, PageSource source) {
    String style = read("page.css");
    String script = read("explanation.js") + read("page.js");
    String data =
        JsonObjectWriter.toJsonLine(json -> new TimelineJson(json, source).write(timeline));
    Map<String, String> parts =
        Map.of(
            "style", style,
            "style-hash", hash(style),
            "script", script,
            "script-hash", hash(script),
            // only texts contain this character, and with it the data could end too early
            "data", data.replace("<", "\\u003c"));
    return fill("page.html", parts);
  }

  /** Replaces the placeholders of a template by parts that are escaped already. */
  static String fill(String template, Map<String, String> parts) {
    return PLACEHOLDER
        .matcher(read(template))
        .replaceAll(
            found -> Matcher.quoteReplacement(Objects.requireNonNull(parts.get(found.group(1)))));
  }

  /** Returns the hash by which a browser recognizes the only style or script that it may use. */
  static String hash(String text) {
    byte[] digest = Sha256.of(text);
    return "sha256-" + Base64.getEncoder().encodeToString(digest);
  }

  static String read(String name) {
    return PackagedText.read(SimulationPage.class, name);
  }
}
