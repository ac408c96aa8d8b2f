package dev.drover.cli.demo;

import dev.drover.format.SpellingSuggestion;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads demo commands, and runs them until {@code quit}. */
final class DemoPrompt {
  /** The {@code drover} commands that are sent to the cluster unchanged. */
  private static final Set<String> FORWARDED_COMMANDS =
      Set.of(
          "status",
          "events",
          "why",
          "config",
          "constraint",
          "node",
          "property",
          "resource",
          "stonith",
          "tag",
          "ticket",
          "fence",
          "policy");

  private static final int MAX_COMMAND_LENGTH = 1000;

  /** Runs a demo command with its argument. */
  @FunctionalInterface
  interface CommandAction {
    void run(String argument) throws IOException;
  }

  private final BufferedReader in;
  private final DemoTerminal terminal;
  private final CommandRunner commandRunner;
  private final Map<String, CommandAction> commands = new LinkedHashMap<>();

  DemoPrompt(BufferedReader in, DemoTerminal terminal, CommandRunner commandRunner) {
    this.in = in;
    this.terminal = terminal;
    this.commandRunner = commandRunner;
  }

  /** Adds a command that takes one of the given arguments. */
  void addCommand(String name, List<String> allowedArguments, CommandAction action) {
    commands.put(
        name,
        argument -> {
          if (!allowedArguments.contains(argument)) {
            throw new IOException(
                "found `%s %s`, expected %s and one of `%s`"
                        .formatted(name, argument, name, String.join("`, `", allowedArguments))
                    + SpellingSuggestion.hintLine(argument, allowedArguments));
          }
          action.run(argument);
        });
  }

  /** Adds a command that takes any argument. */
  void addCommand(String name, CommandAction action) {
    commands.put(name, action);
  }

  /** Reads and runs commands until {@code quit} or the end of the input. */
  void run() throws IOException {
    while (true) {
      terminal.showPrompt();
      String line = in.readLine();
      if (line == null) {
        return;
      }
      terminal.acceptCommand(line);
      String command = line.strip();
      if (command.equals("quit") || command.equals("exit")) {
        return;
      }
      if (!command.isEmpty()) {
        runCommand(command);
      }
    }
  }

  private void runCommand(String command) {
    List<String> words = List.of(command.split("\\s+"));
    String name = words.get(0);
    CommandAction action = commands.get(name);
    try {
      if (command.length() > MAX_COMMAND_LENGTH) {
        throw new IOException(
            "found %d characters, expected at most %d"
                .formatted(command.length(), MAX_COMMAND_LENGTH));
      } else if (action != null) {
        action.run(String.join(" ", words.subList(1, words.size())));
      } else if (FORWARDED_COMMANDS.contains(name)) {
        forwardToCluster(words);
      } else {
        List<String> known = new ArrayList<>(commands.keySet());
        known.addAll(FORWARDED_COMMANDS);
        throw new IOException(
            "found `%s`, expected a command that `help` lists%s"
                .formatted(name, SpellingSuggestion.hintLine(name, known)));
      }
    } catch (IOException failed) {
      terminal.printError(failed);
    }
  }

  /** Sends a {@code drover} command to the cluster, and prints the response. */
  void forwardToCluster(List<String> words) {
    StringWriter text = new StringWriter();
    commandRunner.run(words, new PrintWriter(text));
    terminal.print(text.toString());
  }

  /** Describes the cluster, and what to try first. */
  static String welcome(DemoFolder folder, String consoleAddress) {
    return """

    `validator` runs on one node and `follower` on the other, never both on the same one. The node `witness` only votes.
    Each node is a separate daemon, and its services are dummy processes.
    Files and logs are in %1$s. To send commands from another terminal:
      drover status --site %2$s

    %3$s

    Try these commands in this order, and read the events with their reasons:
      stop-service validator  kills a service: its monitor detects it, and the service restarts on the same node
      kill node1              kills all processes of a node: the cluster waits 5 s, as the daemon may restart, then
                              fences the node, and starts validator on the other one
      why follower            explains why follower has stopped
      start node1             starts the node again: validator stays where it is, and follower starts on node1
      freeze node2            suspends all processes of a node: they could continue at any time,
                              so the node is fenced before validator starts elsewhere
    `help` lists all commands, `quit` stops and removes the cluster.
    """
        .formatted(folder.root(), folder.siteFile("operator"), describeConsole(consoleAddress));
  }

  static String describeConsole(String address) {
    return "To watch the cluster, open the web console in a browser: " + address;
  }

  /** Lists all commands. */
  static String help() {
    return """
    status                 show the state of the cluster
    events                 list all events with their reasons; new events are printed as they happen
    why NAME               explain where a resource runs, or the state of a node
    console                print the address of the web console again
    kill NODE              power a node off: SIGKILL for all its processes
    freeze NODE            freeze a node: SIGSTOP for all its processes, until fencing or `kill` kills them
    start NODE             power a node on
    stop-service SERVICE   kill the process of a service without the cluster's knowledge
    standby NODE           move all resources away from a node; `unstandby NODE` reverses that
    break-fencing          make the fencing device fail: resources of a lost node then start nowhere
    fix-fencing            make the fencing device work again
    config, constraint, node, property, resource, stonith, fence, policy …
                           run a `drover` command, such as `resource move validator node2`
    quit                   stop and remove the cluster
    """;
  }
}
