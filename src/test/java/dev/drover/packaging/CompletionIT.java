package dev.drover.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Presses the tabulator key in a shell, with a program that knows two nodes. */
class CompletionIT {
  private static final Path SCRIPT =
      Path.of(
          System.getProperty("drover.built", "target"),
          "package/debian/root/usr/share/bash-completion/completions/drover");

  private static final String PROGRAM =
      """
      #!/bin/sh
      echo "$*" >>"${0%/*}/calls"
      printf 'alpha\\nbeta\\n'
      """;

  @TempDir Path folder;

  @BeforeEach
  void install() throws Exception {
    Path text = Files.writeString(folder.resolve("text"), PROGRAM);
    // a process of its own, so that no other one inherits the open file, which prevents running it
    Process install =
        new ProcessBuilder(
                "install", "-m", "755", text.toString(), folder.resolve("drover").toString())
            .start();
    assertEquals(0, install.waitFor());
  }

  @Test
  void completesNodesOfTheCluster() throws Exception {
    assertEquals("alpha beta", complete("node", "standby", ""));
    assertEquals("beta", complete("node", "standby", "b"));
    assertEquals(
        List.of("complete-names -- node standby", "complete-names -- node standby"),
        Files.readAllLines(folder.resolve("calls")));
  }

  @Test
  void completesCommandsWithoutTheCluster() throws Exception {
    assertEquals("standby", complete("node", "st"));
    assertEquals("--site", complete("node", "standby", "--sit"));
    assertEquals(false, Files.exists(folder.resolve("calls")));
  }

  private String complete(String... words) throws Exception {
    String program =
        """
        . "$1"; shift
        COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); COMP_LINE="$*"
        _complete_drover_names
        echo "${COMPREPLY[*]}"
        """;
    ProcessBuilder bash = new ProcessBuilder("bash", "-c", program, "bash", SCRIPT.toString());
    bash.command().add(folder.resolve("drover").toString());
    bash.command().addAll(List.of(words));
    Process process = bash.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output.strip();
  }
}
