package dev.drover.rules.source;

import dev.drover.format.FolderWalk;
import dev.drover.format.Prose;
import dev.drover.format.SetAsideFiles;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the files in a directory of rules that look like rules or a manifest, but are not read. */
public final class SkippedRuleFiles {
  private static final int MAX_PROBLEMS = 30;
  private static final Pattern RULE_NAME = Pattern.compile("(?is).*\\.drl(\\W.*)?");
  private static final Pattern RULE_TEXT =
      Pattern.compile("(?m)^[ \\t]*rule[ \\t]+[\"'\\w].*\\s+when\\b");
  private static final Pattern MANIFEST_NAME =
      Pattern.compile("(?i)polic(y|ies)\\.ya?ml(\\.\\w+)?\\s*");

  private SkippedRuleFiles() {}

  /**
   * Checks a directory.
   *
   * @throws InvalidRulesException if it has such files
   */
  public static void reject(Path folder) {
    InvalidRulesException.throwIfAny(find(folder));
  }

  /** Returns a problem for each such file; none if the path is no readable directory. */
  static List<RuleProblem> find(Path folder) {
    try {
      List<Path> files =
          Files.isDirectory(folder)
              ? FolderWalk.list(
                  folder, each -> !SetAsideFiles.contains(each) && Files.isReadable(each))
              : List.of();
      return files.stream()
          .filter(file -> !SetAsideFiles.contains(file))
          .flatMap(file -> check(file, folder.relativize(file)).stream())
          .limit(MAX_PROBLEMS)
          .toList();
    } catch (IOException reportedByReader) {
      return List.of();
    }
  }

  /** Returns whether a file looks like a manifest, whether or not it has the right name. */
  public static boolean looksLikeManifest(Path file) {
    String name = file.getFileName().toString();
    if (SetAsideFiles.contains(file)) {
      return false;
    }
    String text = FolderWalk.readBeginning(file);
    return !PolicyManifest.isOtherFile(text)
        && (MANIFEST_NAME.matcher(name).matches() || PolicyManifest.OWN_KEY.matcher(text).find());
  }

  private static Optional<RuleProblem> check(Path file, Path relative) {
    String name = file.getFileName().toString();
    if (name.endsWith(".drl")) {
      return checkRuleFile(file, relative);
    }
    // Other directories may hold anything, such as the sources of tests.
    boolean isBesideRules =
        relative.getNameCount() == 1
            || (relative.getNameCount() == 2 && RuleFolder.isStage(relative.getName(0).toString()));
    if (RULE_NAME.matcher(name).matches()
        || (isBesideRules && RULE_TEXT.matcher(FolderWalk.readBeginning(file)).find())) {
      return problem(
          file,
          name,
          "the name of a rule file to end with `.drl`",
          "rename the file, or append `.disabled` if it is not to be used");
    }
    if (isBesideRules
        && !relative.equals(Path.of(PolicyManifest.FILE_NAME))
        && looksLikeManifest(file)) {
      return problem(
          file,
          relative.toString(),
          "one manifest named `"
              + PolicyManifest.FILE_NAME
              + "`, beside the directories of the stages",
          "rename the file, or append `.disabled` if it is not to be used");
    }
    return Optional.empty();
  }

  private static Optional<RuleProblem> checkRuleFile(Path file, Path relative) {
    if (!Files.exists(file)) {
      return problem(file, new Prose("a broken link"), "a rule file", "repair or remove the link");
    }
    return relative.getNameCount() > RuleFolder.MAX_DEPTH
        ? problem(file, relative.toString(), RuleFolder.PATH_FORM, "move the file")
        : Optional.empty();
  }

  private static Optional<RuleProblem> problem(
      Path file, CharSequence found, String expected, String suggestion) {
    return Optional.of(RuleProblem.of(file.toString(), found, expected, suggestion));
  }
}
