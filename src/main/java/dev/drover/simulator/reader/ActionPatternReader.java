package dev.drover.simulator.reader;

import dev.drover.format.yaml.KnownNames;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.ScenarioWarning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads scenario actions such as {@code start VIP1 on pcmk2} or {@code fence pcmk1}. */
final class ActionPatternReader {
  private static final List<String> ACTION_NAMES =
      Arrays.stream(ActionPattern.ActionType.values())
          .map(ActionPattern.ActionType::label)
          .toList();

  private final ProblemCollector problemCollector;
  private final KnownNames names;
  private final List<ScenarioWarning> warnings = new ArrayList<>();

  ActionPatternReader(ProblemCollector problemCollector, KnownNames names) {
    this.problemCollector = problemCollector;
    this.names = names;
  }

  @Nullable ActionPattern read(YamlNode.Scalar text) {
    // Texts from web pages contain no-break spaces.
    String[] words = text.value().replace('\u00a0', ' ').trim().split("\\s+");
    Optional<ActionPattern.ActionType> type = ActionPattern.ActionType.parse(words[0]);
    boolean hasNode = words.length == 4 && words[2].equals("on");
    if (type.isEmpty()) {
      problemCollector.addUnknownWord(
          text.position(),
          words[0],
          "an action with one of " + String.join(", ", ACTION_NAMES),
          ACTION_NAMES);
    } else if (!hasNode && words.length != 2) {
      problemCollector.add(
          text, "an action such as `start web`, `start web on node1` or `fence node1`");
    } else if (type.get().targetsNode()) {
      names.checkNode(words[1], text.position());
      if (hasNode) {
        String action = words[0] + " " + words[1];
        warnings.add(
            ScenarioWarning.of(
                text.position().line(),
                ScenarioWarning.Kind.UNKNOWN_NAME,
                "`on %s` is not checked, because `%s` names only its target"
                    .formatted(words[3], action),
                "write `%s`".formatted(action)));
      }
      return new ActionPattern(type.get(), words[1], null);
    } else {
      names.checkResource(words[1], text.position());
      if (hasNode) {
        names.checkNode(words[3], text.position());
      }
      return new ActionPattern(type.get(), words[1], hasNode ? words[3] : null);
    }
    return null;
  }

  List<ActionPattern> read(List<YamlNode.Scalar> texts) {
    return texts.stream().map(this::read).flatMap(Stream::ofNullable).toList();
  }

  /** Returns the parts of the actions read so far that have no effect. */
  List<ScenarioWarning> warnings() {
    return List.copyOf(warnings);
  }
}
