package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.FileApplication;
import dev.drover.change.FileApplication.Outcome;
import dev.drover.change.ShownConfiguration;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.ProgressOption;
import dev.drover.cli.common.SiteOption;
import dev.drover.client.CommandClient;
import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlTreeReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of the commands that apply a whole file to a running cluster. */
public final class ApplyOptions {
  @Option(
      names = {"--dry-run", "--simulate"},
      description = "Only print what would change.")
  private boolean isDryRun;

  @Option(
      names = "--safe",
      description =
          "Reject the file if any resource would stop or move, or a new or changed health check cannot be tried.")
  private boolean isSafe;

  @Mixin private OutageOptions outages = new OutageOptions();

  @Option(
      names = "--force",
      description =
          "Accept new dangers, failing or late checks, omitted services, agents that are not installed, unknown parameters, an outdated file, and that of another cluster.")
  private boolean isForced;

  @Mixin private WaitOption wait = new WaitOption();
  @Mixin private OutputOption output = new OutputOption();
  @Mixin private ProgressOption progress = new ProgressOption();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /**
   * Applies a file, prints the result, and returns the exit code.
   *
   * @param path where the file was read; null for a checkpoint
   */
  int apply(SiteOption site, FileApplication application, @Nullable Path path)
      throws IOException, InputException {
    return apply(
        site,
        (store, mode) -> {
          Outcome outcome = application.send(store, mode);
          if (outcome.result().isApplied() && path != null && Files.isRegularFile(path)) {
            renewMark(path, application.file(), store.shown());
          }
          return outcome;
        });
  }

  /** Applies a file or a backup. */
  public interface Application {
    Outcome send(ClusterStore store, Mode mode) throws IOException, InputException;
  }

  /** Prints the result of an application, and returns the exit code. */
  public int apply(SiteOption site, Application application) throws IOException, InputException {
    Duration timeout = wait.timeout();
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    CommandClient client = site.createClient();
    try (ClusterStore store =
        new ClusterStore(client.site(), progress.follow(client.open(), err), isForced)) {
      Outcome outcome =
          application.send(store, new Mode(isDryRun, isSafe, true, outages.limitForFile()));
      PrintWriter text = output.isJson() ? err : out;
      if (!outcome.isChanged()) {
        text.println("The configuration does not change.");
      } else if (!outcome.differences().isEmpty()) {
        text.println("Configuration:");
        outcome.differences().forEach(difference -> text.println("  " + difference));
      }
      if (output.isJson()) {
        outcome.result().effect().lines().forEach(err::println);
      }
      text.flush();
      if (timeout != null && !isDryRun && outcome.result().exitCode() == ExitCode.OK.number()) {
        progress.begin("Waiting for the cluster to complete the change", err);
      }
      return new ResultPrinter(out, err, output.isJson(), outcome)
          .report(store, outcome.result(), isDryRun ? null : timeout);
    }
  }

  /** Lets the mark in a file name the new state, so that it can be changed and applied again. */
  private void renewMark(Path path, ConfigurationText file, ShownConfiguration applied)
      throws IOException, InputException {
    String mark = ShownConfiguration.markIn(file.text()).orElse(null);
    if (!applied.text().equals(ShownConfiguration.withoutMark(file.text()))) {
      Diagnostics.warning(
          spec.commandLine().getErr(),
          file.name()
              + " does not contain the merged changes of others\nhint: run `drover config show --mark` again before you edit it");
    } else if (mark != null
        && YamlTreeReader.load(path, new ProblemCollector(file.name())).equals(file.text())) {
      String text = file.text().replace(" state " + mark, " state " + applied.mark());
      DurableFiles.replaceContent(path, text.getBytes(StandardCharsets.UTF_8));
    }
  }
}
