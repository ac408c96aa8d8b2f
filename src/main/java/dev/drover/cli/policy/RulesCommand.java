package dev.drover.cli.policy;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.RuleWarnings;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.watch.WatchOption;
import dev.drover.cli.watch.Watchable;
import dev.drover.format.InputException;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.Prose;
import dev.drover.format.SpellingSuggestion;
import dev.drover.loading.DefaultScheduler;
import dev.drover.loading.SimulationInput;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.RuleDirectory;
import dev.drover.rules.check.RuleCheck;
import dev.drover.rules.source.OptionReaders;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** Implements {@code drover rules}, which lists the rules by stage and file. */
@Command(
    name = "rules",
    description = "List, show, check, create or edit rules; `policy` deploys them.",
    subcommands = {
      RulesCommand.ShowCommand.class,
      RulesCommand.CheckCommand.class,
      RulesEditCommand.class,
      RulesFactsCommand.class,
      RulesLspCommand.class,
      RulesNewCommand.class,
      RulesWeightsCommand.class
    },
    footer = {"  drover rules --stage 3-score", "  drover rules --option fencing-enabled"})
public final class RulesCommand implements Callable<Integer> {
  @Option(
      names = "--rules",
      paramLabel = "DIR",
      scope = ScopeType.INHERIT,
      description = "A policy, or a copy of the rules (default: the built-in rules).")
  private @Nullable Path folder;

  @Option(
      names = "--stage",
      paramLabel = "STAGE",
      description = "List only the rules of this stage, such as 3-score.")
  private @Nullable String stage;

  @Option(
      names = "--option",
      paramLabel = "NAME",
      description =
          "List only the rules that read this option, node attribute, or key of a constraint, such as location.score.")
  private @Nullable String option;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    RuleCatalogue catalogue = RuleCatalogue.of(RuleDirectory.read(folder()));
    if (stage != null && !catalogue.stages().contains(stage)) {
      throw UsageException.unknownWord(stage, "a stage", catalogue.stages());
    }
    List<RuleDescription> rules =
        catalogue.rules().stream()
            .filter(rule -> stage == null || rule.stage().equals(stage))
            .toList();
    if (option != null) {
      printReaders(rules, OptionCatalogue.currentName(option, OptionScope.values()));
      return ExitCode.OK.number();
    }
    printRules(rules, spec.commandLine().getOut());
    Optional<Policy> policy = Policy.read(folder());
    if (policy.isPresent() && stage == null) {
      spec.commandLine()
          .getOut()
          .print("The policy extends the built-in rules:\n" + PolicySummary.of(policy.get()));
      spec.commandLine().getOut().flush();
    }
    return ExitCode.OK.number();
  }

  private void printReaders(List<RuleDescription> rules, String name) {
    PrintWriter out = spec.commandLine().getOut();
    List<RuleDescription> readers = OptionReaders.find(rules, name);
    if (!readers.isEmpty()) {
      printRules(readers, out);
      return;
    }
    List<String> known = OptionCatalogue.load().all().stream().map(OptionDefinition::name).toList();
    String hint = known.contains(name) ? "" : SpellingSuggestion.hintLine(name, known);
    out.printf(
        "No rule%s reads `%s` directly.%s%n", stage == null ? "" : " of " + stage, name, hint);
  }

  /** Returns the directory that the user named; null if there is none. */
  @Nullable Path selectedFolder() {
    return folder;
  }

  /** Returns the directory to which rules are added. */
  RulesTarget target() {
    return new RulesTarget(folder != null ? folder : Path.of(RulesTarget.DEFAULT_FOLDER));
  }

  /** Returns the selected directory of rules, or the built-in one. */
  Path folder() {
    return folder != null ? folder : DefaultScheduler.installationFolder().resolve("rules");
  }

  /** Describes the number of rules and files, such as {@code 3 rules in 1 file}. */
  static String describeCount(List<RuleDescription> rules) {
    long files = rules.stream().map(RuleDescription::file).distinct().count();
    return Prose.count(rules.size(), "rule") + " in " + Prose.count(files, "file");
  }

  private static void printRules(List<RuleDescription> rules, PrintWriter out) {
    String stage = "";
    String file = "";
    for (RuleDescription rule : rules) {
      if (!rule.stage().equals(stage)) {
        stage = rule.stage();
        out.println(stage);
      }
      if (!rule.file().equals(file)) {
        file = rule.file();
        out.println("  " + file + (rule.header().isEmpty() ? "" : ": " + rule.header()));
      }
      out.printf("    %3d  %s%n", rule.line(), rule.name());
    }
    out.println(describeCount(rules));
    out.flush();
  }

  /** Implements {@code drover rules show}, which prints a rule with its file and line. */
  @Command(
      name = "show",
      description =
          "Print a rule with its file and line. A partial name prints all rules that match.",
      footer = "  drover rules show quorum")
  static final class ShowCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "The name of the rule, or a part of it.")
    private String name = "";

    @SuppressWarnings("NullAway.Init") // picocli sets it before the call
    @ParentCommand
    private RulesCommand parent;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
      RuleFolder folder = RuleDirectory.read(parent.folder());
      RuleCatalogue catalogue = RuleCatalogue.of(folder);
      List<RuleDescription> found = catalogue.search(name);
      if (found.isEmpty()) {
        rejectIfDisabled();
        List<String> names = catalogue.rules().stream().map(RuleDescription::name).toList();
        throw UsageException.unknownWord(name, "the name of a rule, or a part of it", names);
      }
      PrintWriter out = spec.commandLine().getOut();
      boolean isPolicy = Policy.isAt(parent.folder());
      String separator = "";
      for (RuleDescription rule : found) {
        out.println(
            separator
                + folder.displayPath(rule.file())
                + ":"
                + rule.line()
                + (isPolicy ? owner(rule) : ""));
        out.println(rule.text());
        separator = System.lineSeparator();
      }
      return ExitCode.OK.number();
    }

    private static String owner(RuleDescription rule) {
      return rule.isFromPolicy() ? " (policy)" : " (built-in)";
    }

    private void rejectIfDisabled() {
      String part = name.toLowerCase(Locale.ROOT);
      for (PolicyManifest manifest :
          Policy.read(parent.folder()).map(Policy::manifest).stream().toList()) {
        for (PolicyManifest.Entry entry : manifest.entries()) {
          if (entry.change() == PolicyManifest.Change.DISABLE
              && entry.rule().toLowerCase(Locale.ROOT).contains(part)) {
            throw new UsageException(
                "%s:%d disables the rule `%s`%nhint: omit `--rules` to print the built-in rule"
                    .formatted(manifest.displayPath(), entry.position().line(), entry.rule()));
          }
        }
      }
    }
  }

  /** Implements {@code drover rules check}, which compiles rules and reports their problems. */
  @Command(
      name = "check",
      description = {
        "Check that rules compile, and that they do nothing but derive facts from other facts.",
        "All problems are printed with their position and what was expected there.",
        "Warnings point out rules that compile, but are probably wrong."
      },
      footer = "  drover rules check my-rules")
  static final class CheckCommand implements Callable<Integer>, Watchable {
    @Parameters(
        paramLabel = "DIR",
        arity = "0..1",
        description = "A policy, or a copy of the rules (default: the built-in rules).")
    private @Nullable Path folder;

    @SuppressWarnings("NullAway.Init") // picocli sets it before the call
    @ParentCommand
    private RulesCommand parent;

    @SuppressWarnings("UnusedVariable") // picocli reads it
    @Mixin
    private WatchOption watch = new WatchOption();

    @Spec private CommandSpec spec;

    @Option(
        names = "--cluster",
        paramLabel = "FILE",
        description = "Also check the names in the rules against a cluster file, CIB or scenario.")
    private @Nullable Path cluster;

    @Option(names = "--strict", description = "Exit with 1 if there are warnings.")
    private boolean isStrict;

    @Override
    public List<Path> watchedInputs() {
      return Stream.ofNullable(cluster).toList();
    }

    @Override
    public Optional<Path> watchedRules() {
      return Optional.of(checkedFolder());
    }

    @Override
    public boolean checksRules() {
      return true;
    }

    private Path checkedFolder() {
      return folder != null ? folder : parent.folder();
    }

    @Override
    public Integer call() throws IOException, InputException {
      Path checkedFolder = checkedFolder();
      RuleCheck check = RuleCheck.run(checkedFolder, Map.of());
      PrintWriter err = spec.commandLine().getErr();
      check.notices().forEach(notice -> Diagnostics.warning(err, notice.toString()));
      List<String> likelyMistakes = check.warnings().describe();
      likelyMistakes.forEach(warning -> Diagnostics.warning(err, warning));
      int warnings = likelyMistakes.size();
      if (cluster != null) {
        ClusterState state = SimulationInput.read(cluster).cluster();
        warnings += RuleWarnings.printUnknownNames(checkedFolder, List.of(state), err);
      }
      PrintWriter out = spec.commandLine().getOut();
      out.println(
          RulesCommand.describeCount(check.catalogue().rules())
              + ", "
              + (warnings == 0 ? "no problems" : Prose.count(warnings, "warning")));
      return (isStrict && warnings > 0 ? ExitCode.EXPECTATION_FAILED : ExitCode.OK).number();
    }
  }
}
