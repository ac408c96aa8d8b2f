package dev.drover.setup;

import dev.drover.change.InterruptionNotice;
import dev.drover.change.Polling;
import dev.drover.client.CommandClient;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.executor.process.TimeLimitedProgram.Result;
import dev.drover.format.ShellCommand;
import dev.drover.protocol.OperatorRequest.ShowConfigurationIndex;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Copies the directories of new nodes to their machines, and starts Drover there. Other machines
 * than this one are reached by SSH.
 */
public final class NodeInstaller {
  /** The directory of the site file on every node. */
  public static final String INSTALLATION_FOLDER = "/etc/drover";

  private final List<NewClusterNodes.NewNode> nodes;
  private final Predicate<String> isThisMachine;
  private final ProgramRunner programRunner;

  NodeInstaller(
      List<NewClusterNodes.NewNode> nodes,
      Predicate<String> isThisMachine,
      ProgramRunner programRunner) {
    this.nodes = nodes;
    this.isThisMachine = isThisMachine;
    this.programRunner = programRunner;
  }

  /** Runs a program and waits for its result. */
  @FunctionalInterface
  interface ProgramRunner {
    /** Runs a program with its arguments. */
    Result run(List<String> command) throws IOException, InterruptedException;
  }

  /** A command of this machine that acts on the machine of a node. */
  private record Step(NewClusterNodes.NewNode node, List<String> command) {}

  /** Enough to type a password, or for the first start of a daemon. */
  private static final Duration PROGRAM_TIMEOUT = Duration.ofMinutes(3);

  private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(1);

  /** The exit code by which {@code ssh} reports a failure of its own. */
  private static final int SSH_FAILED = 255;

  private static final String CHECK_PACKAGE =
      "command -v drover >/dev/null || { echo 'found no `drover`, expected the installed package'; echo 'hint: install Drover there first'; exit 1; }";

  /** A shell condition: the directory contains more than secret files, or cannot be listed. */
  private static final String HAS_NODE_FILES =
      "[ -e %1$s ] && ls -A %1$s 2>&1 | grep -qvx secrets".formatted(INSTALLATION_FOLDER);

  private static final String CHECK =
      "if %2$s; then echo '%1$s already exists, expected a machine without a cluster'; echo 'hint: check the address; if that cluster is no longer in use, stop Drover there, and move %1$s and its data away'; exit 1; fi; "
              .formatted(INSTALLATION_FOLDER, HAS_NODE_FILES)
          + CHECK_PACKAGE;

  private static final String CHECK_FORMER_NODE =
      "site() { tr -d \"'\" <%1$s/site.yaml; }; if %4$s && ! { site | grep -qxF 'cluster: %2$s' && site | grep -qxF %3$s; }; then echo '%1$s belongs to another node, expected a machine without one'; echo 'hint: check the address; if that node is no longer in use, stop Drover there, and move %1$s away'; exit 1; fi; "
          + CHECK_PACKAGE;

  /**
   * Also syncs the keys, the site file and the unit's link, because fencing may soon cut the power.
   */
  private static final String START =
      "sync -f %s && systemctl enable --quiet --now drover && sync -f /etc"
          .formatted(INSTALLATION_FOLDER);

  private static final String STOP = "systemctl stop drover";

  /** Receives the copy, which would become a subdirectory of an existing directory. */
  private static final String STAGING_FOLDER = INSTALLATION_FOLDER + ".new";

  /** Keeps the files of a former node, and gives its secret files to the new one. Repeatable. */
  private static final String SET_FORMER_NODE_ASIDE =
      "if [ -e %1$s.new ] && %2$s; then if [ -e %1$s/secrets ]; then cp -a %1$s/secrets %1$s.new/; fi && rm -rf %1$s.old && mv %1$s %1$s.old; fi"
          .formatted(INSTALLATION_FOLDER, HAS_NODE_FILES);

  /** Moves the copied files into place, beside any secret files. Repeatable. */
  private static final String MOVE_INTO_PLACE =
      "if [ ! -e %1$s ]; then mv %1$s.new %1$s; elif [ -e %1$s.new ]; then cp -a %1$s.new/. %1$s && rm -rf %1$s.new; fi"
          .formatted(INSTALLATION_FOLDER);

  private static final String UNIT_FOLDER = "/etc/systemd/system/drover.service.d";

  private static final String RUN_AS_WORKER =
      "mkdir -p %1$s && printf '[Service]\\nExecStart=\\nExecStart=/usr/bin/drover worker --site %2$s/site.yaml --stop-within 1200\\n' >%1$s/agent.conf"
          .formatted(UNIT_FOLDER, INSTALLATION_FOLDER);

  /** The Ansible role writes the second file for a worker node. */
  private static final String RUN_AS_VOTER =
      "rm -f %1$s/agent.conf %1$s/worker.conf".formatted(UNIT_FOLDER);

  public static NodeInstaller create(List<NewClusterNodes.NewNode> nodes) {
    return new NodeInstaller(
        nodes,
        NodeInstaller::hasAddress,
        command -> TimeLimitedProgram.run(command, new byte[0], PROGRAM_TIMEOUT));
  }

  /** Returns whether an address or host name belongs to this machine. */
  private static boolean hasAddress(String host) {
    try {
      return NetworkInterface.getByInetAddress(InetAddress.getByName(host)) != null;
    } catch (UnknownHostException | SocketException unknown) {
      return false;
    }
  }

  /**
   * Checks that each machine can be reached, has Drover and belongs to no cluster yet.
   *
   * @throws IOException if that is not so; the message names the machine
   */
  public void checkMachines() throws IOException {
    check(CHECK);
  }

  /**
   * Checks that each machine can be reached, has Drover, and is no other node than one of some.
   *
   * @throws IOException if that is not so; the message names the machine
   */
  public void checkMachinesOf(String cluster, List<String> formerNames) throws IOException {
    String names =
        formerNames.stream()
            .map(name -> "-e 'node: " + name + "'")
            .collect(Collectors.joining(" "));
    check(CHECK_FORMER_NODE.formatted(INSTALLATION_FOLDER, cluster, names, HAS_NODE_FILES));
  }

  private void check(String script) throws IOException {
    for (NewClusterNodes.NewNode node : nodes) {
      Result result = run(shell(node, script).command());
      if (result.exitCode() != 0) {
        String hint =
            result.exitCode() == SSH_FAILED
                ? "%nhint: check the address, and that `ssh root@%s` works; or omit `--install`, and copy the files yourself"
                    .formatted(host(node))
                : "";
        throw new IOException(describeFailure(node, result) + hint);
      }
    }
  }

  /**
   * Copies the files to all machines, and then starts Drover on each.
   *
   * @throws IOException if a command fails; the message contains it and the remaining ones
   */
  public void install(ClusterFolder folder) throws IOException {
    List<Step> steps = new ArrayList<>();
    for (NewClusterNodes.NewNode node : nodes) {
      steps.add(shell(node, "rm -rf " + STAGING_FOLDER));
      steps.add(copy(node, folder));
    }
    nodes.forEach(node -> steps.add(shell(node, MOVE_INTO_PLACE + " && " + START)));
    runAll(steps);
  }

  /**
   * Copies the files to machines that may have been nodes before, and starts Drover in their role.
   *
   * @throws IOException if a command fails; the message contains it and the remaining ones
   */
  public void reinstall(ClusterFolder folder) throws IOException {
    for (NewClusterNodes.NewNode node : nodes) {
      String unit = node.role() == PeerRole.WORKER ? RUN_AS_WORKER : RUN_AS_VOTER;
      runAll(
          List.of(
              shell(node, "rm -rf " + STAGING_FOLDER),
              copy(node, folder),
              shell(
                  node,
                  String.join(
                      " && ",
                      STOP,
                      SET_FORMER_NODE_ASIDE,
                      MOVE_INTO_PLACE,
                      unit,
                      "systemctl daemon-reload",
                      START))));
    }
  }

  private void runAll(List<Step> steps) throws IOException {
    for (int i = 0; i < steps.size(); i++) {
      String rest = describe(steps.subList(i, steps.size()));
      InterruptionNotice.set(
          "the installation is incomplete\nhint: continue with these commands:\n" + rest);
      Result result = run(steps.get(i).command());
      if (result.exitCode() != 0) {
        throw new IOException(
            "%s%nhint: fix that, and continue with these commands:%n%s"
                .formatted(describeFailure(steps.get(i).node(), result), rest));
      }
    }
    InterruptionNotice.set("Drover is installed, and is starting\nhint: see `drover status`");
  }

  private Step copy(NewClusterNodes.NewNode node, ClusterFolder folder) {
    String source = folder.nodeFolder(node.name()).toString();
    return new Step(
        node,
        isThisMachine.test(host(node))
            ? List.of("cp", "-rp", source, STAGING_FOLDER)
            : List.of(
                "scp",
                "-rpq",
                source,
                "root@%s:%s".formatted(node.addresses().get(0).bracketedHost(), STAGING_FOLDER)));
  }

  private Step shell(NewClusterNodes.NewNode node, String command) {
    return new Step(
        node,
        isThisMachine.test(host(node))
            ? List.of("sh", "-c", command)
            : List.of("ssh", "root@" + host(node), command));
  }

  private static String host(NewClusterNodes.NewNode node) {
    return node.addresses().get(0).host();
  }

  private Result run(List<String> command) throws IOException {
    try {
      return programRunner.run(command);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  private static String describeFailure(NewClusterNodes.NewNode node, Result result) {
    String machine = "%s (%s): ".formatted(node.name(), host(node));
    if (!result.hasExited()) {
      return machine + "no answer within %d minutes".formatted(PROGRAM_TIMEOUT.toMinutes());
    }
    return machine
        + (result.output().isEmpty() ? "exit code " + result.exitCode() : result.output());
  }

  private static String describe(List<Step> steps) {
    return steps.stream()
        .map(step ->
            step.command().stream()
                .map(ShellCommand::quote)
                .collect(Collectors.joining(" ", "  ", "")))
        .collect(Collectors.joining(System.lineSeparator()));
  }

  /**
   * Waits until the new cluster has a leader, so that it accepts commands.
   *
   * @throws IOException if it has none in time
   */
  public static void awaitLeader(SiteConfiguration operatorSite) throws IOException {
    try (CommandSession session = new CommandClient(operatorSite).open()) {
      if (!Polling.await(LEADER_TIMEOUT, () -> hasLeader(session))) {
        throw new IOException(
            "Drover is running on all machines, but no leader was elected within %d s%nhint: see `journalctl -u drover` on each machine for the reason%nhint: if the machines run firewalld, run `firewall-cmd --permanent --add-service=drover && firewall-cmd --reload` on each"
                .formatted(LEADER_TIMEOUT.toSeconds()));
      }
    }
  }

  private static boolean hasLeader(CommandSession session) {
    try {
      return session.send(new ShowConfigurationIndex()).succeeded();
    } catch (IOException notReachedYet) {
      return false;
    }
  }
}
