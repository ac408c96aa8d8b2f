package dev.drover.format;

import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds commands that people copy into a shell, which must not interpret their arguments. */
public final class ShellCommand {
  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./:@%+,=-]+");

  private ShellCommand() {}

  /** Returns a word, in quotes if a shell would interpret it. */
  public static String quote(String word) {
    return PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /** Returns a command that runs another one on a node, where a second shell reads it. */
  public static String onNode(String node, String command) {
    boolean isPlain = Stream.of(command.split(" ", -1)).allMatch(PLAIN_WORD.asMatchPredicate());
    return "ssh " + quote(node) + " " + (isPlain ? command : quote(command));
  }

  /** Returns the commands of a remedy in one line; null if it has none. */
  public static @Nullable String of(Remedy remedy) {
    String line =
        remedy
            .steps()
            .filter(step -> !step.words().isEmpty())
            .map(ShellCommand::ofStep)
            .distinct()
            .collect(Collectors.joining(" && "));
    return line.isEmpty() ? null : line;
  }

  private static String ofStep(Remedy step) {
    if (step.kind() == RemedyKind.RUN_COMMAND) {
      return step.subject();
    }
    List<String> words = step.words();
    return words.get(0).equals("ssh")
        ? onNode(words.get(1), join(words.subList(2, words.size())))
        : join(words);
  }

  private static String join(List<String> words) {
    return words.stream()
        .map(word -> word.equals("&&") ? word : quote(word))
        .collect(Collectors.joining(" "));
  }

  /** Returns a command as the manual spells it in JSON, because programs compare it. */
  public static @Nullable String forPrograms(@Nullable String command) {
    return command == null
        ? null
        : command.replace("drover stonith confirm", "drover fence confirm");
  }
}
