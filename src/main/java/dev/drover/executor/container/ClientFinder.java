package dev.drover.executor.container;

import dev.drover.executor.container.ContainerClient.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the container clients among the commands of a service, also within {@code sh -c}. */
public final class ClientFinder {
  /** Words of a shell that a command follows. */
  private static final Pattern KEYWORD =
      Pattern.compile("[!{]|command|do|elif|else|exec|if|then|until|while");

  /** Programs that run a command after their own arguments, and do not change its engine. */
  private static final Pattern NEUTRAL_WRAPPER =
      Pattern.compile(
          "(.*/)?(chrt|flock|ionice|nice|nohup|setsid|stdbuf|systemd-cat|taskset|timeout)");

  /** Programs that set the user or the environment, and can run another command the same way. */
  private static final Pattern REPEATED_WRAPPER =
      Pattern.compile("(.*/)?(env|runuser|setpriv|sudo)");

  private static final Pattern SHELL = Pattern.compile("(.*/)?(a|ba|da|k|z)?sh");
  private static final Pattern SCRIPT_OPTION = Pattern.compile("-[a-z]*c[a-z]*");
  private static final Pattern PRINTER = Pattern.compile("(.*/)?(echo|logger|printf)");

  /** Programs that change neither a container nor the files that Compose reads. */
  private static final Pattern HARMLESS =
      Pattern.compile("(.*/)?(\\[|chmod|chown|mkdir|set|sleep|test|true)");

  /** Commands after which the environment of a script is unknown. */
  private static final Set<String> OPAQUE_COMMANDS = Set.of(".", "source", "eval", "unset");

  /** Ends the search in a variable that contains a shell with that variable. */
  private static final int MAX_SCRIPTS = 20;

  private final Map<String, String> variables;
  private final List<EngineCommand> found = new ArrayList<>();

  /** The words of the other commands that may name a script. */
  private final List<String> programs = new ArrayList<>();

  /** Whether a command before the first call of an engine may change containers or files. */
  private boolean beginsWithChange;

  private boolean endsWithEngine;
  private int scripts;

  private ClientFinder(Map<String, String> variables) {
    this.variables = variables;
  }

  /**
   * Returns the clients whose containers are the service. A detached one counts only if the main
   * command ends with it or waits for a container; otherwise it may start a shared dependency.
   *
   * @param preparations the words of each command that runs before the main one
   * @param variables the environment of these commands, as far as it is known
   */
  public static List<ContainerClient> find(
      List<List<String>> preparations, List<String> main, Map<String, String> variables) {
    ClientFinder finder = new ClientFinder(variables);
    preparations.forEach(command -> finder.read(List.of(), command));
    int firstOfMain = finder.found.size();
    finder.read(List.of(), main);
    return finder.selectClients(firstOfMain);
  }

  /** Returns all that start containers among some commands, which run one after the other. */
  public static List<ContainerLaunch> findLaunches(
      List<List<String>> commands, Map<String, String> variables) {
    ClientFinder finder = new ClientFinder(variables);
    commands.forEach(command -> finder.read(List.of(), command));
    boolean hasRestartOption = finder.found.stream().anyMatch(EngineCommand::setsRestartPolicy);
    List<ContainerLaunch> launches = new ArrayList<>();
    for (int i = 0; i < finder.found.size(); i++) {
      // Even an earlier launch may create something that this one needs, such as a network.
      boolean followsChange = i > 0 || finder.beginsWithChange;
      launches.addAll(finder.found.get(i).toLaunches(followsChange, hasRestartOption));
    }
    return launches;
  }

  /** Returns the words of a command that may name a script, which could call an engine unseen. */
  public static List<String> findPrograms(List<String> command) {
    ClientFinder finder = new ClientFinder(Map.of());
    finder.read(List.of(), command);
    return finder.programs;
  }

  private List<ContainerClient> selectClients(int firstOfMain) {
    boolean isFollowed = found.stream().skip(firstOfMain).anyMatch(EngineCommand::followsContainer);
    List<ContainerClient> clients = new ArrayList<>();
    for (int i = 0; i < found.size(); i++) {
      boolean isLast = endsWithEngine && i == found.size() - 1;
      for (ContainerClient client : found.get(i).toClients()) {
        if (client.isDetached() ? isLast || isFollowed : i >= firstOfMain) {
          clients.add(keepIfReused(client));
        }
      }
    }
    return clients;
  }

  private ContainerClient keepIfReused(ContainerClient client) {
    return client.selector() instanceof Named named
            && found.stream().anyMatch(command -> command.reusesName(named.name()))
        ? new ContainerClient(
            client.engine(),
            new Named(named.name(), false),
            client.isDetached(),
            client.forwardsSignals())
        : client;
  }

  /** Reads a simple command. The wrappers are those around its script; null if they are unknown. */
  private void read(@Nullable List<String> wrappers, List<String> words) {
    endsWithEngine = false;
    if (words.isEmpty() || PRINTER.matcher(words.get(0)).matches()) {
      // Its output may be redirected to a file.
      beginsWithChange |= found.isEmpty();
      return;
    }
    int script = indexOf(SCRIPT_OPTION, words) + 1;
    int program = findEngine(words);
    if (program >= 0) {
      found.add(
          new EngineCommand(
              addWrappers(wrappers, words.subList(0, program)),
              words.subList(program, words.size())));
      endsWithEngine = true;
    } else if (script > 0 && script < words.size() && scripts++ < MAX_SCRIPTS) {
      int shell = indexOf(SHELL, words.subList(0, script));
      List<String> outer = words.subList(0, shell < 0 ? script - 1 : shell);
      if (shell < 0) {
        programs.addAll(outer);
      }
      boolean isOtherUser = shell < 0 && indexOf(REPEATED_WRAPPER, outer) >= 0;
      readScript(isOtherUser ? null : addWrappers(wrappers, outer), words.get(script));
    } else if (!HARMLESS.matcher(words.get(0)).matches()) {
      beginsWithChange |= found.isEmpty();
      programs.addAll(words);
    }
  }

  /** Skips a value that only looks like an engine, as in {@code sudo -u docker docker run}. */
  private static int findEngine(List<String> words) {
    return IntStream.range(0, words.size())
        .filter(i -> EngineCommand.PROGRAM.matcher(words.get(i)).matches())
        .filter(i -> !ShellScript.isAssignment(words.get(i)) && !words.get(i).contains(" "))
        .filter(i -> i == 0 || !words.get(i - 1).matches("-[ugt]|--(user|group)"))
        .findFirst()
        .orElse(-1);
  }

  private void readScript(@Nullable List<String> outerWrappers, String script) {
    List<String> wrappers = outerWrappers;
    for (List<String> command : ShellScript.split(script, variables)) {
      List<String> arguments = command.subList(1, command.size());
      if (wrappers == null || OPAQUE_COMMANDS.contains(command.get(0))) {
        wrappers = null;
        read(null, command);
      } else if (command.get(0).equals("cd") && arguments.size() == 1) {
        wrappers = EngineCommand.concat(wrappers, List.of("env", "--chdir=" + arguments.get(0)));
      } else if (command.get(0).equals("export")) {
        wrappers =
            addWrappers(wrappers, arguments.stream().filter(ShellScript::isAssignment).toList());
      } else {
        read(wrappers, command);
      }
    }
  }

  /** Adds those of the words before a program that decide which engine it reaches. */
  private static @Nullable List<String> addWrappers(
      @Nullable List<String> wrappers, List<String> words) {
    if (wrappers == null || words.isEmpty()) {
      return wrappers;
    }
    String first = words.get(0);
    List<String> rest = words.subList(1, words.size());
    if (ShellScript.isAssignment(first)) {
      return addWrappers(EngineCommand.concat(wrappers, List.of("env", first)), rest);
    }
    if (KEYWORD.matcher(first).matches()) {
      return addWrappers(wrappers, rest);
    }
    if (NEUTRAL_WRAPPER.matcher(first).matches()) {
      return addWrappers(
          wrappers, rest.stream().dropWhile(REPEATED_WRAPPER.asMatchPredicate().negate()).toList());
    }
    return REPEATED_WRAPPER.matcher(first).matches() ? EngineCommand.concat(wrappers, words) : null;
  }

  private static int indexOf(Pattern pattern, List<String> words) {
    return IntStream.range(0, words.size())
        .filter(i -> pattern.matcher(words.get(i)).matches())
        .findFirst()
        .orElse(-1);
  }
}
