package dev.drover.simulator.reader;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.format.yaml.YamlTreeReader;
import io.cucumber.cucumberexpressions.ParameterType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The types of parameters in the sentences of features, in addition to those of Cucumber. Each
 * reads its text as a value of a scenario file.
 */
enum SentenceParameter {
  /** One or several names in quotes. */
  NAMES("%1$s(?:(?:, and|,| and) %1$s)*".formatted(SentenceParameter.NAME), text -> text) {
    @Override
    YamlNode read(String text, TextPosition position, ProblemCollector problems) {
      List<YamlNode> names = new ArrayList<>();
      for (Matcher name = QUOTED_NAME.matcher(text); name.find(); ) {
        String value = name.group().substring(1, name.group().length() - 1);
        names.add(scalar(value, moveRight(position, name.start())));
      }
      return names.size() == 1 ? names.get(0) : new YamlNode.Sequence(names, position);
    }
  },
  ACTION(
      "started|stopped|promoted|demoted|monitored|watched|probed",
      Map.of(
              "started",
              "start",
              "stopped",
              "stop",
              "promoted",
              "promote",
              "demoted",
              "demote",
              "monitored",
              "monitor",
              "watched",
              "monitor",
              "probed",
              "probe")
          ::get),
  /** An action that has happened, such as {@code node "a" was fenced}. */
  PAST_ACTION(
      "node %1$s was fenced|%1$s was (?:%2$s)(?: on %1$s)?|%1$s was migrated(?: to %1$s)?"
          .formatted(SentenceParameter.NAME, ACTION.pattern),
      SentenceParameter::translatePastAction),
  /** Several actions as scenario files write them. */
  ACTIONS(".+", text -> text) {
    @Override
    YamlNode read(String text, TextPosition position, ProblemCollector problems) {
      List<YamlNode> actions = new ArrayList<>();
      for (Matcher action = Pattern.compile("[^, ][^,]*").matcher(text); action.find(); ) {
        actions.add(scalar(action.group(), moveRight(position, action.start())));
      }
      return new YamlNode.Sequence(actions, position);
    }
  },
  CONDITION(
      "online|offline|unclean|pending|in standby|in maintenance", SentenceParameter::withoutIn),
  RESOURCE_STATE("managed|unmanaged|blocked|failed", text -> text),
  TICKET("granted|revoked|in standby", SentenceParameter::withoutIn),
  DURATION(
      "\\d+(?:\\.\\d+)? (?:second|minute|hour|day)s?",
      text -> text.substring(0, text.indexOf(' ') + 2).replace(" ", "")),
  TIMES(
      "once|twice|\\d+ times|every time|whenever it is tried",
      text ->
          switch (text) {
            case "once" -> "1";
            case "twice" -> "2";
            case "every time", "whenever it is tried" -> "always";
            default -> text.substring(0, text.indexOf(' '));
          }),
  /** A map as scenario files write it, in braces. */
  MAP("\\{.+\\}", text -> text) {
    @Override
    YamlNode read(String text, TextPosition position, ProblemCollector problems)
        throws InputException {
      return parse(text, position, problems);
    }
  },
  /** Another sentence, which is an event. */
  EVENT(".+", text -> text),
  /** Another sentence, which is an expectation. */
  EXPECTATION(".+", text -> text);

  private static final String NAME = "(?:\"[^\"]*\"|'[^']*')";

  static final Pattern QUOTED_NAME = Pattern.compile(NAME);

  private final String pattern;
  private final UnaryOperator<String> translation;

  SentenceParameter(String pattern, UnaryOperator<String> translation) {
    this.pattern = pattern;
    this.translation = translation;
  }

  /** Returns the action as scenario files write it. */
  private static String translatePastAction(String text) {
    String names =
        QUOTED_NAME
            .matcher(text)
            .results()
            .map(name -> name.group().substring(1, name.group().length() - 1))
            .collect(Collectors.joining(" on "));
    String verb = QUOTED_NAME.matcher(text).replaceAll("").replaceFirst(".*was (\\w+).*", "$1");
    return switch (verb) {
      case "fenced" -> "fence " + names;
      case "migrated" -> "migrate " + names;
      default -> ACTION.translation.apply(verb) + " " + names;
    };
  }

  private static String withoutIn(String text) {
    return text.replaceFirst("^in ", "");
  }

  /** Returns the name of the type in sentences. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  ParameterType<String> type() {
    return new ParameterType<>(label(), pattern, String.class, (String text) -> text);
  }

  /** Reads a parameter that begins at a position. */
  YamlNode read(String text, TextPosition position, ProblemCollector problems)
      throws InputException {
    return scalar(translation.apply(text), position);
  }

  /** Creates a text. An empty one counts as written, not as missing. */
  static YamlNode.Scalar scalar(String text, TextPosition position) {
    return new YamlNode.Scalar(text, false, position);
  }

  static TextPosition moveRight(TextPosition position, int columns) {
    return new TextPosition(position.line(), position.column() + columns);
  }

  /** Parses YAML that begins at a position of a file, so that problems name their place there. */
  static YamlNode parse(String yaml, TextPosition position, ProblemCollector problems)
      throws InputException {
    return YamlTreeReader.parse(
        "\n".repeat(position.line() - 1) + yaml.indent(position.column() - 1), problems);
  }
}
