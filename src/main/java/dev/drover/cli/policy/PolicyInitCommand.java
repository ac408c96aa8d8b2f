package dev.drover.cli.policy;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.rules.example.ExampleFiles;
import dev.drover.rules.source.StageNames;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover policy init}, which creates a policy with a rule and its tests. */
@Command(
    name = "init",
    description = {
      "Create a policy: a directory for your own rules, which extend the built-in ones.",
      "It starts with a manifest, a rule with its example, a scenario and a feature. The tests pass without changes."
    },
    footer = "  drover policy init my-policy")
final class PolicyInitCommand implements Callable<Integer> {
  static final String DEFAULT_FOLDER = "my-policy";

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description = "The directory of the policy (default: " + DEFAULT_FOLDER + ").")
  private Path folder = Path.of(DEFAULT_FOLDER);

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    RulesTarget target = new RulesTarget(folder);
    String quoted = target.quoted();
    Path manifest = target.manifest();
    RuleTemplate template =
        new RuleTemplate(
            folder,
            StageNames.SCORE,
            "fast-disk",
            List.of(".drl", ExampleFiles.SUFFIX, ".yaml", ".feature"));
    if (Files.exists(manifest)) {
      throw rejection(
          "`" + manifest + "` already exists",
          "add a rule with `drover rules new --rules " + quoted + " STAGE/NAME`");
    }
    if (target.isWholeCopy()) {
      throw rejection(
          "`" + folder + "` is a copy of the built-in rules",
          "convert it with `drover policy upgrade " + quoted + "`");
    }
    Path existing = template.findExistingFile().orElse(null);
    if (existing != null) {
      throw rejection("`" + existing + "` already exists", "choose another directory");
    }
    PrintWriter out = spec.commandLine().getOut();
    target.createPolicyIfMissing(out);
    template.write();
    template.files().forEach(file -> out.println("Created " + file));
    out.println("Run its tests: drover test --rules " + quoted);
    return ExitCode.OK.number();
  }

  private UsageException rejection(String cause, String hint) {
    return new UsageException(cause + "\nhint: " + hint);
  }
}
