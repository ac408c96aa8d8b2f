package dev.drover.cli.policy;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.format.ShellCommand;
import dev.drover.rules.example.ExampleFiles;
import dev.drover.rules.source.StageNames;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code drover rules new}, which creates a rule with its tests. */
@Command(
    name = "new",
    description = {
      "Create a rule file, an example that tests the rule alone, and a scenario that shows what it does. All run without changes.",
      "They are created in the policy that --rules names (default: "
          + RulesTarget.DEFAULT_FOLDER
          + "). The policy is created if it does not exist."
    },
    footer = "  drover rules new --rules my-rules 3-score/fast-disk")
final class RulesNewCommand implements Callable<Integer> {
  private static final String NAME = "[a-z][a-z0-9-]{0,49}";

  @Parameters(paramLabel = "STAGE/NAME", description = "The stage and the name of the new file.")
  private String target = "";

  @SuppressWarnings("NullAway.Init") // picocli sets it before the call
  @ParentCommand
  private RulesCommand rules;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    String[] parts = target.split("/", -1);
    if (parts.length != 2 || !parts[1].matches(NAME)) {
      throw new UsageException(
          "found `"
              + target
              + "`, expected a stage and a lowercase name, such as `3-score/fast-disk`");
    }
    String stage = parts[0];
    if (!StageNames.ALL.contains(stage)) {
      throw UsageException.unknownWord(stage, "a stage", StageNames.ALL);
    }
    RulesTarget directory = rules.target();
    Path folder = directory.folder();
    RuleTemplate template =
        new RuleTemplate(folder, stage, parts[1], List.of(".drl", ExampleFiles.SUFFIX, ".yaml"));
    Optional<Path> existing = template.findExistingFile();
    if (existing.isPresent()) {
      throw new UsageException(
          "`" + existing.get() + "` already exists\nhint: choose another name");
    }
    PrintWriter out = spec.commandLine().getOut();
    if (!directory.isWholeCopy()) {
      directory.createPolicyIfMissing(out);
    }
    template.write();
    Path rule = template.file(".drl");
    Path scenario = template.file(".yaml");
    Path example = template.file(ExampleFiles.SUFFIX);
    out.printf("Created %s, %s and %s%n", rule, example, scenario);
    out.printf(
        "Test the rule: drover test --rules %s %s%n",
        directory.quoted(), ShellCommand.quote(example.toString()));
    out.printf(
        "Run the scenario: drover simulate --rules %s %s%n",
        directory.quoted(), ShellCommand.quote(scenario.toString()));
    return ExitCode.OK.number();
  }
}
