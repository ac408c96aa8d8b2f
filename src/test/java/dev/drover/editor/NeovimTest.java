package dev.drover.editor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.cli.common.JavaProgram;
import dev.drover.format.ShellCommand;
import dev.drover.levels.TestLevel;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactUse;
import dev.drover.rules.source.RuleCatalogue;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits a rule in a real Neovim, which has the configuration from the manual. */
@Tag(TestLevel.REAL)
class NeovimTest {
  /** {@code -Ddrover.nvim=PATH} selects another version. */
  private static final String NEOVIM = System.getProperty("drover.nvim", "nvim");

  @TempDir private Path home;

  @Test
  void showsDiagnosticCompletesFieldAndFollowsDefinition() throws Exception {
    Path policy = home.resolve("my policy");
    PrintWriter ignored = new PrintWriter(Writer.nullWriter());
    assertThat(Drover.run(ignored, ignored, "policy", "init", policy.toString())).isZero();

    String shown = edit(policy.resolve("3-score/fast-disk.drl"));

    List<String> concludingRules =
        FactUse.of(FactCatalogue.load().find("Unmanaged").orElseThrow(), RuleCatalogue.read(policy))
            .concludedBy()
            .stream()
            .map(rule -> rule.text().lines().findFirst().orElseThrow())
            .toList();
    assertThat(shown)
        .contains(
            "diagnostic: 8:21 found `pare`\n",
            "completed: Resource($r : id, parent == \"\", isOn(\"x-fast-disk\"))\n",
            "diagnostics: none\n")
        .containsAnyOf(
            concludingRules.stream().map(rule -> "definition: " + rule).toArray(String[]::new))
        .doesNotContain("deprecated");
  }

  private String edit(Path rule) throws IOException, InterruptedException {
    Path output = home.resolve("output");
    ProcessBuilder command =
        new ProcessBuilder(
                NEOVIM,
                "--headless",
                "-n",
                "-u",
                writeConfiguration().toString(),
                "-c",
                "luafile src/test/resources/editor/session.lua",
                rule.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    Map<String, String> environment = command.environment();
    environment.put("PATH", writeLauncher().getParent() + ":" + environment.get("PATH"));
    for (String kind : List.of("CONFIG", "DATA", "STATE", "CACHE")) {
      environment.put("XDG_" + kind + "_HOME", home.resolve(kind).toString());
    }
    Process neovim = command.start();
    try {
      boolean hasExited = neovim.waitFor(5, TimeUnit.MINUTES);
      String shown = Files.readString(output);
      assertThat(hasExited && neovim.exitValue() == 0).as(shown).isTrue();
      return shown;
    } finally {
      neovim.descendants().forEach(ProcessHandle::destroyForcibly);
      neovim.destroyForcibly();
    }
  }

  private Path writeConfiguration() throws IOException {
    String page = Files.readString(Path.of("docs/writing-rules.md"));
    int start = page.indexOf('\n', page.indexOf("```lua"));
    return Files.writeString(
        home.resolve("init.lua"), page.substring(start, page.indexOf("```", start)));
  }

  /** Writes a command {@code drover} that runs the classes under test. */
  private Path writeLauncher() throws IOException {
    Path launcher = Files.createDirectories(home.resolve("bin")).resolve("drover");
    Files.writeString(
        launcher,
        "#!/bin/sh\nexec %s -XX:TieredStopAtLevel=1 -Ddrover.home=%s -cp %s %s \"$@\"\n"
            .formatted(
                ShellCommand.quote(JavaProgram.find()),
                ShellCommand.quote(Path.of("").toAbsolutePath().toString()),
                ShellCommand.quote(System.getProperty("java.class.path")),
                Drover.class.getName()));
    return Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
  }
}
