package dev.drover.simulator.reader;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.config.Configuration;
import dev.drover.simulator.scenario.Expectation;
import java.nio.file.Path;
import java.util.List;

/**
 * A file with the key {@code always} of a scenario.
 *
 * @param written the invariants as they are in the file
 */
public record InvariantsFile(List<Expectation> invariants, List<YamlNode> written) {
  /**
   * Reads the invariants of a cluster. The file may be a whole scenario.
   *
   * @throws InputException if there is no invariant, or one is invalid
   */
  public static InvariantsFile read(Path file, Configuration configuration) throws InputException {
    ProblemCollector problems = new ProblemCollector(file.toString());
    YamlNode root = YamlTreeReader.parse(YamlTreeReader.load(file, problems), problems);
    List<YamlNode> written =
        root instanceof YamlNode.Mapping map
            ? YamlNodes.items(YamlNodes.get(map, "always"))
            : List.of();
    if (written.isEmpty()) {
      problems.add(
          root.position(),
          new Prose("no invariant"),
          "the key `always` with a list of expectations",
          "write, for example, `always: [{never-active-twice: web}]`");
    }
    ExpectationReader reader = new ExpectationReader(problems, configuration);
    List<Expectation> invariants =
        written.stream().flatMap(node -> reader.read(node).stream()).toList();
    problems.throwIfAny();
    return new InvariantsFile(invariants, written);
  }
}
