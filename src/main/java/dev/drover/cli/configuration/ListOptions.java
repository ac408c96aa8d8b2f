package dev.drover.cli.configuration;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.configuration.ConfigurationStore.ConfigurationText;
import dev.drover.cli.configuration.edit.ClusterDocument;
import dev.drover.cli.configuration.edit.InvalidWordsException;
import dev.drover.controller.protocol.OperatorRequest.ShowStatus;
import dev.drover.format.InputException;
import dev.drover.format.report.ClusterStatusData.FailCountEntry;
import dev.drover.format.report.ClusterStatusReport.Part;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.yaml.YamlNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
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
    try {
      ClusterDocument document = source.read().toDocument();
      out.print(source.isJson() ? json(document, sections) : listing.write(document));
      return ExitCode.OK.number();
    } catch (InvalidWordsException invalid) {
      throw new ParameterException(command, String.valueOf(invalid.getMessage()));
    }
  }

  /** Prints the resources: of a running cluster with their state, otherwise as configured. */
  int printResources(Listing listing) throws IOException, InputException {
    if (source.file() != null || source.isJson()) {
      return print(List.of("resources"), listing);
    }
    try (ClusterStore store = source.openCluster(false)) {
      PrintWriter out = spec.commandLine().getOut();
      store.send(new ShowStatus(false, false, false, Part.RESOURCES)).lines().forEach(out::println);
      return ExitCode.OK.number();
    }
  }

  /** Prints how often resources have failed. A CIB contains that, too. */
  int printFailCounts(@Nullable String resource, @Nullable List<String> words)
      throws IOException, InputException {
    HistorySelection selection = HistorySelection.read(spec.commandLine(), resource, words, null);
    FailCountListing listing;
    Path file = source.file();
    if (file == null) {
      try (ClusterStore store = source.openCluster(false)) {
        listing =
            new FailCountListing(
                selection, store.read().toDocument(), FailCountListing.read(store.readStatus()));
      }
    } else {
      ConfigurationText configuration = new FileStore(file).read();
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
    return JsonObjectWriter.toJsonWithInlineLists(
        json -> {
          json.writeNumber("format", FORMAT);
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
