package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.ClusterWait;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationChange.Status;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.ResourceTree;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.ResourceKind;
import dev.drover.model.status.InstanceName;
import dev.drover.protocol.OperatorRequest.CleanUpResource;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Holds the commands that make a running cluster forget what resources did there, and probe them
 * again.
 */
public final class CleanupCommands {
  private CleanupCommands() {}

  /** Implements {@code cleanup} of {@code drover resource} and {@code drover stonith}. */
  @Command(
      name = "cleanup",
      description =
          "Delete the failures and the operation history of a resource, and probe it again. Without a resource, do so for all that have failed.",
      footer = {"  drover resource cleanup web --wait", "  drover resource cleanup node=node1"})
  public static final class FailureCleanupCommand implements Callable<Integer> {
    @Mixin private CleanupOptions options = new CleanupOptions();

    @Override
    public Integer call() throws IOException, InputException {
      return options.cleanUp(CleanupCommands::failedResources);
    }
  }

  /** Implements {@code refresh} of {@code drover resource} and {@code drover stonith}. */
  @Command(
      name = "refresh",
      description =
          "Delete the failures and the operation history of a resource, and probe it again. Without a resource, do so for all.",
      footer = {"  drover resource refresh web", "  drover resource refresh node=node1"})
  public static final class RefreshCommand implements Callable<Integer> {
    @Mixin private CleanupOptions options = new CleanupOptions();

    @Override
    public Integer call() throws IOException, InputException {
      return options.cleanUp((store, selection) ->
          YamlNodes.items(store.read().toDocument().section("resources")).stream()
              .map(ResourceTree::name)
              .toList());
    }
  }

  /** Finds the resources that a command without a resource is about. */
  @FunctionalInterface
  interface ResourceFinder {
    Collection<String> find(ClusterStore store, HistorySelection selection)
        throws IOException, InputException;
  }

  /** Returns the resources with a fail count or a failed operation on the selected nodes. */
  static Set<String> failedResources(ClusterStore store, HistorySelection selection)
      throws IOException, InputException {
    YamlNode.Mapping status = store.readStatus();
    ClusterDocument document = store.read().toDocument();
    Set<String> resources = new LinkedHashSet<>();
    for (String key : List.of("failures", "failedOperations")) {
      for (YamlNode.Mapping failure : YamlNodes.mapItems(YamlNodes.get(status, key))) {
        if (selection.node() == null
            || selection.node().equals(YamlNodes.getText(failure, "node"))) {
          String name = String.valueOf(YamlNodes.getText(failure, "resource"));
          configuredResource(document, name).ifPresent(resources::add);
        }
      }
    }
    return resources;
  }

  /** Finds the resource to which a clone instance or an implicit resource of a bundle belongs. */
  private static Optional<String> configuredResource(ClusterDocument document, String name) {
    String baseName = InstanceName.primitiveOf(name);
    return document.resourceNames().stream()
        .filter(each ->
            baseName.equals(each) || (baseName.startsWith(each + "-") && isBundle(document, each)))
        .max(Comparator.comparingInt(String::length));
  }

  private static boolean isBundle(ClusterDocument document, String name) {
    return document.configuration().resources().stream()
        .anyMatch(resource -> resource.id().equals(name) && resource.kind() == ResourceKind.BUNDLE);
  }

  /** The options and words of these commands. */
  static final class CleanupOptions {
    @Mixin private SiteOption site = new SiteOption();

    @Mixin private WaitOption wait = new WaitOption();

    @Option(names = "--node", paramLabel = "NODE", description = "Only on this node.")
    private @Nullable String node;

    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "RESOURCE",
        description = "The name of the resource.")
    private @Nullable String resource;

    @Parameters(
        index = "1..*",
        paramLabel = "node=NODE",
        description = "The same as `--node`, as in `pcs`.")
    private @Nullable List<String> words;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /**
     * Cleans up the selected resource.
     *
     * @param finder finds the resources if none is selected
     * @return the exit code
     */
    int cleanUp(ResourceFinder finder) throws IOException, InputException {
      Duration timeout = wait.timeout();
      HistorySelection selection = HistorySelection.read(resource, words, node);
      try (ClusterStore store = site.createClient().openStore(false)) {
        selection.checkNode(store.read().toDocument());
        String selected = selection.resource();
        Collection<String> names =
            selected == null ? finder.find(store, selection) : List.of(selected);
        for (String name : names) {
          store.send(new CleanUpResource(name, selection.node()));
        }
        String message =
            names.isEmpty()
                ? "nothing to clean up" + selection.onNode()
                : "cleaned up " + String.join(", ", names) + selection.onNode();
        PrintWriter out = spec.commandLine().getOut();
        if (timeout == null) {
          out.println(message);
          return ExitCode.OK.number();
        }
        ConfigurationText configuration = store.read();
        ClusterDocument document = configuration.toDocument();
        names.forEach(document::addSubject);
        return new ResultPrinter(out, spec.commandLine().getErr(), false, null)
            .waitAndPrint(
                new ClusterWait(store),
                new Result(
                    0,
                    Status.APPLIED,
                    message,
                    "",
                    null,
                    List.of(),
                    document.subjects(),
                    configuration),
                timeout);
      }
    }
  }
}
