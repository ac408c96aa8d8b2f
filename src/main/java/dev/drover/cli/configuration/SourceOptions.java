package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.ConfigurationStore;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.FileStore;
import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.StopOverrides;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.InputException;
import dev.drover.loading.DefaultScheduler;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select a configuration, and the format of the output. */
final class SourceOptions {
  @Mixin private SiteOption site = new SiteOption();

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Use this cluster file or CIB instead of a running cluster.")
  private @Nullable Path file;

  @Mixin private OutputOption output = new OutputOption();

  /** Returns the selected file; null for a running cluster. */
  @Nullable Path file() {
    return file;
  }

  /** Reads the selected configuration. */
  ConfigurationText read() throws IOException, InputException {
    Path selected = file;
    try (ConfigurationStore store =
        selected == null
            ? openCluster(false)
            : new FileStore(selected, DefaultScheduler::create, null)) {
      return store.read();
    }
  }

  /** Reads the selected configuration for a listing, with the stops that commands have made. */
  ClusterDocument readForListing() throws IOException, InputException {
    if (file != null) {
      return read().toDocument();
    }
    try (ClusterStore store = openCluster(false)) {
      ClusterDocument document = store.read().toDocument();
      StopOverrides.showIn(document, store.shown().stops());
      return document;
    }
  }

  /** Returns the name of the node whose site file is selected; null if it is not that of a node. */
  @Nullable String ownNode() throws InputException {
    if (file != null || !Files.exists(site.file())) {
      return null;
    }
    SiteConfiguration own = site.readSite();
    return own.role().isOperator() ? null : own.node();
  }

  boolean isJson() {
    return output.isJson();
  }

  /**
   * Connects to the running cluster.
   *
   * @param acceptsMissingAgents whether to accept resource agents that no node has installed
   */
  ClusterStore openCluster(boolean acceptsMissingAgents) throws IOException, InputException {
    return site.createClient().openStore(acceptsMissingAgents);
  }
}
