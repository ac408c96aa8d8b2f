package dev.drover.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellCommandTest {
  @ParameterizedTest
  @ValueSource(strings = {"web", "", "a b", "#health", "q'\"$(echo hi)", "`echo hi`;*\\"})
  void shellsPassWordUnchanged(String word) throws Exception {
    String command = "printf %s " + ShellCommand.quote(word);
    // Like the real program, this function joins its arguments for a second shell.
    String ssh = "ssh() { shift; sh -c \"$*\"; }; ";

    assertEquals(word, run(command));
    assertEquals(word, run(ssh + ShellCommand.onNode("n 1", command)));
  }

  @Test
  void plainCommandHasNoQuotes() {
    assertEquals("ssh n1 df -h /var/lib", ShellCommand.onNode("n1", "df -h /var/lib"));
  }

  private static String run(String command) throws Exception {
    Process shell = new ProcessBuilder("sh", "-c", command).start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, shell.waitFor());
    return output;
  }
}
