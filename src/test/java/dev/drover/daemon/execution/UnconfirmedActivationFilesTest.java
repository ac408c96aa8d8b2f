package dev.drover.daemon.execution;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import dev.drover.daemon.TestCluster;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.levels.TestLevel;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(TestLevel.REAL)
class UnconfirmedActivationFilesTest {
  private static final OperationAssignment PROMOTION = NodeWorkerTest.operation(Task.PROMOTE);

  private final FileSystem memory =
      Jimfs.newFileSystem(Configuration.unix().toBuilder().setAttributeViews("posix").build());
  private final Path folder = memory.getPath("/run/drover/activations");
  private final StringWriter log = new StringWriter();

  @AfterEach
  void close() throws IOException {
    memory.close();
  }

  private UnconfirmedActivations startDaemon() {
    return new UnconfirmedActivationFiles(folder, new DaemonLogger(new PrintWriter(log, true)));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  @Test
  void privateFileOutlastsSeveralDaemons() throws IOException {
    startDaemon().keep(PROMOTION);

    assertThat(startDaemon().all()).containsExactly(PROMOTION);
    assertThat(startDaemon().all()).containsExactly(PROMOTION);
    assertThat(Files.getPosixFilePermissions(files().get(0)))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void directoryThatCannotBeChangedIsNotBelieved() throws IOException {
    startDaemon().keep(PROMOTION);
    // Unlike permissions, this also stops the superuser.
    Files.createDirectories(folder.resolve("owner/obstacle"));

    assertThat(startDaemon().all()).isEmpty();
  }

  @Test
  void directoryThatOthersCanAccessIsNeitherReadNorWritten() throws IOException {
    startDaemon().keep(PROMOTION);
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));

    assertFolderIsUnused("rwx------");
  }

  @Test
  void directoryOfAnotherUserIsNeitherReadNorWritten() throws IOException {
    startDaemon().keep(PROMOTION);
    Files.setOwner(folder, memory.getUserPrincipalLookupService().lookupPrincipalByName("guest"));

    assertFolderIsUnused("it belongs to `guest`");
  }

  private void assertFolderIsUnused(String warning) throws IOException {
    UnconfirmedActivations activations = startDaemon();
    assertThat(activations.all()).isEmpty();
    assertThat(log.toString()).contains(warning);

    Files.delete(files().get(0));
    activations.keep(PROMOTION);
    assertThat(files()).isEmpty();
  }

  @Test
  void clusterThatIsSetUpAnewHasAnotherDirectory(@TempDir Path sites) throws Exception {
    try (TestCluster cluster = new TestCluster(sites, "a", "b")) {
      SiteConfiguration site = cluster.site("a", PeerRole.MEMBER);
      String before = UnconfirmedActivationFiles.folderName(site, "boot");
      assertThat(UnconfirmedActivationFiles.folderName(site, "boot")).isEqualTo(before);

      Files.writeString(site.tls().authority(), "another authority");
      assertThat(UnconfirmedActivationFiles.folderName(site, "boot")).isNotEqualTo(before);
    }
  }
}
