package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.FailedCommandException;
import dev.drover.change.Polling;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OutageGuard;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.client.CommandClient;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.protocol.OperatorRequest.StopNodes;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteConfiguration.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover cluster stop}, which lets nodes leave the cluster in order. */
@Command(
    name = "stop",
    description =
        "Stop Drover on this machine, on the named nodes, or on all nodes. Their resources move to other nodes first, if there are any. This is rejected if the others would lose their quorum.",
    footer = {"  drover cluster stop node2 --wait", "  drover cluster stop --all"})
public final class ClusterStopCommand implements Callable<Integer> {
  private static final String UNREACHED = "not reached";

  @Mixin private SiteOption site = new SiteOption();

  @Mixin private WaitOption wait = new WaitOption();

  @Option(
      names = "--all",
      description =
          "Stop all members and worker nodes, and so all resources. A witness keeps running.")
  private boolean isAll;

  @Option(names = "--force", description = "Stop the nodes even if the others lose their quorum.")
  private boolean isForced;

  @Option(
      names = "--safe",
      description = "Reject the command if a running service would be down afterwards.")
  private boolean isSafe;

  @Parameters(paramLabel = "NODE", description = "The names of the nodes (default: this machine).")
  private List<String> nodes = List.of();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    if (isAll && !nodes.isEmpty()) {
      throw new UsageException("`--all` cannot be used with node names");
    }
    Duration timeout = wait.timeout();
    SiteConfiguration operatorSite = site.readOperatorSite();
    Set<String> stopping = new HashSet<>(isAll || !nodes.isEmpty() ? nodes : List.of(ownNode()));
    if (isAll) {
      operatorSite.members().stream()
          .filter(member -> !member.isWitness())
          .map(Member::name)
          .forEach(stopping::add);
      stopping.addAll(operatorSite.workerNodes());
    }
    CommandSender sender = site.createSender();
    StopNodes command = new StopNodes(List.copyOf(stopping), isAll, isForced);
    int exitCode =
        sender.print(
            new OutageGuard(sender.err(), isSafe)
                .send(command, sender::send, site.access().timer()));
    if (exitCode != ExitCode.OK.number()) {
      return exitCode;
    }
    if (timeout != null) {
      return awaitEnd(stopping, operatorSite, timeout);
    }
    spec.commandLine()
        .getOut()
        .println("%s will stop as soon as no resource runs there".formatted(describe(stopping)));
    return ExitCode.OK.number();
  }

  private static String describe(Set<String> names) {
    return String.join(", ", names.stream().sorted().toList());
  }

  private String ownNode() throws InputException {
    SiteConfiguration own = site.readSite();
    if (own.role().isOperator()) {
      throw new UsageException(
          "expected the names of nodes, or `--all`: %s does not belong to a node"
              .formatted(site.file()));
    }
    return own.node();
  }

  private int awaitEnd(Set<String> stopping, SiteConfiguration operatorSite, Duration timeout)
      throws IOException, InputException {
    boolean stopsAllMembers =
        operatorSite.members().stream()
            .allMatch(member -> member.isWitness() || stopping.contains(member.name()));
    if (!Polling.await(
        site.access().timer(),
        timeout,
        () -> haveStopped(stopping, operatorSite, stopsAllMembers))) {
      Diagnostics.error(
          spec.commandLine().getErr(),
          "timed out waiting for %s to stop%nhint: see `drover status` for the reason"
              .formatted(describe(stopping)));
      return ExitCode.TIMED_OUT.number();
    }
    spec.commandLine()
        .getOut()
        .println(describe(stopping) + (stopping.size() == 1 ? " has stopped" : " have stopped"));
    return ExitCode.OK.number();
  }

  /** Returns whether the others reach none of the nodes any more, or nobody answers. */
  private boolean haveStopped(
      Set<String> stopping, SiteConfiguration operatorSite, boolean stopsAllMembers)
      throws InputException {
    try (ClusterStore store = new CommandClient(site.access(), operatorSite).openStore(false)) {
      for (YamlNode.Mapping daemon :
          YamlNodes.mapItems(YamlNodes.get(store.readStatus(), "daemons"))) {
        if (stopping.contains(YamlNodes.getText(daemon, "node"))
            && !UNREACHED.equals(YamlNodes.getText(daemon, "state"))) {
          return false;
        }
      }
      return true;
    } catch (FailedCommandException memberAnswers) {
      return false;
    } catch (IOException nobodyAnswers) {
      return stopsAllMembers;
    }
  }
}
