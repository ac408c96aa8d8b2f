package dev.drover.cli.configuration;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.format.InputException;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover cluster start}, which starts the daemon of this machine. */
@Command(
    name = "start",
    description =
        "Start Drover on this machine, if systemd manages it there. For other nodes, print the commands that do so: this command does not log in to other machines.",
    footer = {"  drover cluster start", "  drover cluster start --all"})
public final class ClusterStartCommand implements Callable<Integer> {
  private static final List<String> START = List.of("/usr/bin/systemctl", "start", "drover");

  /** Longer than the unit may take to start. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final ProgramRunner programRunner;

  @Mixin private SiteOption site = new SiteOption();

  @Option(names = "--all", description = "Start all nodes.")
  private boolean isAll;

  @Parameters(paramLabel = "NODE", description = "The names of the nodes (default: this machine).")
  private List<String> nodes = List.of();

  @Spec private CommandSpec spec;

  /** Creates a command that runs programs on this machine. */
  public ClusterStartCommand() {
    this(ClusterStartCommand::runLocally);
  }

  ClusterStartCommand(ProgramRunner programRunner) {
    this.programRunner = programRunner;
  }

  private static ProgramRunner.RunningProgram runLocally(
      Program program, Consumer<ProgramResult> whenEnded) {
    try (LocalProgramRunner runner = new LocalProgramRunner(ProcessLimits.defaults(1))) {
      CompletableFuture<ProgramResult> result = new CompletableFuture<>();
      ProgramRunner.RunningProgram running = runner.start(program, result::complete);
      whenEnded.accept(result.join());
      return running;
    }
  }

  @Override
  public Integer call() throws InputException {
    SiteConfiguration own = site.readSite();
    boolean isNode = !own.role().isOperator();
    List<String> known =
        Stream.concat(own.memberNames().stream(), own.workerNodes().stream()).toList();
    List<String> named = nodes.isEmpty() && isNode ? List.of(own.node()) : nodes;
    List<String> selected = isAll ? known : named;
    if (selected.isEmpty() || (isAll && !nodes.isEmpty())) {
      throw new UsageException("expected either the names of nodes or `--all`");
    }
    List<String> others = new ArrayList<>(selected);
    boolean isSelf = isNode && others.remove(own.node());
    if (isSelf && !startHere(own.node())) {
      return ExitCode.EXPECTATION_FAILED.number();
    }
    if (others.isEmpty()) {
      return ExitCode.OK.number();
    }
    Diagnostics.error(
        spec.commandLine().getErr(),
        "cannot start Drover on other machines\nhint: start it there:"
            + others.stream()
                .map(node -> "\n  ssh root@" + host(own, node) + " systemctl start drover")
                .collect(Collectors.joining()));
    return ExitCode.EXPECTATION_FAILED.number();
  }

  private static String host(SiteConfiguration site, String node) {
    return site.member(node)
        .flatMap(member -> member.addresses().stream().findFirst())
        .map(Address::host)
        .orElse(node);
  }

  private boolean startHere(String node) {
    ProgramResult result = programRunner.resultOf(Program.of(START, TIMEOUT)).join();
    if (result.exitCode() == 0) {
      spec.commandLine().getOut().println("started " + node);
      spec.commandLine().getOut().flush();
      return true;
    }
    Diagnostics.error(
        spec.commandLine().getErr(),
        "systemd failed to start `drover.service`: %s%nhint: see `journalctl -u drover` for the reason; without systemd, run `drover daemon`"
            .formatted(result.errorOutput().strip()));
    return false;
  }
}
