package dev.drover.cli.policy;

import dev.drover.cli.common.DefaultScheduler;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UnknownWordErrors;
import dev.drover.format.DurableFiles;
import dev.drover.format.ShellCommand;
import dev.drover.rules.source.StageNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code drover rules new}, which creates a rule with its scenario. */
@Command(
    name = "new",
    description = {
      "Create a rule file and a scenario that shows what the rule does. Both run without changes.",
      "They are created in the --rules directory (default: my-rules). If it does not exist, it is created as a copy of the built-in rules."
    },
    footerHeading = "%nExample:%n",
    footer = "  drover rules new --rules my-rules 3-score/fast-disk")
final class RulesNewCommand implements Callable<Integer> {
  private static final Path DEFAULT_FOLDER = Path.of("my-rules");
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
      throw new ParameterException(
          spec.commandLine(),
          "found `"
              + target
              + "`, expected a stage and a lowercase name, such as `3-score/fast-disk`");
    }
    String stage = parts[0];
    if (!StageNames.ALL.contains(stage)) {
      throw UnknownWordErrors.create(spec, stage, "a stage", StageNames.ALL);
    }
    Path folder = Objects.requireNonNullElse(rules.selectedFolder(), DEFAULT_FOLDER);
    Path rule = folder.resolve(stage).resolve(parts[1] + ".drl");
    Path scenario = folder.resolve(stage).resolve(parts[1] + ".yaml");
    for (Path file : List.of(rule, scenario)) {
      if (Files.exists(file)) {
        throw new ParameterException(
            spec.commandLine(), "`" + file + "` already exists\nhint: choose another name");
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    if (!Files.exists(folder) || isEmpty(folder)) {
      copyShippedRules(folder);
      out.println("Copied the built-in rules to " + folder);
    }
    Files.createDirectories(folder.resolve(stage));
    write(rule, stage + ".drl", parts[1]);
    write(scenario, stage + ".yaml", parts[1]);
    out.printf("Created %s and %s%n", rule, scenario);
    out.printf(
        "Run them: drover simulate --rules %s %s%n",
        ShellCommand.quote(folder.toString()), ShellCommand.quote(scenario.toString()));
    return ExitCode.OK.number();
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.findAny().isEmpty();
    }
  }

  /** Copies all rules, or none if that fails. */
  private static void copyShippedRules(Path folder) throws IOException {
    Path parent = folder.toAbsolutePath().resolveSibling("");
    Files.createDirectories(parent);
    Path unfinished = Files.createTempDirectory(parent, folder.getFileName() + ".");
    try {
      copyShippedRulesTo(unfinished);
      Files.setPosixFilePermissions(unfinished, PosixFilePermissions.fromString("rwxr-xr-x"));
      Files.move(unfinished, folder, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      DurableFiles.deleteWithoutSync(unfinished);
    }
  }

  private static void copyShippedRulesTo(Path folder) throws IOException {
    Path shipped = DefaultScheduler.installationFolder().resolve("rules");
    try (Stream<Path> found = Files.walk(shipped)) {
      for (Path file : found.filter(path -> path.toString().endsWith(".drl")).toList()) {
        Path copy = folder.resolve(shipped.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  /** Writes a template in which a name replaces the word {@code NAME}. */
  private static void write(Path file, String template, String name) throws IOException {
    try (InputStream text =
        Objects.requireNonNull(
            RulesNewCommand.class.getResourceAsStream("/dev/drover/rules/templates/" + template),
            template)) {
      String content = new String(text.readAllBytes(), StandardCharsets.UTF_8);
      Files.writeString(file, content.replace("NAME", name), StandardOpenOption.CREATE_NEW);
    }
  }
}
