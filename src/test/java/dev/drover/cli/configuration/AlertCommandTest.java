package dev.drover.cli.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes alerts and their recipients in a cluster file. */
class AlertCommandTest extends FileCommandTestBase {
  private static final String ALERTS =
      """
      nodes: [n1]
      alerts:
        # Asks the people on duty.
        - {alert: mail, path: /bin/mail.sh, parameters: {sender: a@b}, recipients: [ops]}
        - {alert: log, path: /bin/log.sh}
      """;

  @BeforeEach
  void writeFile() throws IOException {
    writeFile(ALERTS);
  }

  private void assertMail(String expected, String... commands) throws IOException {
    for (String command : commands) {
      assertEquals(0, run(command), out::toString);
    }
    String old = ALERTS.lines().filter(line -> line.contains("mail.sh")).findFirst().orElseThrow();
    assertEquals(ALERTS.replace(old, "  - " + expected), Files.readString(file));
  }

  @Test
  void updateChangesOnlyWhatItNames() throws IOException {
    assertMail(
        "{alert: mail, path: /bin/mail2.sh, options: {timeout: 9s}, parameters: {lang: en}, select: [nodes], recipients: [ops]}",
        "alert update mail path=/bin/mail2.sh options sender= lang=en meta timeout=9s select nodes");
  }

  @Test
  void recipientMayHaveSettings() throws IOException {
    assertMail(
        "{alert: mail, path: /bin/mail.sh, parameters: {sender: a@b}, recipients: [admins, {recipient: x@y, parameters: {lang: en}}]}",
        "alert recipient add mail value=x@y options lang=en",
        "alert recipient update mail-recipient-1 value=admins");
    assertMail(
        "{alert: mail, path: /bin/mail.sh, parameters: {sender: a@b}, recipients: [admins]}",
        "alert recipient delete x@y");
  }

  @Test
  void alertIsCreatedByTheWordsOfPcs() throws IOException {
    assertEquals(
        0,
        run("alert create path=/bin/a.sh id=snmp options trap=all meta timeout=5s"),
        out::toString);
    assertEquals(0, run("alert create path=/bin/b.sh"), out::toString);
    assertTrue(
        Files.readString(file)
            .endsWith(
                """
                  - alert: snmp
                    path: /bin/a.sh
                    options: {timeout: 5s}
                    parameters: {trap: all}
                  - alert: alert
                    path: /bin/b.sh
                """),
        () -> out.toString());
  }

  @Test
  void mistakesChangeNothing() throws IOException {
    assertEquals(65, run("alert update mial path=/bin/x.sh"));
    assertEquals(65, run("alert recipient delete opps"));
    assertEquals(65, run("alert recipient add mail value=ops"));
    assertEquals(64, run("alert recipient add mail ops"));
    assertEquals(64, run("alert create snmp"));
    assertEquals(64, run("alert update mail description=x"));
    assertEquals(65, run("alert update mail path=relative.sh"));
    assertEquals(ALERTS, Files.readString(file));
    assertTrue(out.toString().contains("hint: did you mean `mail`?"), out::toString);
    assertTrue(out.toString().contains("hint: did you mean `ops`?"), out::toString);
  }
}
