package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.configuration.ConfigurationWithTemplates;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Shows a configuration from another format as a cluster file, so that commands can change it. The
 * view also has the parts that are invalid in a cluster file, such as a constraint on an absent
 * node. Only mistakes that a change adds are rejected.
 */
public final class ClusterFileView {
  private final String source;
  private final YamlNode root;
  private final List<String> formerMistakes = new ArrayList<>();
  private final ConfigurationWithTemplates content;

  /**
   * Creates a view.
   *
   * @param source the name of the file in problems
   */
  public ClusterFileView(ConfigurationWithTemplates configuration, String source)
      throws InputException {
    this.source = source;
    ProblemCollector problems = ProblemCollector.forStoredText(source);
    root = YamlTreeReader.parse(ClusterFileWriter.writeWithInvalidParts(configuration), problems);
    problems.throwIfAny();
    content =
        ClusterFileReader.readWithTemplates(
            root,
            ProblemCollector.ignoring(source, mistake -> formerMistakes.add(describe(mistake))));
  }

  public YamlNode root() {
    return root;
  }

  /** Returns what the unchanged view contains. Compare it with {@link #readChanged}. */
  public ConfigurationWithTemplates content() {
    return content;
  }

  /**
   * Reads a changed copy of the root.
   *
   * @param unknownOptions the names of options that the user wants although Drover does not know
   *     them
   * @throws InputException if it has a mistake that the view does not have
   */
  public ConfigurationWithTemplates readChanged(YamlNode changed, Set<String> unknownOptions)
      throws InputException {
    List<String> tolerated = new ArrayList<>(formerMistakes);
    ProblemCollector problems =
        ProblemCollector.ignoring(
            source,
            mistake ->
                tolerated.remove(describe(mistake))
                    || unknownOptions.contains(mistake.found().toString()));
    ConfigurationWithTemplates result = ClusterFileReader.readWithTemplates(changed, problems);
    if (!problems.problems().isEmpty()) {
      // Nobody can open the view, so its lines would not help.
      throw new InputException(problems.problems()).withoutPositions();
    }
    return result;
  }

  private static String describe(InputProblem mistake) {
    return mistake.found() + "\n" + mistake.expected();
  }
}
