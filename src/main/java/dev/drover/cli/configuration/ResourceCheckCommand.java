package dev.drover.cli.configuration;

import dev.drover.change.CheckSelection;
import dev.drover.change.ClusterStore;
import dev.drover.change.FailedCommandException;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.ResourceName;
import dev.drover.cli.common.UsageException;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.check.CheckTrial;
import dev.drover.format.InputException;
import dev.drover.format.configuration.CheckMistake;
import dev.drover.loading.LocalAgents;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceCheck;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.OperatorRequest.RunChecks;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover resource check}, which runs health checks once. */
@Command(
    name = "check",
    description = {
      "Run the health checks of a resource once, and print their results with the responses.",
      "They run on each node of the resource, or with `--file` on this machine. A failure has no effect on the cluster. The exit code is 1 if a check fails, or none can run, and 75 if one is cut short after 30 s."
    },
    footer = "  drover resource check web")
final class ResourceCheckCommand implements Callable<Integer> {
  @Mixin private ResourceName resource = new ResourceName();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "CHECK",
      description = "The name of one check (default: all).")
  private @Nullable String check;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Run the checks on this node, whether or not the resource runs there.")
  private @Nullable String node;

  @Mixin private SourceOptions source = new SourceOptions();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    List<CheckTrial> trials = source.file() == null ? runInCluster() : runHere();
    PrintWriter out = spec.commandLine().getOut();
    out.print(
        source.isJson()
            ? CheckTrialReport.toJson(trials)
            : CheckTrialReport.toText(resource.get(), trials));
    out.flush();
    Set<CheckTrial.Result> results =
        trials.stream().map(CheckTrial::result).collect(Collectors.toSet());
    if (!results.contains(CheckTrial.Result.FAILED)
        && trials.stream().anyMatch(CheckTrial::wasCutShort)) {
      return ExitCode.TIMED_OUT.number();
    }
    return ExitCode.ofCheck(
        !results.contains(CheckTrial.Result.FAILED)
            && !results.equals(Set.of(CheckTrial.Result.SKIPPED)));
  }

  private List<CheckTrial> runInCluster() throws IOException, InputException {
    try (ClusterStore store = source.openCluster(false)) {
      CommandResponse response =
          FailedCommandException.requireSuccess(
              store.request(new RunChecks(resource.get(), check, node)));
      return JsonResponse.read(response, CheckTrial.Batch.class)
          .orElseThrow(() -> new IOException("the leader's response contains no results"))
          .trials();
    }
  }

  private List<CheckTrial> runHere() throws IOException, InputException {
    if (node != null) {
      throw new UsageException(
          "`--node` needs a running cluster, and cannot be used with `--file`");
    }
    List<CheckTrial> trials = new ArrayList<>();
    for (ResourceCheck each : select(source.read().readState().configuration())) {
      trials.add(runHere(each));
    }
    return trials;
  }

  private List<ResourceCheck> select(Configuration configuration) {
    try {
      return CheckSelection.select(configuration, resource.get(), check);
    } catch (IllegalArgumentException unknown) {
      throw new UsageException(String.valueOf(unknown.getMessage()));
    }
  }

  private static CheckTrial runHere(ResourceCheck subject) {
    // No reader validates the checks of a CIB.
    List<CheckMistake> mistakes = CheckMistake.findAll(subject.check());
    if (!mistakes.isEmpty()) {
      CheckMistake mistake = mistakes.get(0);
      throw new UsageException(
          "found `%s`, expected %s".formatted(mistake.found(), mistake.expected()));
    }
    ResourceAgent agents =
        (call, whenEnded) ->
            ResourceAgent.completeWithoutRunning(LocalAgents.inUsualFolders().run(call), whenEnded);
    CompletableFuture<CheckTrial> trial = new CompletableFuture<>();
    CheckTrial.run(
        agents, InstantSource.system(), subject.resource(), subject.check(), null, trial::complete);
    return trial.join();
  }
}
