package dev.drover.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.daemon.TestScripts;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.executor.process.TimeLimitedProgram.Result;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.PeerRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of {@code --install} with a temporary directory in place of {@code /etc}. */
@Tag(TestLevel.REAL)
class InstallationScriptsTest {
  private static final String SITE = "cluster: shop\nnode: bob\n";
  private static final String FORMER_SITE = "cluster: shop\nnode: old\n";
  private static final String SECRET = "etc/drover/secrets/ipmi";

  @TempDir private Path root;
  private List<String> lastCommand = List.of();

  @BeforeEach
  void createMachine() throws IOException {
    TestScripts.write(root, "bin/drover", "#!/bin/sh\n");
    TestScripts.write(root, "bin/systemctl", "#!/bin/sh\n");
    Files.createDirectory(root.resolve("etc"));
    write("shop/bob/site.yaml", SITE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void installsOnAnEmptyMachine(boolean isNewCluster) throws IOException {
    install(isNewCluster);

    assertThat(root.resolve("etc/drover/site.yaml")).hasContent(SITE);
    assertThat(root.resolve("etc").toFile().list()).containsExactly("drover");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void keepsPreparedSecretsAndFilesThatWereSetAside(boolean isNewCluster) throws Exception {
    write(SECRET, "word");
    write("etc/drover.old/site.yaml", FORMER_SITE);

    install(isNewCluster);

    assertInstalledWithSecret();
  }

  @Test
  void keepsTheSecretsOfAFormerNodeEvenIfTheLastStepIsRepeated() throws Exception {
    write(SECRET, "word");
    write("etc/drover/site.yaml", FORMER_SITE);
    write("etc/drover/operator/operator.key", "former");

    install(false);

    assertInstalledWithSecret();
    assertThat(run(lastCommand).exitCode()).isZero();
    assertInstalledWithSecret();
  }

  @ParameterizedTest
  @ValueSource(strings = {"site.yaml", ".hidden", "secrets.txt"})
  void rejectsOtherFilesBesideTheSecrets(String name) throws IOException {
    write(SECRET, "word");
    write("etc/drover/" + name, "cluster: other\nnode: old\n");

    assertThatThrownBy(() -> install(true)).hasMessageContaining("already exists");
    assertThatThrownBy(() -> install(false)).hasMessageContaining("belongs to another node");
  }

  private void assertInstalledWithSecret() throws IOException {
    assertThat(root.resolve("etc/drover").toFile().list()).containsOnly("site.yaml", "secrets");
    assertThat(root.resolve("etc/drover/site.yaml")).hasContent(SITE);
    assertThat(root.resolve(SECRET)).hasContent("word");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(SECRET))))
        .isEqualTo("rw-------");
    assertThat(root.resolve("etc/drover.old/site.yaml")).hasContent(FORMER_SITE);
    assertThat(root.resolve("etc/drover.new")).doesNotExist();
  }

  private void install(boolean isNewCluster) throws IOException {
    NewClusterNodes nodes = new NewClusterNodes("shop", 7801);
    nodes.add("bob=127.0.0.1", PeerRole.MEMBER);
    NodeInstaller installer = new NodeInstaller(nodes.nodes(), host -> true, this::run);
    ClusterFolder folder = new ClusterFolder(root.resolve("shop"));
    if (isNewCluster) {
      installer.checkMachines();
      installer.install(folder);
    } else {
      installer.checkMachinesOf("shop", List.of("bob", "old"));
      installer.reinstall(folder);
    }
  }

  private Result run(List<String> command) throws IOException, InterruptedException {
    lastCommand = command;
    List<String> words = new ArrayList<>(List.of("env", "PATH=" + root + "/bin:/usr/bin:/bin"));
    command.forEach(word -> words.add(word.replace("/etc/", root + "/etc/")));
    return TimeLimitedProgram.run(words, new byte[0], Duration.ofMinutes(1));
  }

  private void write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }
}
