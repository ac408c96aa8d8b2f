package dev.drover.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.cli.setup.NodeArrivalOptions;
import dev.drover.executor.process.TimeLimitedProgram.Result;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code drover cluster init --install} without other machines. */
@Tag(TestLevel.REAL)
class NodeInstallerTest {
  private static final String COPY_HERE = "cp -rp shop/alice /etc/drover.new";
  private static final String COPY_THERE = "scp -rpq shop/bob root@[fd00::2]:/etc/drover.new";
  private static final String START =
      "sync -f /etc/drover && systemctl enable --quiet --now drover && sync -f /etc";
  private static final String MOVE_AND_START =
      "if [ ! -e /etc/drover ]; then mv /etc/drover.new /etc/drover; elif [ -e /etc/drover.new ]; then cp -a /etc/drover.new/. /etc/drover && rm -rf /etc/drover.new; fi && "
          + START;

  private final List<String> commands = new ArrayList<>();
  private String failing = "none";
  private Result failure = new Result(true, 1, "");

  @Test
  void copiesAllFilesBeforeItStartsANode() throws IOException {
    installer().install(new ClusterFolder(Path.of("shop")));
    assertEquals(
        List.of(
            "sh -c rm -rf /etc/drover.new",
            COPY_HERE,
            "ssh root@fd00::2 rm -rf /etc/drover.new",
            COPY_THERE,
            "sh -c " + MOVE_AND_START,
            "ssh root@fd00::2 " + MOVE_AND_START),
        commands);
  }

  @Test
  void namesTheRemainingCommandsAfterAFailure() {
    failing = COPY_THERE;
    failure = new Result(true, 1, "scp: no space left");
    IOException problem =
        assertThrows(
            IOException.class, () -> installer().install(new ClusterFolder(Path.of("shop"))));
    assertEquals(
        """
        bob (fd00::2): scp: no space left
        hint: fix that, and continue with these commands:
          scp -rpq shop/bob 'root@[fd00::2]:/etc/drover.new'
          sh -c '%1$s'
          ssh root@fd00::2 '%1$s'\
        """
            .formatted(MOVE_AND_START),
        problem.getMessage());
  }

  @Test
  void namesTheMachineThatIsNotReady() {
    failing = "ssh";
    failure = new Result(true, 1, "found no `drover`, expected the installed package");
    IOException problem = assertThrows(IOException.class, installer()::checkMachines);
    assertEquals(
        "bob (fd00::2): found no `drover`, expected the installed package", problem.getMessage());
    failure = new Result(false, -1, "");
    problem = assertThrows(IOException.class, installer()::checkMachines);
    assertEquals("bob (fd00::2): no answer within 3 minutes", problem.getMessage());
  }

  @Test
  void saysWhatToCheckIfSshFails() {
    failing = "ssh";
    failure = new Result(true, 255, "Host key verification failed.");

    assertThatThrownBy(installer()::checkMachines)
        .hasMessageStartingWith("bob (fd00::2): Host key verification failed.")
        .hasMessageContaining("hint: check the address, and that `ssh root@fd00::2` works");
  }

  @Test
  void addedNodeMayTakeTheMachineOfARemovedNodeButNotOfAPresentOne() {
    NodeList nodes =
        new NodeList(4, List.of(), List.of("box", "old"), Map.of("box", 1L, "gone", 2L), null);

    assertThat(NodeArrivalOptions.formerNames("bob", null, nodes)).containsExactly("bob", "gone");
    assertThat(NodeArrivalOptions.formerNames("bob", "old", nodes))
        .containsExactly("bob", "old", "gone");
  }

  @Test
  void addedNodeGetsItsFilesBeforeItsFormerDaemonIsStopped() throws IOException {
    NodeInstaller installer = installer("bob=[fd00::2]", PeerRole.MEMBER);
    installer.checkMachinesOf("shop", List.of("bob", "old"));
    installer.reinstall(new ClusterFolder(Path.of("shop")));

    assertThat(commands).hasSize(4);
    assertThat(commands.get(0))
        .startsWith("ssh root@fd00::2 ")
        .contains("'cluster: shop'", "-e 'node: bob' -e 'node: old'");
    assertThat(commands.subList(1, 3))
        .containsExactly("ssh root@fd00::2 rm -rf /etc/drover.new", COPY_THERE);
    assertThat(commands.get(3))
        .startsWith("ssh root@fd00::2 systemctl stop drover && ")
        .containsSubsequence(
            "mv /etc/drover /etc/drover.old",
            "mv /etc/drover.new /etc/drover",
            "rm -f ",
            "agent.conf",
            "worker.conf")
        .endsWith("systemctl daemon-reload && " + START);
  }

  @Test
  void addedWorkerNodeRunsTheAgent() throws IOException {
    installer("bob=[fd00::2]", PeerRole.WORKER).reinstall(new ClusterFolder(Path.of("shop")));

    assertThat(commands.get(2))
        .containsSubsequence(
            "ExecStart=/usr/bin/drover worker --site /etc/drover/site.yaml", START);
  }

  @Test
  void formerDaemonKeepsRunningIfTheCopyFails() {
    failing = "scp";

    assertThatThrownBy(() ->
            installer("bob=[fd00::2]", PeerRole.MEMBER)
                .reinstall(new ClusterFolder(Path.of("shop"))))
        .hasMessageContaining("systemctl stop drover");
    assertThat(commands).noneMatch(command -> command.contains("systemctl"));
  }

  private NodeInstaller installer(String node, PeerRole role) {
    NewClusterNodes nodes = new NewClusterNodes("shop", 7801);
    nodes.add(node, role);
    return installer(nodes);
  }

  private NodeInstaller installer() {
    NewClusterNodes nodes = new NewClusterNodes("shop", 7801);
    nodes.add("alice=10.0.0.1", PeerRole.MEMBER);
    nodes.add("bob=[fd00::2]", PeerRole.MEMBER);
    return installer(nodes);
  }

  private NodeInstaller installer(NewClusterNodes nodes) {
    return new NodeInstaller(
        nodes.nodes(),
        "10.0.0.1"::equals,
        command -> {
          String text = String.join(" ", command);
          commands.add(text);
          return text.startsWith(failing) ? failure : new Result(true, 0, "");
        });
  }
}
