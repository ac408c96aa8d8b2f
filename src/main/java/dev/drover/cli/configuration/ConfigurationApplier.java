package dev.drover.cli.configuration;

import dev.drover.change.ConfigurationChange;
import dev.drover.change.ConfigurationCheckpoints;
import dev.drover.change.ConfigurationCheckpoints.Checkpoint;
import dev.drover.change.ConfigurationClient;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.ShownConfiguration;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.ExitCode;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.daemon.command.client.CommandClient.CommandSession;
import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.yaml.ClusterFileMerger;
import dev.drover.format.yaml.ClusterFileMerger.MergeResult;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlTreeReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies a configuration file to a running cluster. Prints the differences and their effect first,
 * and does not overwrite what others have changed since the file was read.
 */
final class ConfigurationApplier {
  /**
   * How to apply a file.
   *
   * @param isDryRun whether to change nothing
   * @param isForced whether to accept unknown agents and parameters, and an outdated file
   * @param isMerged whether to apply only the changes since the file was read
   * @param expectedIndex the index that the configuration must have; null for its current one
   */
  record Mode(boolean isDryRun, boolean isForced, boolean isMerged, @Nullable Long expectedIndex) {}

  private final ConfigurationClient client;
  private final CommandSender sender;

  private final Mode mode;

  /** Null until the cluster has accepted the configuration. */
  private @Nullable ShownConfiguration appliedConfiguration;

  private List<String> differences = List.of();
  private boolean isFirstConfiguration;

  ConfigurationApplier(
      CommandSession session,
      CommandSender sender,
      ConfigurationCheckpoints checkpoints,
      Mode mode) {
    this.client =
        new ConfigurationClient(session, checkpoints, mode.isForced(), false, sender::warn);
    this.sender = sender;

    this.mode = mode;
  }

  /**
   * Applies a file, which may have a mark from {@code config show --mark}. Afterwards the mark
   * names the new state, so that the file can be changed and applied again.
   *
   * @return the exit code
   */
  int apply(Path path) throws IOException, InputException {
    String markedText = YamlTreeReader.load(path, new ProblemCollector(path.toString()));
    String name = ShownConfiguration.withExtension(path.getFileName().toString(), markedText);
    String mark = ShownConfiguration.markIn(markedText).orElse(null);
    int exitCode = apply(name, markedText);
    ShownConfiguration applied = appliedConfiguration;
    if (applied == null || mark == null) {
      return exitCode;
    }
    if (!applied.text().equals(ShownConfiguration.withoutMark(markedText))) {
      sender.warn(
          name
              + " does not contain the merged changes of others\nhint: run `drover config show --mark` again before you edit it");
    } else if (YamlTreeReader.load(path, new ProblemCollector(name)).equals(markedText)) {
      String text = markedText.replace(" state " + mark, " state " + applied.mark());
      DurableFiles.replaceContent(path, text.getBytes(StandardCharsets.UTF_8));
    }
    return exitCode;
  }

  /**
   * Applies a text, which may have a mark.
   *
   * @param name the name of the file; its extension determines the format
   * @return the exit code
   */
  int apply(String name, String markedText) throws IOException, InputException {
    ShownConfiguration present = ShownConfiguration.read(client.session());
    ConfigurationText file =
        new ConfigurationText(name, ShownConfiguration.withoutMark(markedText));
    String mark = ShownConfiguration.markIn(markedText).orElse(null);
    if (mode.isMerged() && mark == null) {
      return reject(
          name
              + " has no mark, so it cannot be merged\nhint: start from the output of `drover config show --mark`");
    }
    if (mark != null && !present.hasSameText(mark) && (mode.isMerged() || !mode.isForced())) {
      Optional<Checkpoint> base = client.checkpoints().find(mark);
      if (!mode.isMerged()) {
        return reject(describeOutdated(name, mark, base, present));
      }
      if (base.isEmpty()) {
        return reject(
            "the state %s is not among the checkpoints on this machine, so %s cannot be merged"
                .formatted(mark, name));
      }
      MergeResult merged =
          ClusterFileMerger.merge(
              base.get().read().clusterFile(),
              new ShownConfiguration(0, file.text()).clusterFile(),
              present.clusterFile());
      if (!merged.conflicts().isEmpty()) {
        return reject(
            "both %s and others have changed:\n  %s\nNothing was applied"
                .formatted(name, String.join("\n  ", merged.conflicts())));
      }
      file = new ConfigurationText("cluster.yaml", merged.text());
    }
    return apply(file, present);
  }

  private int apply(ConfigurationText file, ShownConfiguration present)
      throws IOException, InputException {
    isFirstConfiguration = present.text().isBlank();
    if (!isFirstConfiguration) {
      sender.print(describeDifference(present, file));
    }
    int planExitCode =
        sender.print(client.previewWithOwnChecks(file.name(), file.text(), !mode.isDryRun()));
    if (planExitCode != ExitCode.OK.number() || mode.isDryRun()) {
      return planExitCode;
    }
    if (mode.expectedIndex() == null && file.text().equals(present.text())) {
      client.requireCurrent(present);
      return sender.print(ConfigurationChange.UNCHANGED);
    }
    long expected = mode.expectedIndex() == null ? present.index() : mode.expectedIndex();
    CommandResponse response = client.apply(present, file.name(), file.text(), expected);
    if (response.succeeded()) {
      appliedConfiguration =
          new ShownConfiguration(
              ConfigurationClient.requireCommitted(response).index(), file.text());
      client.keep(appliedConfiguration);
    }
    return sender.print(response);
  }

  /** Returns the result of a successful call for programs. */
  String toJson() {
    return JsonObjectWriter.toJsonWithInlineLists(
        json -> {
          json.writeNumber("format", ResultPrinter.FORMAT);
          json.writeBoolean("applied", appliedConfiguration != null);
          json.writeBoolean("changed", isFirstConfiguration || !differences.isEmpty());
          json.writeTextList("differences", differences);
        });
  }

  private String describeDifference(ShownConfiguration present, ConfigurationText file)
      throws IOException, InputException {
    differences =
        present.differences(new ShownConfiguration(0, file.text()), client.session()::send);
    return differences.isEmpty()
        ? "The configuration does not change."
        : "Configuration:\n  " + String.join("\n  ", differences) + "\n";
  }

  private String describeOutdated(
      String name, String mark, Optional<Checkpoint> base, ShownConfiguration present)
      throws IOException, InputException {
    StringBuilder text =
        new StringBuilder(
            "%s was read at the state %s, but the configuration has changed since"
                .formatted(name, mark));
    if (base.isPresent()) {
      text.append(":\n  ")
          .append(
              String.join("\n  ", base.get().read().differences(present, client.session()::send)));
    }
    return text.append(
            "\nhint: use `--merge` to keep these changes and add yours, or `--force` to overwrite them")
        .toString();
  }

  private int reject(String reason) {
    return sender.print(CommandResponse.rejected(reason));
  }
}
