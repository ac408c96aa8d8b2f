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
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Prints parts of the selected configuration. */
final class ConfigurationPrinter {
  /** The version of the JSON output. */
  private static final int FORMAT = 1;

  /** Writes a part of a configuration as text. */
  @FunctionalInterface
  interface Listing {
    String write(ClusterDocument document) throws InputException;
  }

  private final SourceOptions source;
  private final CommandLine command;

  ConfigurationPrinter(SourceOptions source, CommandLine command) {
    this.source = source;
    this.command = command;
  }

  /**
   * Prints a part of the selected configuration.
   *
   * @param sections the keys of the cluster file that JSON output contains
   * @return the exit code
   */
  int print(List<String> sections, Listing listing) throws IOException, InputException {
    PrintWriter out = command.getOut();
    try {
      ClusterDocument document = source.read().toDocument();
      out.print(source.isJson() ? json(document, sections) : listing.write(document));
      out.flush();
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
      PrintWriter out = command.getOut();
      store.send(new ShowStatus(false, false, false, Part.RESOURCES)).lines().forEach(out::println);
      out.flush();
      return ExitCode.OK.number();
    }
  }

  /** Prints how often resources have failed. A CIB contains that, too. */
  int printFailCounts(HistorySelection selection) throws IOException, InputException {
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
    PrintWriter out = command.getOut();
    out.print(source.isJson() ? listing.json() : listing.text());
    out.flush();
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
}
