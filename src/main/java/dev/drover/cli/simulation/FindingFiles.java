package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.format.InputException;
import dev.drover.format.PrivateFiles;
import dev.drover.format.ShellCommand;
import dev.drover.format.cib.CibWriter;
import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.Fault;
import dev.drover.simulator.exploration.Finding;
import dev.drover.simulator.exploration.ScenarioWriter;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Saves the violations of a search as scenario files, each after it has failed in a replay. */
final class FindingFiles {
  private static final int MAX_NAME_LENGTH = 80;
  private static final int MAX_NUMBER = 1000;

  private final Path folder;
  private final ExploredCluster cluster;
  private final @Nullable Path rulesFolder;
  private final PrintWriter err;

  FindingFiles(Path folder, ExploredCluster cluster, @Nullable Path rulesFolder, PrintWriter err) {
    this.folder = folder;
    this.cluster = cluster;
    this.rulesFolder = rulesFolder;
    this.err = err;
  }

  /** Returns the result with the files. A violation that cannot be saved is still reported. */
  Exploration save(Exploration exploration) {
    if (exploration.findings().isEmpty()) {
      return exploration;
    }
    List<Finding> findings = new ArrayList<>(exploration.findings());
    try {
      Files.createDirectories(folder);
      ScenarioWriter writer = createWriter(exploration.name());
      Path rules = rulesFolder == null ? saveRules(exploration.name()) : rulesFolder;
      for (int i = 0; i < findings.size(); i++) {
        findings.set(i, save(findings.get(i), exploration.name(), writer, rules));
      }
    } catch (IOException failed) {
      Diagnostics.warning(
          err,
          "cannot write scenarios to `%s`: %s%nhint: choose another directory with `--output-dir`"
              .formatted(folder, String.join("; ", Diagnostics.messages(failed))));
    }
    return exploration.withFindings(List.copyOf(findings));
  }

  private ScenarioWriter createWriter(String name) throws IOException {
    if (cluster.origin() instanceof ExploredCluster.InFile origin) {
      Path absolute = origin.file().toAbsolutePath();
      // The name is kept, because it may be a link to the current version of the file.
      Path file = absolute.resolveSibling("").toRealPath().resolve(absolute.getFileName());
      return cluster.writer().withClusterFile(folder.toRealPath().relativize(file).toString());
    }
    if (cluster.origin() instanceof ExploredCluster.Unsaved origin) {
      StringWriter cib = new StringWriter();
      CibWriter.write(origin.state(), cib);
      return cluster
          .writer()
          .withClusterFile(
              write(name + "-state", ".xml", unused -> cib.toString()).getFileName().toString());
    }
    return cluster.writer();
  }

  /** Saves the running cluster's own rules; returns null if it has none. */
  private @Nullable Path saveRules(String name) throws IOException {
    if (!(cluster.origin() instanceof ExploredCluster.Unsaved origin) || origin.rules().isEmpty()) {
      return null;
    }
    Path rules = Files.createTempDirectory(folder, fileName(name) + "-rules-");
    for (Map.Entry<String, String> file : origin.rules().entrySet()) {
      // Loading the rules has rejected paths that leave the directory.
      Path path = rules.resolve(file.getKey());
      Files.createDirectories(path.resolveSibling(""));
      Files.writeString(path, file.getValue(), StandardOpenOption.CREATE_NEW);
    }
    return rules;
  }

  private Finding save(
      Finding finding, String clusterName, ScenarioWriter writer, @Nullable Path rules)
      throws IOException {
    Optional<String> problem = replay(finding, writer.write("replay", finding));
    if (problem.isPresent()) {
      Diagnostics.warning(
          err, "no scenario was written for `%s`: %s".formatted(finding.title(), problem.get()));
      return finding;
    }
    String cause =
        finding.faults().faults().stream().map(Fault::name).collect(Collectors.joining(" "));
    Path file =
        write(
            clusterName + " " + (cause.isEmpty() ? "without faults" : cause),
            ".yaml",
            name -> writer.write(name, finding));
    String options = rules == null ? "" : "--rules " + ShellCommand.quote(rules.toString()) + " ";
    return finding.savedAs(
        file.toString(), "drover test " + options + ShellCommand.quote(file.toString()));
  }

  /** Returns why a scenario does not show the violation; empty if it does. */
  private Optional<String> replay(Finding finding, String text) {
    try {
      return finding.isReproducedBy(
              ScenarioReader.read(text, "the scenario", folder), cluster.planner())
          ? Optional.empty()
          : Optional.of("it depends on a part of the cluster's state that a file cannot hold");
    } catch (InputException invalid) {
      return Optional.of(invalid.problems().get(0).toString());
    }
  }

  /** Writes a file under the first name that is free, unless an earlier one has the same text. */
  private Path write(String words, String extension, UnaryOperator<String> textByName)
      throws IOException {
    for (int number = 1; number <= MAX_NUMBER; number++) {
      String name = fileName(words) + (number == 1 ? "" : "-" + number);
      Path file = folder.resolve(name + extension);
      String text = textByName.apply(name);
      byte[] content = text.getBytes(StandardCharsets.UTF_8);
      if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        // A scenario can contain the whole configuration.
        PrivateFiles.write(file, text);
        return file;
      }
      if (Files.isRegularFile(file)
          && Files.size(file) == content.length
          && Arrays.equals(Files.readAllBytes(file), content)) {
        return file;
      }
    }
    throw new IOException(
        "%d files are named like `%s` already".formatted(MAX_NUMBER, fileName(words)));
  }

  private static String fileName(String words) {
    String name =
        words
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replace("-the-", "-")
            .replaceFirst("^[^a-z]+", "");
    return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)).replaceFirst("-$", "");
  }
}
