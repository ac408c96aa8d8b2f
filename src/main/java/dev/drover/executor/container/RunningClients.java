package dev.drover.executor.container;

import dev.drover.executor.container.ContainerClient.OneOff;
import dev.drover.executor.container.ContainerClient.Unnamed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Recognizes the clients of engines among running processes, whatever program has started them.
 *
 * <p>A command line may contain secrets, and its process may have fewer rights than the queries
 * about it. So its <em>summary</em> has only the name of the engine, and what selects a container.
 */
public final class RunningClients {
  private static final Pattern SUDO = Pattern.compile("(.*/)?sudo");
  private static final Pattern SUMMARY = Pattern.compile("[\\w .:/@=-]{1,500}");

  private RunningClients() {}

  /** Returns a summary, in one line, of each client that waits for its container. */
  public static List<String> summarize(List<String> commandLines) {
    // A client that `sudo` runs appears twice, and its engine is reached only through `sudo`.
    Map<String, Boolean> needsSudo = new LinkedHashMap<>();
    for (String line : commandLines) {
      List<String> words = ShellScript.split(line, Map.of()).stream().findFirst().orElse(List.of());
      boolean isSudo = !words.isEmpty() && SUDO.matcher(words.get(0)).matches();
      // The first word of a client that is a script is its interpreter.
      IntStream.range(0, isSudo ? words.size() : Math.min(2, words.size()))
          .filter(i -> EngineCommand.PROGRAM.matcher(words.get(i)).matches())
          .mapToObj(i -> new EngineCommand(List.of(), words.subList(i, words.size())))
          .flatMap(command -> command.summarize().stream())
          .filter(SUMMARY.asMatchPredicate())
          .forEach(summary -> needsSudo.merge(summary, isSudo, Boolean::logicalOr));
    }
    return needsSudo.entrySet().stream()
        .map(entry -> (entry.getValue() ? "sudo -n " : "") + entry.getKey())
        .toList();
  }

  /** Returns the clients that a summary stands for. */
  public static List<ContainerClient> read(String summary) {
    return ClientFinder.find(List.of(), List.of(summary.split(" ", -1)), Map.of()).stream()
        .map(client ->
            client.selector().equals(new Unnamed(List.of()))
                ? new ContainerClient(
                    client.engine(), new OneOff(), false, client.forwardsSignals())
                : client)
        .toList();
  }
}
