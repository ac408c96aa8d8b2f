package dev.drover.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the manual's reference of commands from their help texts. */
public final class CommandReference {
  private static final int MIN_USES_OF_COMMON_OPTION = 8;

  /** An option or positional parameter, as the help describes it. */
  private record Argument(String name, String usage, String description) {
    String row() {
      return "| `%s` | %s |".formatted(usage.replace("|", "\\|"), description.replace("|", "\\|"));
    }
  }

  private final List<Help> commands = new ArrayList<>();
  private final Map<String, Argument> commonOptions = new TreeMap<>();
  private final List<String> paragraphs = new ArrayList<>();

  private CommandReference() {}

  public static String index() {
    List<String> items = new ArrayList<>();
    for (CommandGroup group : CommandGroup.BY_COMMAND.getOrDefault("drover", List.of())) {
      Stream<String> names = group.commands().stream().map(name -> "drover " + name);
      items.add("- " + group.title() + ":\n" + links(names).indent(2));
    }
    String editors = links(PcsEditors.NAMES.stream().sorted());
    items.add("- " + link(PcsEditors.TITLE, PcsEditors.TITLE) + ":\n" + editors.indent(2));
    return String.join("", items);
  }

  private static String links(Stream<String> qualifiedNames) {
    return qualifiedNames
        .map(name -> link("`" + name.substring("drover ".length()) + "`", name))
        .collect(Collectors.joining(",\n"));
  }

  private static String link(String text, String heading) {
    return "[%s](#%s)".formatted(text, heading.toLowerCase(Locale.ROOT).replace(' ', '-'));
  }

  public static String exitCodes() {
    return Stream.of(Drover.class.getAnnotation(CommandLine.Command.class).exitCodeList())
        .map(entry -> "| " + entry.replaceFirst(":", " | ") + " |")
        .collect(Collectors.joining("\n", "| code | meaning |\n|---|---|\n", ""));
  }

  public static String commands() {
    CommandLine drover = new CommandLine(new Drover());
    JsonEnvelope.addOption(drover);
    return new CommandReference().render(drover);
  }

  private String render(CommandLine drover) {
    subcommands(drover).forEach(this::collect);
    findCommonOptions();
    paragraphs.add("## Common options");
    addTable(List.copyOf(commonOptions.values()));
    commands.stream().filter(help -> !isEditor(help.commandSpec())).forEach(this::addCommand);
    paragraphs.add("## " + PcsEditors.TITLE);
    paragraphs.add("These commands change or list the configuration. " + PcsEditors.NOTE);
    commands.stream().filter(help -> isEditor(help.commandSpec())).forEach(this::addCommand);
    return String.join("\n\n", paragraphs) + "\n";
  }

  private static boolean isEditor(CommandSpec command) {
    return PcsEditors.contains(command) || (command.parent() != null && isEditor(command.parent()));
  }

  private void collect(CommandLine command) {
    commands.add(command.getHelp());
    subcommands(command).forEach(this::collect);
  }

  private static Stream<CommandLine> subcommands(CommandLine command) {
    return command.getSubcommands().values().stream()
        .distinct()
        .filter(each -> !each.getCommandSpec().usageMessage().hidden())
        .sorted(Comparator.comparing(CommandLine::getCommandName));
  }

  /** If an option has several descriptions, only the most frequent one can be common. */
  private void findCommonOptions() {
    Map<Argument, Long> uses =
        commands.stream()
            .flatMap(CommandReference::options)
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    uses.keySet().stream()
        .filter(option -> uses.get(option) >= MIN_USES_OF_COMMON_OPTION)
        .sorted(Comparator.<Argument, Long>comparing(uses::get).thenComparing(Argument::row))
        .forEach(option -> commonOptions.put(option.name(), option));
  }

  private void addCommand(Help help) {
    CommandSpec command = help.commandSpec();
    boolean isTopLevel = command.parent().parent() == null;
    paragraphs.add((isTopLevel && !isEditor(command) ? "## " : "### ") + command.qualifiedName());
    addText(command.usageMessage().header());
    addText(command.usageMessage().description());
    addLinksToEditors(command);
    Stream<Argument> ownOptions = options(help).filter(each -> !commonOptions.containsValue(each));
    addTable(Stream.concat(parameters(help), ownOptions).toList());
    List<String> common =
        options(help).filter(commonOptions::containsValue).map(Argument::name).toList();
    if (!common.isEmpty()) {
      paragraphs.add("[Common options](#common-options): `" + String.join("`, `", common) + "`.");
    }
    String examples = String.join("\n", command.usageMessage().footer());
    if (!examples.isEmpty()) {
      paragraphs.add("```\n" + expand(examples).stripIndent() + "\n```");
    }
  }

  private void addLinksToEditors(CommandSpec parent) {
    String editors =
        links(
            subcommands(parent.commandLine())
                .map(CommandLine::getCommandSpec)
                .filter(PcsEditors::contains)
                .map(CommandSpec::qualifiedName));
    if (!editors.isEmpty()) {
      paragraphs.add(link(PcsEditors.TITLE, PcsEditors.TITLE) + ":\n" + editors + ".");
    }
  }

  private void addText(String[] lines) {
    if (lines.length > 0) {
      paragraphs.add(expand(String.join("\n", lines)).strip());
    }
  }

  private void addTable(List<Argument> arguments) {
    if (!arguments.isEmpty()) {
      paragraphs.add(
          arguments.stream()
              .map(Argument::row)
              .collect(Collectors.joining("\n", "| argument | meaning |\n|---|---|\n", "")));
    }
  }

  private static Stream<Argument> parameters(Help help) {
    return help.commandSpec().positionalParameters().stream()
        .filter(parameter -> !parameter.hidden())
        .map(each -> new Argument(each.paramLabel(), label(help, each), description(each)));
  }

  private static Stream<Argument> options(Help help) {
    return help.commandSpec().options().stream()
        .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
        .sorted(Comparator.comparing(OptionSpec::longestName))
        .map(option -> describeOption(help, option));
  }

  private static Argument describeOption(Help help, OptionSpec option) {
    boolean isRequired = option.required() && option.group() == null;
    return new Argument(
        option.longestName(),
        String.join(", ", option.names()) + label(help, option),
        description(option) + (isRequired ? " Required." : ""));
  }

  private static String label(Help help, ArgSpec argument) {
    return help.parameterLabelRenderer()
        .renderParameterLabel(argument, Help.Ansi.OFF, List.of())
        .plainString();
  }

  private static String description(ArgSpec argument) {
    return expand(String.join(" ", argument.description())).replace('\n', ' ');
  }

  /** Replaces picocli's format specifiers and styles. */
  private static String expand(String text) {
    return Help.Ansi.OFF.string(text.replace("%n", "\n").replace("%%", "%"));
  }
}
