package dev.drover.cli.common;

import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleFolder;
import java.nio.file.Files;
import java.nio.file.Path;

/** Recognizes a part of a policy that a user has named in place of its directory. */
public final class PolicyParts {
  private PolicyParts() {}

  /**
   * Accepts any other path.
   *
   * @throws UsageException if it is the manifest, a stage or a rule file of a policy
   */
  public static void reject(Path path) {
    Path stage = path.toString().endsWith(".drl") ? path.resolveSibling(".").normalize() : path;
    if (!path.endsWith(PolicyManifest.FILE_NAME)
        && !RuleFolder.isStage(String.valueOf(stage.getFileName()))) {
      return;
    }
    Path manifest = stage.resolveSibling(PolicyManifest.FILE_NAME);
    if (Files.isRegularFile(manifest)) {
      Path policy = manifest.getParent();
      throw new UsageException(
          "found `%s`, which is a part of a policy, expected its directory `%s`"
              .formatted(path, policy == null ? "." : policy));
    }
  }
}
