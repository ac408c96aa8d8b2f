package dev.drover.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.Drover;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when output is coloured, and which words are. */
class ColorTest {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final ColorWriter terminal = new ColorWriter(bytes);

  @ParameterizedTest
  @CsvSource({
    "/dev/pts/3, xterm, '', true",
    "/dev/tty1, linux, '', true",
    "/dev/pts/3, xterm, 1, false",
    "/dev/pts/3, dumb, '', false",
    "pipe:[17], xterm, '', false",
    "/dev/null, xterm, '', false",
    "/var/log/out, xterm, '', false",
  })
  void onlyTerminalsGetColours(
      String target, String term, String noColor, boolean expected, @TempDir Path directory)
      throws IOException {
    Path link = Files.createSymbolicLink(directory.resolve("1"), Path.of(target));
    PrintWriter writer = ColorWriter.open(bytes, link, Map.of("TERM", term, "NO_COLOR", noColor));
    assertEquals(expected, writer instanceof ColorWriter);
  }

  @Test
  void eachStreamIsColouredOnItsOwn() {
    StringWriter redirected = new StringWriter();
    Drover.run(terminal, new PrintWriter(redirected), "ruls");
    assertTrue(redirected.toString().startsWith("error: unknown command"), redirected::toString);
    Drover.run(terminal, new PrintWriter(redirected), "help", "status");
    assertTrue(printed().contains("<1>drover status"), this::printed);
    Drover.run(new PrintWriter(redirected), terminal, "help", "status");
    assertFalse(redirected.toString().contains("\033"), redirected::toString);
  }

  @Test
  void argumentsAreNeverMarkup() {
    Drover.run(terminal, terminal, "status", "@|red $1\\ \033[5m|@");
    assertEquals(
        """
        <1;31>error:<0> unexpected argument `@|red $1\\ \\x1b[5m|@`
        <36>hint:<0> see `drover status --help`
        """,
        printed());
  }

  @Test
  void coloursWarnings() {
    Diagnostics.warning(terminal, "no error: here");
    assertEquals("<1;33>warning:<0> no error: here\n", printed());
  }

  @Test
  void coloursTestResults() {
    Drover.run(terminal, terminal, "test", "scenarios/validator-pair/active-node-loses-power.yaml");
    assertTrue(printed().startsWith("1 scenario <32>passed<0> ("), this::printed);
    assertHighlights(
        Highlighter.TEST_RESULTS,
        "<1;31>FAILED:<0> a stop failed\n1 of 2 scenarios <1;31>failed<0>");
  }

  @Test
  void coloursProblemsAndStates() {
    assertHighlights(
        Highlighter.STATUS,
        """
        <1;31>2 problems:<0>
          * Leader: none - partition <1;31>WITHOUT<0> quorum (1 of 2 votes)
          * Node a: <1;31>UNCLEAN<0> (offline)
          * Node b: <1;33>standby<0>
          * <32>Online<0>: [ c ]
          * web\t(systemd:web):\t <32>Started<0> a (<1;31>UNCLEAN<0>)
          * db\t(systemd:db):\t <1;33>Stopped<0>
          * ip\t(systemd:ip):\t <1;31>FAILED<0> c
        """);
  }

  private void assertHighlights(Highlighter highlighter, String expected) {
    String plain = expected.replaceAll("<[\\d;]+>", "");
    assertEquals(expected, showColours(highlighter.apply(plain, terminal)));
    assertEquals(plain, highlighter.apply(plain, new PrintWriter(new StringWriter())));
  }

  private String printed() {
    terminal.flush();
    return showColours(bytes.toString(StandardCharsets.UTF_8));
  }

  private static String showColours(String text) {
    return text.replaceAll("\033\\[([\\d;]+)m", "<$1>");
  }
}
