package dev.drover.cli.policy;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.ManifestEditor;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleCopy;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.SafetyRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code drover rules edit}, which copies a built-in rule into a policy. */
@Command(
    name = "edit",
    description = {
      "Copy a built-in rule into a policy, where you can edit it, and list it under `replace` in the manifest.",
      "The copy has the fingerprint of its original, so that Drover warns if an upgrade changes that.",
      "The policy is the --rules directory (default: "
          + RulesTarget.DEFAULT_FOLDER
          + "). It is created if it does not exist."
    },
    footer = "  drover rules edit --rules my-policy failed stop keeps the resource from starting")
final class RulesEditCommand implements Callable<Integer> {
  private static final int MAX_LISTED_RULES = 20;
  private static final int MAX_WORDS_IN_FILE_NAME = 8;
  private static final Pattern WORD = Pattern.compile("[a-z0-9]+");

  @Parameters(
      paramLabel = "NAME",
      arity = "1..*",
      description = "The name of the built-in rule, or a part that no other name has.")
  private List<String> nameWords = List.of();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Why you replace the rule. Without a reason, a safety rule causes a warning.")
  private @Nullable String reason;

  @SuppressWarnings("NullAway.Init") // picocli sets it before the call
  @ParentCommand
  private RulesCommand rules;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    RuleFolder builtIn = BuiltInRules.read();
    RuleDescription rule = findRule(RuleCatalogue.of(builtIn));
    RulesTarget target = rules.target();
    if (target.isWholeCopy()) {
      throw new UsageException(
          "`%s` is a copy of the built-in rules, not a policy%nhint: edit the rule there, or convert the copy with `drover policy upgrade %s`"
              .formatted(target.folder(), target.quoted()));
    }
    PrintWriter out = spec.commandLine().getOut();
    target.createPolicyIfMissing(out);
    Policy policy = Policy.read(target.folder()).orElseThrow();
    InvalidRulesException.throwIfAny(policy.manifest().problems());
    rejectIfCopied(rule, policy.ownRules());
    rejectIfDisabled(rule, policy.manifest());

    String manifest = ManifestEditor.addReplacement(policy.manifest(), rule.name(), reason);
    Path file = findUnusedFile(target.folder(), rule);
    write(file, RuleCopy.of(rule, builtIn), target.manifest(), manifest);
    out.printf("Copied the rule `%s` to %s%n", rule.name(), file);
    out.printf("Listed it under `replace` in %s%n", target.manifest());
    out.printf("Edit it, and then check it: drover rules check %s%n", target.quoted());
    out.flush();
    new SafetyRules(builtIn)
        .describeRisks(PolicyManifest.parse(manifest, target.manifest().toString()))
        .forEach(warning -> Diagnostics.warning(spec.commandLine().getErr(), warning));
    return ExitCode.OK.number();
  }

  private RuleDescription findRule(RuleCatalogue catalogue) {
    String name = String.join(" ", nameWords);
    List<RuleDescription> found = catalogue.search(name);
    if (found.isEmpty()) {
      List<String> names = catalogue.rules().stream().map(RuleDescription::name).toList();
      throw UsageException.unknownWord(name, "the name of a built-in rule, or a part of it", names);
    }
    if (found.size() > 1) {
      String names =
          found.stream()
              .limit(MAX_LISTED_RULES)
              .map(rule -> "  " + rule.name() + "\n")
              .collect(Collectors.joining());
      String rest = found.size() > MAX_LISTED_RULES ? "  …\n" : "";
      throw new UsageException(
          "found `%s` in the names of %d rules, expected one:%n%s%shint: give more of the name"
              .formatted(name, found.size(), names, rest));
    }
    return found.get(0);
  }

  private static void rejectIfCopied(RuleDescription rule, RuleFolder ownRules) {
    Optional<RuleDescription> own = RuleCatalogue.of(ownRules).find(rule.name());
    if (own.isPresent()) {
      throw new UsageException(
          "%s:%d already has the rule `%s`%nhint: edit it there; to begin again with the built-in rule, delete yours first"
              .formatted(ownRules.displayPath(own.get().file()), own.get().line(), rule.name()));
    }
  }

  private static void rejectIfDisabled(RuleDescription rule, PolicyManifest manifest) {
    for (PolicyManifest.Entry entry : manifest.entries()) {
      boolean namesRule =
          entry.rule().equals(rule.name()) || rule.checkIds().contains(entry.rule());
      if (namesRule && entry.change() == PolicyManifest.Change.DISABLE) {
        throw new UsageException(
            "%s:%d disables the rule `%s`%nhint: remove that entry first"
                .formatted(manifest.displayPath(), entry.position().line(), rule.name()));
      }
    }
  }

  /** Names a file after the first words of a rule. */
  private static Path findUnusedFile(Path folder, RuleDescription rule) {
    String words =
        WORD.matcher(rule.name().toLowerCase(Locale.ROOT).replace("'", ""))
            .results()
            .limit(MAX_WORDS_IN_FILE_NAME)
            .map(word -> word.group())
            .collect(Collectors.joining("-"));
    Path file = folder.resolve(rule.stage()).resolve(words + ".drl");
    for (int number = 2; Files.exists(file, LinkOption.NOFOLLOW_LINKS); number++) {
      file = file.resolveSibling(words + "-" + number + ".drl");
    }
    return file;
  }

  /** Writes both files or neither, because the policy is invalid with only one of them. */
  private static void write(Path file, String copy, Path manifest, String manifestText)
      throws IOException {
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, copy, StandardOpenOption.CREATE_NEW);
    try {
      PolicyFiles.replaceText(manifest, manifestText);
    } catch (IOException failure) {
      Files.delete(file);
      throw failure;
    }
  }
}
