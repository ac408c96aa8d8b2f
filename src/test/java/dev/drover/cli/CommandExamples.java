package dev.drover.cli;

import dev.drover.cli.configuration.PacemakerArguments;
import dev.drover.rules.ShippedRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Finds and runs the examples in the help of commands. */
final class CommandExamples {
  /** Has everything that examples name, with agents of a test cluster. */
  static final String CLUSTER =
      """
      cluster: examples

      nodes: [node1, node2]

      options: {no-quorum-policy: stop}

      defaults: {resource: {resource-stickiness: 1}}

      resources:
        - group: site
          members:
            - primitive: ip
              agent: ocf:heartbeat:IPaddr2
              parameters: {ip: 192.0.2.1}
              operations: {monitor: 10s}
            - {primitive: nginx, agent: "ocf:test:service"}
        - {primitive: web, agent: "ocf:test:service"}
        - primitive: db
          agent: ocf:heartbeat:pgsql
          operations:
            - {operation: monitor, interval: 10s}
            - {operation: monitor, interval: 11s, role: Promoted}
        - {primitive: cache, agent: "ocf:test:service"}
        - {primitive: backup, agent: "ocf:test:service", options: {target-role: Stopped}}
        - clone: storage-clone
          of: {primitive: storage, agent: "ocf:test:service"}
        - primitive: fence-node1
          agent: stonith:fence_ipmilan
          parameters: {ip: 192.0.2.101, pcmk_host_list: node1}

      constraints:
        - {locate: web, on: node1, score: 40}
        - {colocate: web, with: db, score: INFINITY}
        - {order: [db, web]}
        - {ticket: siteA, resource: db}
        - {locate: db, where: {attribute: rack, is: r1}, score: 10}

      fencing:
        - {node: node1, level: 1, devices: [fence-node1]}

      tags: {databases: [db, web]}

      alerts:
        - {alert: chat, path: /usr/local/bin/alert_chat.sh, recipients: [ops]}
      """;

  private static final String FEATURE =
      """
      Feature: examples
        Scenario: a resource waits for its ticket
          Given the cluster in "cluster.yaml"
          Then "web" runs nowhere
      """;

  /** All commands. Creating them takes longer than most examples, so that tests share them. */
  private static final CommandLine DROVER =
      new CommandLine(new Drover()).setCaseInsensitiveEnumValuesAllowed(true);

  private CommandExamples() {}

  /**
   * An example in the help of a command.
   *
   * @param text the line in the help
   * @param words the words after {@code drover}
   */
  record Example(String text, List<String> words) {
    private static Example parse(String line) {
      String command = line.strip().replace("%%", "%");
      List<String> words = List.of(command.replaceFirst(" >.*", "").split(" "));
      return new Example(command, words.subList(1, words.size()));
    }

    /**
     * Parses the example as {@code drover} does.
     *
     * @throws CommandLine.ParameterException if it is invalid
     */
    ParseResult parse() {
      String[] normalized = PacemakerArguments.normalize(words.toArray(String[]::new));
      synchronized (DROVER) {
        ParseResult result =
            DROVER
                .setUnmatchedOptionsArePositionalParams(
                    PacemakerArguments.containNegativeScore(normalized))
                .parseArgs(normalized);
        while (result.hasSubcommand()) {
          result = result.subcommand();
        }
        return result;
      }
    }

    /** Returns the words, with the names of files below a folder. */
    List<String> wordsWithFilesIn(Path folder) {
      Set<String> files = new HashSet<>();
      synchronized (DROVER) {
        for (ArgSpec argument : parse().matchedArgs()) {
          if (Stream.of(argument.auxiliaryTypes()).anyMatch(Path.class::equals)) {
            files.addAll(argument.originalStringValues());
          } else if (argument.paramLabel().equals("built-in|DIR|FILE")) {
            files.addAll(argument.originalStringValues());
            files.remove("built-in");
          }
        }
      }
      return words.stream()
          .map(word -> files.contains(word) ? folder.resolve(word).toString() : word)
          .toList();
    }
  }

  /**
   * Returns all commands that do something, sorted by name. Leaves out hidden ones and those of
   * picocli. A command that exists below several others is returned once.
   */
  static Collection<CommandLine> commands() {
    Map<String, CommandLine> commands = new TreeMap<>();
    collect(DROVER, commands);
    Set<Object> found = new HashSet<>(List.of(HelpCommand.class, GenerateCompletion.class));
    commands.values().removeIf(command -> !found.add(implementation(command.getCommandSpec())));
    return commands.values();
  }

  private static void collect(CommandLine command, Map<String, CommandLine> found) {
    CommandSpec spec = command.getCommandSpec();
    if (!spec.usageMessage().hidden()) {
      boolean onlyHasSubcommands =
          !command.getSubcommands().isEmpty() && spec.userObject() instanceof Runnable;
      if (!onlyHasSubcommands) {
        found.put(name(command), command);
      }
      command.getSubcommands().values().forEach(subcommand -> collect(subcommand, found));
    }
  }

  /** Returns the method or class that runs a command. */
  static Object implementation(CommandSpec command) {
    Object object = command.userObject();
    return object instanceof Method ? object : object.getClass();
  }

  /** Returns whether a command changes a part of the configuration, of a file or cluster. */
  static boolean changesConfiguration(CommandLine command) {
    return hasOption(command, "--file") && hasOption(command, "--simulate");
  }

  static boolean hasOption(CommandLine command, String name) {
    return command.getCommandSpec().findOption(name) != null;
  }

  /** Returns the words that select a command, without {@code drover}. */
  static String name(CommandLine command) {
    return command.getCommandSpec().qualifiedName().replaceFirst("^drover ", "");
  }

  static List<Example> of(CommandLine command) {
    return Stream.of(command.getCommandSpec().usageMessage().footer())
        .filter(line -> line.startsWith("  drover "))
        .map(Example::parse)
        .toList();
  }

  /** Writes the files that examples name and that no earlier example creates. */
  static void writeFiles(Path folder) throws IOException {
    Path file = folder.resolve("cluster.yaml");
    Files.writeString(file, CLUSTER);
    Files.writeString(folder.resolve("web.feature"), FEATURE);
    Files.writeString(folder.resolve("corosync.conf"), "totem {\n  cluster_name: examples\n}\n");
    String converted = run(List.of("config", "convert", file.toString()));
    Files.writeString(folder.resolve("cluster.xml"), converted.substring(converted.indexOf('<')));
    for (Map.Entry<String, String> rules : ShippedRules.files().entrySet()) {
      Path copy = folder.resolve("my-rules").resolve(rules.getKey());
      Files.createDirectories(copy.getParent());
      Files.writeString(copy, rules.getValue());
    }
  }

  /** Runs a command, and returns its exit code and output. */
  static String run(List<String> words) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    int exitCode = Drover.run(writer, writer, words.toArray(String[]::new));
    writer.flush();
    return exitCode + "\n" + out;
  }
}
