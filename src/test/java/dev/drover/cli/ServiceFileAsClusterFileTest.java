package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what commands say to a Compose file or a unit in place of a cluster file. */
class ServiceFileAsClusterFileTest {
  private static final String STARTER = "`drover config init service --unit ";
  private static final String COMPOSE = "services:\n  wiki:\n    image: example/wiki:2\n";
  private static final String UNIT = "[Unit]\nDescription=Wiki\n\n[Service]\nExecStart=/bin/wiki\n";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster verify @FILE",
        "cluster cib -f @FILE",
        "config apply @FILE",
        "config convert @FILE",
        "explore @FILE",
        "resource config -f @FILE",
        "resource disable wiki -f @FILE",
        "simulate @FILE",
        "test @FILE",
        "test @scenario.yaml"
      })
  void everyCommandNamesTheFile(String command) throws IOException {
    write("compose.yaml", COMPOSE);
    write("wiki.service", UNIT);

    assertThat(runWith(command, "compose.yaml"))
        .startsWith("65\n")
        .contains("compose.yaml: found a Compose file", STARTER + "compose:" + folder + "`");
    assertThat(runWith(command, "wiki.service"))
        .startsWith("65\n")
        .contains("wiki.service: found a systemd service unit", STARTER + "wiki`");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "version: \"3\"\n" + COMPOSE,
        "# The wiki\n---\nname: wiki\n" + COMPOSE + "volumes:\n  data:\n",
        "\uFEFFservices:\r\n  wiki:\r\n    build: .\r\n",
        "x-common: &common\n  image: wiki\nservices:\n  wiki:\n    <<: *common\n",
        "x-common: &common {image: wiki}\nservices: {wiki: *common}\n",
        "services:\n  wiki:\n    ports: !override [\"80:80\"]\n",
        "{\"services\": {\"wiki\": {\"image\": \"wiki\"}}}",
        "include:\n  - wiki/compose.yaml\n",
        "wiki:\n  image: wiki\ndatabase:\n  build: database\n",
        COMPOSE + "---\n" + COMPOSE
      })
  void composeFileHasManyForms(String text) throws IOException {
    assertThat(verify("docker-compose.yml", text))
        .contains("found a Compose file", STARTER + "compose:" + folder + "`")
        .hasLineCount(3);
  }

  @Test
  void hintHasTheAbsoluteDirectoryForAShell() throws IOException {
    write("my wiki/compose.yaml", COMPOSE);
    Path relative = Path.of("").toAbsolutePath().relativize(folder.resolve("my wiki/compose.yaml"));

    assertThat(run("cluster", "verify", relative.toString()))
        .contains(STARTER + "'compose:" + folder + "/my wiki'`");
  }

  @Test
  void composeFileThatComposeWouldNotFindNeedsAnotherName() throws IOException {
    assertThat(verify("wiki.yml", COMPOSE)).contains("\nhint: name the file `compose.yaml`");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          wiki.service | '# Wiki~; more~~[Service]~ExecStart=/bin/wiki' | systemd service | --unit wiki`
          wiki.service | [Install]~WantedBy=a.target~[Service] | systemd service | --unit wiki`
          wiki@.service | [Service]~ExecStart=/bin/wiki %i | systemd service | --unit wiki@INSTANCE`
          org.wiki.service | [Service] | systemd service | --unit org.wiki.service`
          wiki.service.d/override.conf | [Service]~Nice=1 | systemd service | --unit wiki`
          cluster.yaml | [Unit]~[Service] | systemd service | --unit NAME`
          backup.timer | [Unit]~[Timer]~OnCalendar=daily | systemd timer | --unit backup.timer`
          backup.txt | [Timer]~OnCalendar=daily | systemd timer | --unit NAME.timer`
          srv-data.mount | [Mount]~Where=/srv/data | systemd mount | `agent: systemd:srv-data.mount`
          wiki.socket | [Unit]~[Socket]~ListenStream=80 | systemd socket | `agent: systemd:wiki.socket`
          shop.target | [Unit]~Wants=wiki.service | systemd target | `agent: systemd:shop.target`
          shop.slice | [Slice]~CPUWeight=10 | systemd slice | cannot run such a unit
          wiki.container | [Service]~[Container]~Image=wiki | Quadlet | --unit wiki`
          """)
  void unitGetsTheHintOfItsType(String name, String lines, String kind, String hint)
      throws IOException {
    assertThat(verify(name, lines.replace("~", "\n"))).contains("found a " + kind + " unit", hint);
    assertThat(verify(name, "\uFEFF" + lines.replace("~", "\r\n")))
        .contains("found a " + kind + " unit", hint);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes: [a]\n" + COMPOSE,
        "node: [a]\n" + COMPOSE,
        "services:\n  - {primitive: wiki, agent: 'systemd:wiki'}\n",
        "name: shop\nservices:\n  wiki: {agent: 'systemd:wiki', restart: always}\n",
        "version: 3\nservices:\n",
        "include: [other.yaml]\nnodes: [a]\n",
        "resources:\n  image: wiki\n",
        "nodes: [a\nservices: {wiki: {image: wiki}}\n",
        "nodes:\n  [Unit]\nresorces: []\n",
        "nodes: [a]\nunit: |\n  [Service]\n  ExecStart=/bin/wiki\n",
        "nodes: [a]\n" + UNIT
      })
  void clusterFileWithAMistakeKeepsItsError(String text) throws IOException {
    assertThat(verify("compose.yaml", text))
        .containsPattern("compose.yaml:\\d+:\\d+: ")
        .doesNotContain(STARTER);
  }

  private String verify(String name, String text) throws IOException {
    write(name, text);
    String output = run("cluster", "verify", folder.resolve(name).toString());
    assertThat(output).startsWith("65\n");
    return output;
  }

  /** {@code @} stands for the directory. */
  private String runWith(String command, String file) throws IOException {
    write("scenario.yaml", "scenario: s\ncluster: " + file + "\nsteps: []\n");
    return run(
        Stream.of(command.split(" "))
            .map(word -> word.replace("FILE", file).replace("@", folder + "/"))
            .toArray(String[]::new));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  /** Returns the exit code and the output. */
  private static String run(String... words) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    return Drover.run(out, out, words) + "\n" + text;
  }
}
