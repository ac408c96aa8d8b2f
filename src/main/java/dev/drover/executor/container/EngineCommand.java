package dev.drover.executor.container;

import dev.drover.executor.container.ContainerClient.Named;
import dev.drover.executor.container.ContainerClient.Project;
import dev.drover.executor.container.ContainerClient.Selector;
import dev.drover.executor.container.ContainerClient.Unnamed;
import dev.drover.executor.container.ContainerLaunch.Policy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the command line of docker, podman, nerdctl or Compose. */
final class EngineCommand {
  static final Pattern PROGRAM = Pattern.compile("(.*/)?(docker|podman|nerdctl)(-compose)?");

  /** A subcommand of an engine or of Compose. */
  private enum Verb {
    ATTACH,
    COMPOSE,
    CONTAINER,
    CREATE,
    LOGS,
    RENAME,
    RUN,
    START,
    UP,
    WAIT,
    OTHER;

    static Verb of(String word) {
      return Stream.of(values())
          .filter(verb -> verb.name().toLowerCase(Locale.ROOT).equals(word))
          .findFirst()
          .orElse(OTHER);
    }
  }

  /** The options of {@code run} that take no value; all others take one. */
  private static final Pattern RUN_SWITCH =
      Pattern.compile(
          "-[ditPqT]+|--(detach|disable-content-trust|env-host|http-proxy|init|insecure-registry"
              + "|interactive|no-[a-zA-Z-]+|oom-kill-disable|passwd|privileged|publish-all|quiet"
              + "|read-only|read-only-tmpfs|replace|rm|rmi|rootfs|service-ports|sig-proxy"
              + "|tls-verify|tty|unsetenv-all|use-aliases|use-api-socket)");

  /** The options of {@code start} and {@code up} that take a value; all others take none. */
  private static final Pattern START_VALUE = Pattern.compile("--(checkpoint.*|detach-keys)");

  private static final Pattern UP_VALUE =
      Pattern.compile("-t|--(attach|exit-code-from|no-attach|pull|scale|(wait-)?timeout)");

  /** The options of {@code up} that decide which containers it creates. */
  private static final Pattern CREATION_OPTION =
      Pattern.compile("--(no-build|no-deps|no-recreate|remove-orphans|scale)(=.*)?");

  /** The options with which {@code up} may replace a container that it has just created. */
  private static final Pattern RECREATION_OPTION =
      Pattern.compile(
          "-d?Vd?|--(always-recreate-deps|build|force-recreate|pull|renew-anon-volumes)");

  private final List<String> words;
  private final @Nullable List<String> wrappers;
  private final List<String> engine;
  private final @Nullable List<String> compose;
  private final Verb verb;
  private final Map<String, String> options = new HashMap<>();
  private final List<String> operands = new ArrayList<>();

  /**
   * Reads a command.
   *
   * @param wrappers what must precede another command for the same engine; null if it is unknown
   * @param words the program and its arguments
   */
  EngineCommand(@Nullable List<String> wrappers, List<String> words) {
    this.wrappers = wrappers;
    this.words = words;
    int position = findVerb(1);
    boolean isComposeProgram = words.get(0).endsWith("-compose");
    engine = isComposeProgram ? engineOfCompose(position) : words.subList(0, position);
    boolean isCompose = isComposeProgram || word(position).equals("compose");
    if (word(position).equals("compose") || word(position).equals("container")) {
      position = findVerb(position + 1);
    }
    compose = isCompose ? words.subList(0, position) : null;
    verb = Verb.of(word(position));
    readArguments(position + 1);
  }

  /** Checks whether the command only waits for a container that another command has started. */
  boolean followsContainer() {
    return Set.of(Verb.ATTACH, Verb.LOGS, Verb.WAIT).contains(verb);
  }

  /** Checks whether the command starts or renames an existing container of a name. */
  boolean reusesName(String name) {
    return Set.of(Verb.START, Verb.RENAME).contains(verb) && operands.contains(name);
  }

  /** Returns a client for each container or project that the command starts. */
  List<ContainerClient> toClients() {
    boolean isDetached =
        verb == Verb.START
            ? !(isSet("--attach", 'a') || isSet("--interactive", 'i'))
            : isSet("--detach", 'd') || options.containsKey("--wait");
    boolean forwardsSignals =
        !isDetached && !isSet("--tty", 't') && !"false".equals(options.get("--sig-proxy"));
    List<String> command = reachableEngine();
    return selectors().stream()
        .map(selector -> new ContainerClient(command, selector, isDetached, forwardsSignals))
        .toList();
  }

  /**
   * Returns the shortest command that waits for the same container, for each such container. There
   * is none for a project or another engine, because asking about these needs the client's
   * arguments.
   */
  List<String> summarize() {
    if (engine.size() > 1) {
      return List.of();
    }
    String program = words.get(0).replaceFirst("(.*/)?(\\w+)(-compose)?", "$2");
    return toClients().stream()
        .filter(client -> !client.isDetached() && !(client.selector() instanceof Project))
        .map(client ->
            program + summarizeArguments(client.selector(), client.forwardsSignals() ? "" : " -t"))
        .toList();
  }

  private String summarizeArguments(Selector selector, String options) {
    if (selector instanceof Named named) {
      return " run" + options + " --name=" + named.name();
    }
    return compose == null && !operands.isEmpty()
        ? " run" + options + " " + operands.get(0)
        : " compose run" + options;
  }

  /** Checks whether the command gives a container a restart policy. */
  boolean setsRestartPolicy() {
    if (verb == Verb.RUN) {
      return Container.isRestartedBy(options.getOrDefault("--restart", ""));
    }
    int position = words.indexOf("--restart");
    return Container.isRestartedBy(
        position < 0 ? options.getOrDefault("--restart", "") : word(position + 1));
  }

  /**
   * Returns a launch for each container or project that the command starts.
   *
   * @param followsChange whether an earlier command may remove containers, or change their files
   * @param hasRestartOption whether any command of the service {@link #setsRestartPolicy}
   */
  List<ContainerLaunch> toLaunches(boolean followsChange, boolean hasRestartOption) {
    List<String> project = Optional.ofNullable(compose).flatMap(this::wrap).orElse(List.of());
    List<String> create =
        verb == Verb.UP && !project.isEmpty() ? concat(project, creationArguments()) : List.of();
    if (verb == Verb.CREATE && (compose != null || setsRestartPolicy())) {
      // Another command starts these containers, with the policy that they get here.
      ContainerClient creator =
          new ContainerClient(reachableEngine(), new Unnamed(List.of()), false, false);
      Policy policy = compose == null ? Policy.FROM_OPTION : policyOf(creator, true);
      return List.of(new ContainerLaunch(creator, project, List.of(), policy));
    }
    return toClients().stream()
        .map(client ->
            new ContainerLaunch(
                client,
                project,
                create,
                hasRestartOption ? Policy.FROM_OPTION : policyOf(client, followsChange)))
        .toList();
  }

  private Policy policyOf(ContainerClient client, boolean followsChange) {
    boolean hasUnknownOperand = operands.stream().anyMatch(ShellScript::isUnresolved);
    if (compose == null && verb == Verb.RUN) {
      return hasUnknownOperand ? Policy.UNKNOWN : Policy.NONE;
    }
    if (!client.canAskEngine()) {
      return Policy.UNKNOWN;
    }
    boolean mayRecreate =
        followsChange
            || hasUnknownOperand
            || verb == Verb.RUN
            || options.values().stream().anyMatch(ShellScript::isUnresolved)
            || options.keySet().stream().anyMatch(RECREATION_OPTION.asMatchPredicate());
    return compose != null && mayRecreate ? Policy.FROM_FILE : Policy.KEPT;
  }

  private List<String> creationArguments() {
    List<String> arguments = new ArrayList<>(List.of("up", "--no-start"));
    for (int i = 1; i < words.size(); i++) {
      if (CREATION_OPTION.matcher(word(i)).matches() || word(i - 1).equals("--scale")) {
        arguments.add(word(i));
      }
    }
    return concat(arguments, operands);
  }

  private List<String> reachableEngine() {
    return wrap(engine).filter(any -> isReachable()).orElse(List.of());
  }

  private boolean isReachable() {
    boolean isKnownByName = verb == Verb.START && compose == null;
    return Stream.of(engine, compose, wrappers, isKnownByName ? operands : null)
            .flatMap(part -> part == null ? Stream.empty() : part.stream())
            .noneMatch(ShellScript::isUnresolved)
        && !(isKnownByName && operands.isEmpty());
  }

  private List<Selector> selectors() {
    if (verb == Verb.RUN) {
      String name = options.getOrDefault("--name", "");
      if (name.isEmpty() || ShellScript.isUnresolved(name)) {
        return List.of(new Unnamed(compose == null ? words : List.of()));
      }
      return List.of(new Named(name, true));
    }
    if (compose != null && (verb == Verb.UP || verb == Verb.START)) {
      boolean areServicesKnown = operands.stream().noneMatch(ShellScript::isUnresolved);
      List<String> list = concat(compose, List.of("ps", "-q"));
      return List.of(
          new Project(wrap(list).orElse(List.of()), areServicesKnown ? operands : List.of()));
    }
    if (verb != Verb.START) {
      return List.of();
    }
    return operands.isEmpty()
        ? List.of(new Unnamed(List.of()))
        : operands.stream().<Selector>map(name -> new Named(name, false)).toList();
  }

  private Optional<List<String>> wrap(List<String> command) {
    return Optional.ofNullable(wrappers).map(prefix -> concat(prefix, command));
  }

  /** The program {@code docker-compose} may have the address of its engine as an option. */
  private List<String> engineOfCompose(int verbPosition) {
    List<String> command = new ArrayList<>();
    command.add(words.get(0).replaceFirst("(.*/)?(\\w+)-compose", "$2"));
    for (int i = 1; i < verbPosition; i++) {
      if (word(i).matches("--(host|context)=.*")) {
        command.add(word(i));
      } else if (word(i).matches("-H|--host|--context")) {
        command.addAll(List.of(word(i), word(i + 1)));
      }
    }
    return command;
  }

  /** Skips global options and their values. */
  private int findVerb(int from) {
    int position = from;
    while (word(position).startsWith("-") || word(position).startsWith("$")) {
      String next = word(position + 1);
      boolean hasValue =
          word(position).matches("-\\w|--[^=]+")
              && !next.startsWith("-")
              && Verb.of(next) == Verb.OTHER;
      position += hasValue ? 2 : 1;
    }
    return Math.min(position, words.size());
  }

  /** The words after the image of {@code run} are for the container, even {@code --name}. */
  private void readArguments(int from) {
    int position = from;
    while (position < words.size() && (operands.isEmpty() || verb != Verb.RUN)) {
      String word = word(position++);
      int equalsSign = word.indexOf('=');
      if (!word.startsWith("-")) {
        operands.add(word);
      } else if (equalsSign > 0) {
        options.put(word.substring(0, equalsSign), word.substring(equalsSign + 1));
      } else if (takesValue(word) && !word(position).startsWith("--")) {
        options.put(word, word(position++));
      } else {
        options.put(word, "");
      }
    }
  }

  private boolean takesValue(String option) {
    return switch (verb) {
      case RUN -> !RUN_SWITCH.matcher(option).matches() && option.matches("--.+|-[ditPq]*\\w");
      case START -> START_VALUE.matcher(option).matches();
      case UP -> UP_VALUE.matcher(option).matches();
      default -> false;
    };
  }

  private boolean isSet(String name, char letter) {
    return !options.getOrDefault(name, "false").equals("false")
        || options.keySet().stream()
            .anyMatch(option -> option.matches("-[aditPqT]*" + letter + "[a-zA-Z]*"));
  }

  private String word(int position) {
    return position < words.size() ? words.get(position) : "";
  }

  static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
