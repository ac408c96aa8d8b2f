package dev.drover.cli.policy;

import dev.drover.cli.common.UsageException;
import dev.drover.format.ShellCommand;
import dev.drover.model.status.GuardedResources;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.SkippedRuleFiles;
import dev.drover.rules.source.StageNames;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The directory to which a command adds a rule. It need not exist yet. */
record RulesTarget(Path folder) {
  /** The directory of {@code rules new} and {@code rules edit} without {@code --rules}. */
  static final String DEFAULT_FOLDER = "my-rules";

  Path manifest() {
    return folder.resolve(PolicyManifest.FILE_NAME);
  }

  /** Returns the directory as a word of a command. */
  String quoted() {
    return ShellCommand.quote(folder.toString());
  }

  boolean isWholeCopy() {
    return !Policy.isAt(folder)
        && StageNames.ALL.stream().map(folder::resolve).allMatch(Files::isDirectory);
  }

  /** Makes the directory a policy by creating its manifest, unless it has one. */
  void createPolicyIfMissing(PrintWriter out) throws IOException {
    if (Policy.isAt(folder)) {
      return;
    }
    Path obstacle = Files.isDirectory(folder) ? manifest() : folder;
    if (Files.exists(obstacle)) {
      throw new UsageException(
          "`%s` already exists, and is no policy%nhint: choose another directory"
              .formatted(obstacle));
    }
    // A manifest with a misspelt name would otherwise be superseded by an empty one.
    SkippedRuleFiles.reject(folder);
    Files.createDirectories(folder);
    Files.writeString(
        manifest(),
        PolicyManifest.write(List.of(), GuardedResources.ALL),
        StandardOpenOption.CREATE_NEW);
    out.println("Created " + manifest());
  }
}
