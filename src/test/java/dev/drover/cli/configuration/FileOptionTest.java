package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code -f FILE} selects the file wherever it stands. */
class FileOptionTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path folder;

  private String edit(String command) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            options: {stonith-enabled: false, batch-limit: 3}
            nodes: [a, b]
            resources: [{primitive: web, agent: "systemd:web"}]
            """);
    String site = "--site=" + folder.resolve("no-site.yaml");
    String[] words = command.replace("FILE", file.toString()).replace("SITE", site).split(" ", -1);
    assertThat(Drover.run(new PrintWriter(out), new PrintWriter(err), words))
        .as(err::toString)
        .isZero();
    return Files.readString(file);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-f FILE property unset SITE -- batch-limit", "-fFILE property unset SITE -- batch-limit",
            "--file=FILE -- property unset SITE batch-limit",
        "property -f FILE -- unset SITE batch-limit", "property unset SITE -f FILE -- batch-limit",
            "property unset SITE -- batch-limit -f FILE"
      })
  void changesOnlyTheFile(String command) throws IOException {
    assertThat(edit(command)).contains("stonith-enabled").doesNotContain("batch-limit");
  }

  @Test
  void acceptsTheFormsThatPcsExports() throws IOException, InputException {
    assertThat(edit("-f FILE -- constraint location web prefers a=-10 SITE")).contains("-10");
    String text =
        edit(
            "-f FILE resource create --future --force SITE -- db systemd:db clone meta priority=5");
    ResourceConfig clone =
        ClusterFileReader.read(text, "test").configuration().findResource("db-clone").orElseThrow();
    assertThat(SettingSet.combine(clone.meta())).containsEntry("priority", "5");
    assertThat(PacemakerArguments.normalize("cluster", "verify", "--full"))
        .containsExactly("cluster", "verify");
  }

  @Test
  void changeReplacesAFormerName() throws IOException {
    assertThat(edit("-f FILE property set fencing-enabled=true --force SITE"))
        .contains("fencing-enabled: true")
        .doesNotContain("stonith-enabled");
  }
}
