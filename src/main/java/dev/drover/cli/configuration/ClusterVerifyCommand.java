package dev.drover.cli.configuration;

import dev.drover.change.ClusterBackup;
import dev.drover.change.ClusterLimits;
import dev.drover.change.ClusterStore;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.ConfigurationTextReader;
import dev.drover.change.FailedCommandException;
import dev.drover.change.FileStore;
import dev.drover.change.ObservationCollector;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.Highlighter;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.client.CommandClient;
import dev.drover.daemon.rules.DecisionTimeLimit;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.loading.LocalAgents;
import dev.drover.loading.LocalObservations;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ExportState;
import dev.drover.protocol.OperatorRequest.ShowAgentMetadata;
import dev.drover.protocol.OperatorRequest.VerifyConfiguration;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.scenario.InitialStatus;
import dev.drover.state.ClusterStateMachine;
import dev.drover.verification.Observations;
import dev.drover.verification.Suppression;
import dev.drover.verification.Verification;
import dev.drover.verification.VerificationReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code drover cluster verify}, which finds mistakes and dangers in a configuration.
 */
@Command(
    name = "verify",
    description = {
      "Check the configuration of a running cluster, or a file, for errors and dangers.",
      "The exit code is 65 if there is an error, and 0 if there are only warnings."
    },
    footer = {
      "  drover cluster verify cluster.yaml",
      "  drover cluster verify --suppress maintenance-on:node2=upgrade"
    })
public final class ClusterVerifyCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "A cluster file or a CIB (default: the running cluster).")
  private @Nullable Path file;

  @Option(
      names = "--rules",
      paramLabel = "DIR",
      description =
          "A policy or another directory of rules (default: the built-in rules for a file, otherwise those of the cluster).")
  private @Nullable Path rulesFolder;

  @Option(names = "--strict", description = "Exit with 1 if there is a warning.")
  private boolean isStrict;

  @Option(
      names = "--suppress",
      paramLabel = "CHECK[:SUBJECT]=REASON",
      description =
          "Accept the findings of a check, for all or for one resource or node. May be repeated.")
  private List<String> suppressionTexts = new ArrayList<>();

  @Mixin private OutputOption output = new OutputOption();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    List<Suppression> suppressions;
    try {
      suppressions = suppressionTexts.stream().map(Suppression::parse).toList();
    } catch (IllegalArgumentException invalid) {
      throw new UsageException("`--suppress`: " + invalid.getMessage());
    }
    Path selected = file;
    return selected == null ? verifyCluster(suppressions) : verifyFile(selected, suppressions);
  }

  private int verifyFile(Path path, List<Suppression> suppressions)
      throws IOException, InputException {
    ConfigurationText text = FileStore.read(path);
    List<String> mistakes = new ArrayList<>();
    ClusterState state =
        text.isCib()
            ? text.readState(mistake -> mistakes.add(mistake.toString()))
            : ClusterFileReader.readNew(
                text.text(), text.name(), mistake -> mistakes.add(mistake.toString()));
    ClusterLimits.findExcesses(state.configuration())
        .forEach(excess -> mistakes.add(text.name() + ": " + excess));
    Supplier<Scheduler> scheduler = loadRules();
    Observations observations =
        LocalObservations.collect(state.configuration(), LocalAgents.inUsualFolders());
    return print(verify(scheduler.get(), state, observations, suppressions), mistakes, text);
  }

  private int verifyCluster(List<Suppression> suppressions) throws IOException, InputException {
    CommandClient client = site.createClient();
    try (ClusterStore store = client.openStore(false)) {
      if (rulesFolder == null) {
        CommandResponse response =
            store.request(new VerifyConfiguration(output.isJson(), suppressionTexts));
        ChangePreview found = FailedCommandException.requireSuccess(response).result().preview();
        return print(response.text(), found != null && !found.warnings().isEmpty());
      }
      return verifyClusterHere(store, client, suppressions);
    }
  }

  /** Runs the checks on this machine, for other rules than the cluster's. */
  private int verifyClusterHere(
      ClusterStore store, CommandClient client, List<Suppression> suppressions)
      throws IOException, InputException {
    Supplier<Scheduler> scheduler = loadRules();
    ConfigurationText text = store.read();
    List<String> mistakes = new ArrayList<>();
    ClusterState state = text.readState(mistake -> mistakes.add(mistake.toString()));
    CommandResponse export = store.request(new ExportState());
    if (export.succeeded()) {
      ClusterStateMachine withOverrides = new ClusterStateMachine(ConfigurationTextReader::read);
      withOverrides.restore(ClusterBackup.snapshotIn(export));
      state = InitialStatus.allOnline(withOverrides.state());
    }
    ObservationCollector collector = new ObservationCollector(state.configuration());
    collector.addSite(client.site());
    for (String agent : collector.agentsWithMetadata()) {
      CommandResponse metadata = store.request(new ShowAgentMetadata(agent));
      if (metadata.succeeded()) {
        collector.addMetadata(agent, metadata.text());
      }
    }
    collector.addUnchecked(
        "the nodes' agents and units: only the cluster's own rules can check them");
    if (!export.succeeded()) {
      collector.addUnchecked(
          "moves, bans and other overrides: reading them needs the role `administer`");
    }
    Verification verification =
        verify(
            scheduler.get(),
            state,
            collector.collect("no node has reported metadata"),
            suppressions);
    return print(verification, mistakes, new ConfigurationText("config show", text.text()));
  }

  private Supplier<Scheduler> loadRules() {
    return SchedulerLoader.loadInBackground(rulesFolder, spec.commandLine().getErr());
  }

  /** Runs the checks on this machine. */
  public static Verification verify(
      Scheduler scheduler,
      ClusterState state,
      Observations observations,
      List<Suppression> suppressions) {
    Instant now = FileStore.timeOf(state);
    if (!scheduler.hasOwnRules()) {
      return Verification.of(
          scheduler.checksOf(state, now), state, now, observations, suppressions);
    }
    // Rules without any check must show their failures too.
    return DecisionTimeLimit.decideOffline(() ->
        Verification.of(scheduler.decide(state, now), state, now, observations, suppressions));
  }

  private int print(Verification verification, List<String> mistakes, ConfigurationText text) {
    VerificationReport report =
        new VerificationReport(
            verification,
            mistakes,
            ConfigurationTextReader.positions(text.name(), text.text(), text.isCib()));
    return print(output.isJson() ? report.toJson() : report.toText(), !report.warnings().isEmpty());
  }

  private int print(String report, boolean hasWarnings) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        output.isJson() ? report.stripTrailing() : Highlighter.DIAGNOSTICS.apply(report, out));
    out.flush();
    return (isStrict && hasWarnings ? ExitCode.EXPECTATION_FAILED : ExitCode.OK).number();
  }
}
