package dev.drover.daemon.command.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.TestCluster;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.LocalMachine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.TestContexts;
import dev.drover.executor.tools.AgentTools;
import dev.drover.format.DaemonThreads;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forwards tool requests while no member leads, and after a response was lost. */
@Tag(TestLevel.REAL)
class AgentToolForwarderTest {
  @TempDir Path folder;
  private final List<Map<String, String>> sentRequests = new CopyOnWriteArrayList<>();
  private final StringWriter log = new StringWriter();

  private String runTool(AgentToolForwarder.LeaderClient leader) throws Exception {
    DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(log));
    TestCluster cluster = new TestCluster(folder, "a");
    try (NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("a"), daemonLogger);
        AutoCloseable unused =
            serve(cluster.site("a", PeerRole.MEMBER), loop, daemonLogger, leader)) {
      Path tool = folder.resolve("data-a/agents/bin/crm_attribute");
      Process process =
          new ProcessBuilder(tool.toString(), "-n", "x", "-l", "reboot", "-G", "-q").start();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return (process.waitFor() + " " + text).strip();
    }
  }

  @Test
  void toolWaitsForLeader() throws Exception {
    Deque<CommandResponse> answers =
        new ArrayDeque<>(
            List.of(
                new CommandResponse(0, CommandResponse.UNAVAILABLE, "no leader"),
                new CommandResponse(0, CommandResponse.UNAVAILABLE, "`b` has gone"),
                new CommandResponse(0, 0, "5")));
    String ended =
        runTool((words, answer) -> {
          sentRequests.add(words);
          answer.accept(answers.remove());
        });
    assertEquals("0 5", ended);
    Map<String, String> question =
        Map.of("do", "get", "scope", "transient", "name", "x", "node", "a");
    assertEquals(List.of(question, question, question), sentRequests);
  }

  /** No member leads until two values were requested, the later one by another agent. */
  @Test
  void replacedValueIsNeverSetAfterLaterValue() throws Exception {
    DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(log));
    TestCluster cluster = new TestCluster(folder, "a");
    List<String> done = new CopyOnWriteArrayList<>();
    CountDownLatch first = new CountDownLatch(1);
    AgentToolForwarder.LeaderClient leader =
        (words, answer) -> {
          boolean isLater = "2".equals(words.get("value"));
          if (isLater || !done.isEmpty()) {
            done.add(String.valueOf(words.get("value")));
            answer.accept(new CommandResponse(0, 0, ""));
          } else {
            first.countDown();
            answer.accept(new CommandResponse(0, CommandResponse.UNAVAILABLE, "no leader"));
          }
        };
    try (NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("a"), daemonLogger);
        AutoCloseable unused =
            serve(cluster.site("a", PeerRole.MEMBER), loop, daemonLogger, leader)) {
      String tool = folder.resolve("data-a/agents/bin/crm_master").toString();
      Process earlier = new ProcessBuilder(tool, "-r", "x", "-v", "1").start();
      assertTrue(first.await(30, TimeUnit.SECONDS));
      Process later = new ProcessBuilder(tool, "-r", "x", "-v", "2").start();
      assertEquals(0, later.waitFor());
      earlier.waitFor();
      assertEquals("2", done.get(done.size() - 1));
    }
  }

  @Test
  void rejectedRequestIsNotRetried() throws Exception {
    String ended =
        runTool((words, answer) -> {
          sentRequests.add(words);
          answer.accept(new CommandResponse(0, 65, "no"));
        });
    assertEquals("65", ended);
    assertEquals(1, sentRequests.size());
  }

  @Test
  void nodeStartsThoughToolsCannotBeInstalled() throws Exception {
    DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(log));
    TestCluster cluster = new TestCluster(folder, "a");
    Files.writeString(folder.resolve("data-a"), "a file in the way");
    try (NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("a"), daemonLogger);
        AutoCloseable unused =
            serve(cluster.site("a", PeerRole.MEMBER), loop, daemonLogger, (words, answer) -> {})) {
      assertEquals(1, log.toString().lines().count(), log.toString());
    }
  }

  private static AutoCloseable serve(
      SiteConfiguration site,
      NodeEventLoop loop,
      DaemonLogger logger,
      AgentToolForwarder.LeaderClient leader) {
    NodeContext context = TestContexts.of(site, loop, new LocalMachine(), logger);
    return new AgentTools(site.dataFolder())
        .serve(new AgentToolForwarder(context, leader, null, resource -> false), logger::warn);
  }
}
