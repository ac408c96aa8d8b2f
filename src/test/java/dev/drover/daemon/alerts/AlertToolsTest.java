package dev.drover.daemon.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.StartTimeCheck;
import dev.drover.executor.process.TestPrograms;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.ClusterState;
import dev.drover.state.StatusDraft;
import dev.drover.waiting.Waiting;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs alert agents that call the cluster's tools. As the superuser, it runs them unprivileged. */
@Tag(TestLevel.REAL)
class AlertToolsTest {
  private static final Path SMTP_AGENT =
      Path.of("/usr/share/pacemaker/alerts/alert_smtp.sh.sample");
  private static final UnprivilegedUser USER =
      new UnprivilegedUser("root".equals(System.getProperty("user.name")) ? "daemon" : "");

  @TempDir Path folder;

  private final StringWriter log = new StringWriter();
  private Path toolFolder;
  private Path mail;

  @BeforeEach
  void installSendmail() throws IOException {
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path mailbox = Files.createDirectory(folder.resolve("mailbox"));
    Files.setPosixFilePermissions(mailbox, PosixFilePermissions.fromString("rwxrwxrwx"));
    mail = mailbox.resolve("mail");
    toolFolder = folder.resolve("cache/alerts");
    TestPrograms.writeExecutable(
        folder.resolve("sendmail"), "#!/bin/sh\ncat >%1$s.new; mv %1$s.new %1$s\n".formatted(mail));
  }

  @Test
  void subjectOfPacemakersMailAgentNamesTheCluster() throws Exception {
    assumeTrue(Files.exists(SMTP_AGENT), "the package pacemaker is not installed");
    String text = sendAlert("", Files.readString(SMTP_AGENT));
    assertTrue(text.contains("\nSubject: now shop: Node 'b' is now 'lost'\n"), text);
  }

  @Test
  void answersQueries() throws Exception {
    assertEquals(
        "store\nfalse\na\nr1\n7\nnone\n105\n",
        runCommands(
            "options: {cluster-name: store, fencing-enabled: false}",
            """
            crm_attribute --query -n cluster-name -q
            crm_attribute --query -n stonith-enabled -q
            crm_node -n
            crm_attribute -G -q -l forever -n rack
            crm_attribute -G -q -l reboot -N b -n load
            crm_attribute -G -q -l reboot -n load -d none
            crm_attribute -G -q -n unknown; echo $?
            """));
  }

  @Test
  void rejectsChangesAndQueriesOfResources() throws Exception {
    assertEquals(
        "4\n4\n4\n",
        runCommands(
            "",
            """
            crm_attribute -n maintenance-mode -v true; echo $?
            attrd_updater -n load -U 1; echo $?
            cibadmin -Q; echo $?
            """));
  }

  @Test
  void unprivilegedAgentCannotChangeTheTools() throws Exception {
    assumeTrue(!USER.name().isEmpty(), "only the superuser can change the user");
    assertEquals(
        "./agents/spool\n", runCommands("", "cd %s && find . -writable".formatted(toolFolder)));
  }

  @Test
  void callsAgentIfToolsCannotBeInstalled() throws Exception {
    toolFolder = folder.resolve("sendmail/alerts");
    assertEquals("lost\n", runCommands("", "echo $CRM_alert_desc"));
    assertTrue(log.toString().contains("alert agents cannot query the cluster"), log.toString());
  }

  private String runCommands(String options, String commands) throws IOException, InputException {
    return sendAlert(options, "#!/bin/sh\n{\n%s\n} | sendmail\n".formatted(commands));
  }

  /** Reports a lost node to an agent, and returns the mail that the agent sends. */
  private String sendAlert(String options, String script) throws IOException, InputException {
    Path agent = TestPrograms.writeExecutable(folder.resolve("agent"), script);
    StatusDraft draft =
        new StatusDraft(
            ClusterFileReader.read(
                """
                %s
                nodes: {a: {attributes: {rack: r1}}, b: {}}
                alerts:
                  - alert: mail
                    path: %s
                    options: {timestamp-format: now}
                    parameters: {PATH: '%s:/usr/bin:/bin'}
                    recipients: [ops@example.com]
                """
                    .formatted(options, agent, folder),
                "cluster.yaml"));
    draft.node("b").attributes().put("load", "7");
    ClusterState state = draft.toState();
    InstantSource clock = InstantSource.system();
    try (AlertSender sender =
        AlertSender.create(
            state::configuration,
            USER,
            toolFolder,
            new AlertQueryHandler("shop", "a", () -> state, clock),
            new StartTimeCheck(clock, clock),
            new DaemonLogger(new PrintWriter(log)))) {
      sender.nodeChanged("b", false);
      Waiting.await().atMost(TestPrograms.LONG_TIMEOUT).until(() -> Files.exists(mail));
    }
    return Files.readString(mail);
  }
}
