package dev.drover.simulator.reader;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.Prose;
import io.cucumber.messages.types.Background;
import io.cucumber.messages.types.DocString;
import io.cucumber.messages.types.Examples;
import io.cucumber.messages.types.Feature;
import io.cucumber.messages.types.FeatureChild;
import io.cucumber.messages.types.Rule;
import io.cucumber.messages.types.RuleChild;
import io.cucumber.messages.types.Scenario;
import io.cucumber.messages.types.Step;
import io.cucumber.messages.types.TableRow;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Rejects a feature that is too large, before its outlines are expanded into scenarios. */
final class FeatureLimits {
  static final int MAX_LINES = 100_000;
  static final int MAX_CELLS = 500_000;
  static final int MAX_SCENARIOS = 10_000;
  static final int MAX_STEPS = 200_000;
  static final int MAX_CHARACTERS = 16 << 20;

  /** The size of what each scenario repeats. Tags and cells of tables count as steps. */
  private record Size(long steps, long characters) {
    Size plus(List<Step> more, int tags) {
      long cells =
          more.stream()
              .flatMap(step -> step.getDataTable().stream())
              .flatMap(table -> table.getRows().stream())
              .mapToLong(row -> row.getCells().size())
              .sum();
      return new Size(
          steps + more.size() + tags + cells,
          characters + more.stream().mapToLong(step -> textOf(step).length()).sum());
    }

    Size plus(Optional<Background> background) {
      return plus(background.map(Background::getSteps).orElse(List.of()), 0);
    }
  }

  private final String file;
  private long scenarios;
  private long steps;
  private long characters;

  FeatureLimits(String file) {
    this.file = file;
  }

  /** Checks a text before it is parsed. */
  void check(String text) throws InputException {
    require(count(text, '\n'), MAX_LINES, "lines", 0);
    require(count(text, '|'), MAX_CELLS, "cells of tables", 0);
  }

  /** Checks what a feature expands to. */
  void check(Feature feature) throws InputException {
    Size inherited = new Size(feature.getTags().size(), 0);
    for (FeatureChild child : feature.getChildren()) {
      inherited = inherited.plus(child.getBackground());
      if (child.getScenario().isPresent()) {
        add(child.getScenario().get(), inherited);
      }
      if (child.getRule().isPresent()) {
        add(child.getRule().get(), inherited);
      }
    }
  }

  private void add(Rule rule, Size ofFeature) throws InputException {
    Size inherited = ofFeature.plus(List.of(), rule.getTags().size());
    for (RuleChild child : rule.getChildren()) {
      inherited = inherited.plus(child.getBackground());
      if (child.getScenario().isPresent()) {
        add(child.getScenario().get(), inherited);
      }
    }
  }

  private void add(Scenario scenario, Size inherited) throws InputException {
    Size size = inherited.plus(scenario.getSteps(), scenario.getTags().size());
    int line = scenario.getLocation().getLine().intValue();
    long placeholders =
        count(scenario.getName(), '<')
            + scenario.getSteps().stream().mapToLong(step -> count(textOf(step), '<')).sum();
    if (scenario.getExamples().isEmpty()) {
      addScenario(size, 0, line);
    }
    for (Examples examples : scenario.getExamples()) {
      for (TableRow row : examples.getTableBody()) {
        long longestCell =
            row.getCells().stream().mapToLong(cell -> cell.getValue().length()).max().orElse(0);
        addScenario(
            size.plus(List.of(), examples.getTags().size()),
            scenario.getName().length() + placeholders * longestCell,
            line);
      }
    }
  }

  private void addScenario(Size size, long inserted, int line) throws InputException {
    scenarios++;
    steps += size.steps;
    characters += size.characters + inserted;
    require(scenarios, MAX_SCENARIOS, "scenarios and rows of examples", line);
    require(steps, MAX_STEPS, "steps in all scenarios and examples", line);
    require(characters, MAX_CHARACTERS, "characters in all scenarios and examples", line);
  }

  private void require(long amount, int limit, String unit, int line) throws InputException {
    if (amount > limit) {
      String number = String.format(Locale.ROOT, "%,d", limit);
      throw new InputException(
          List.of(
              new InputProblem(
                  file,
                  line,
                  0,
                  new Prose("more than " + number + " " + unit),
                  "at most " + number + " in one feature",
                  "use fewer examples, or divide them among several files")));
    }
  }

  private static String textOf(Step step) {
    return step.getText() + step.getDocString().map(DocString::getContent).orElse("");
  }

  private static long count(String text, char character) {
    return text.chars().filter(each -> each == character).count();
  }
}
