package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.ClusterWait;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.FileStore;
import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.ResourceTree;
import dev.drover.cli.common.ExitCode;
import dev.drover.format.InputException;
import dev.drover.format.report.ClusterStatusData.FailCountEntry;
import dev.drover.format.report.ClusterStatusReport.Part;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The options of every command that only shows a part of a configuration. */
public final class ListOptions {
  /** The version of the JSON output. */
  private static final int FORMAT = 1;

  /** Writes a part of a configuration as text. */
  @FunctionalInterface
  interface Listing {
    String write(ClusterDocument document) throws InputException;
  }

  @Mixin private SourceOptions source = new SourceOptions();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /**
   * Prints a part of the selected configuration.
   *
   * @param sections the keys of the cluster file that JSON output contains
   * @return the exit code
   */
  int print(List<String> sections, Listing listing) throws IOException, InputException {
    return print(source, spec.commandLine(), sections, listing);
  }

  static int print(
      SourceOptions source, CommandLine command, List<String> sections, Listing listing)
      throws IOException, InputException {
    PrintWriter out = command.getOut();
    ClusterDocument document = source.readForListing();
    out.print(source.isJson() ? json(document, sections) : listing.write(document));
    return ExitCode.OK.number();
  }

  /**
   * Prints resources: of a running cluster with their state, otherwise as configured.
   *
   * @param names resources or tags; empty for all resources
   */
  int printResources(List<String> names) throws IOException, InputException {
    if (source.file() != null || source.isJson()) {
      return printSelected(
          document -> select(document, names),
          resources -> ConfigurationListing.resources("Resources", YamlNodes.list(resources)));
    }
    try (ClusterStore store = source.openCluster(false)) {
      PrintWriter out = spec.commandLine().getOut();
      if (names.isEmpty()) {
        store
            .send(new ShowStatus(false, false, false, Part.RESOURCES))
            .lines()
            .forEach(out::println);
      } else {
        List<YamlNode> resources = select(store.read().toDocument(), names);
        new ClusterWait(store)
            .outcome(Set.copyOf(ResourceTree.names(resources)))
            .lines()
            .forEach(out::println);
      }
      return ExitCode.OK.number();
    }
  }

  /** Selects resources of a configuration. */
  @FunctionalInterface
  interface Selection {
    List<YamlNode> find(ClusterDocument document) throws InputException;
  }

  /** Prints some resources as they are configured. */
  int printSelected(Selection selection, Function<List<YamlNode>, String> listing)
      throws IOException, InputException {
    ClusterDocument document = source.readForListing();
    List<YamlNode> resources = selection.find(document);
    document.setSection("resources", YamlNodes.list(resources));
    spec.commandLine()
        .getOut()
        .print(source.isJson() ? json(document, List.of("resources")) : listing.apply(resources));
    return ExitCode.OK.number();
  }

  /** Returns the resources with some names or tags; all if there is no name. */
  static List<YamlNode> select(ClusterDocument document, List<String> names) throws InputException {
    for (String name : names) {
      if (name.contains("=") || name.contains(":")) {
        throw document.problem(
            name,
            "the name of a resource",
            name.contains("=")
                ? "use `drover status` to see what runs on a node"
                : "use `drover resource agents` to list agents");
      }
    }
    List<YamlNode> resources = new ArrayList<>();
    for (String name : document.expandTags(names)) {
      resources.add(document.resource(name));
    }
    return names.isEmpty() ? YamlNodes.items(document.section("resources")) : resources;
  }

  /** Prints how often resources have failed. A CIB contains that, too. */
  int printFailCounts(@Nullable String resource, @Nullable List<String> words)
      throws IOException, InputException {
    HistorySelection selection = HistorySelection.read(resource, words, null);
    FailCountListing listing;
    Path file = source.file();
    if (file == null) {
      try (ClusterStore store = source.openCluster(false)) {
        listing =
            new FailCountListing(
                selection, store.read().toDocument(), FailCountListing.read(store.readStatus()));
      }
    } else {
      ConfigurationText configuration = FileStore.read(file);
      listing =
          new FailCountListing(
              selection,
              configuration.toDocument(),
              FailCountEntry.of(configuration.readState().status()));
    }
    PrintWriter out = spec.commandLine().getOut();
    out.print(source.isJson() ? listing.json() : listing.text());
    return ExitCode.OK.number();
  }

  private static String json(ClusterDocument document, List<String> sections) {
    return JsonObjectWriter.toDocument(
        FORMAT,
        json -> {
          for (String section : sections) {
            YamlNode content = document.section(section);
            if (content != null) {
              json.writeTree(section, content);
            }
          }
        });
  }

  /** Reads the selected configuration. */
  ConfigurationText read() throws IOException, InputException {
    return source.read();
  }
}
