package dev.drover.executor.signer;

import static dev.drover.executor.signer.StandInClient.open;
import static dev.drover.model.signer.DatabaseLayout.COMETBFT;
import static dev.drover.model.signer.DatabaseLayout.ICON;
import static dev.drover.model.status.DatabaseUse.CLOSED;
import static dev.drover.model.status.DatabaseUse.CONFIRMED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.executor.AgentCall;
import dev.drover.executor.signer.DatabaseInspector.Inspection;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.signer.DatabaseLayout;
import dev.drover.model.status.DatabaseUse;
import dev.drover.model.task.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Looks at real processes that keep the files of the real clients open. */
@Tag(TestLevel.REAL)
class LocalDatabaseInspectorTest {
  private static final String FOLLOWER = "follower";

  @TempDir Path folder;
  private final List<StandInClient> clients = new ArrayList<>();
  private Path data;
  private Path copy;

  /** Links to the test's own processes in {@code /proc}, so that no others are read. */
  private Path processes;

  @BeforeEach
  void createFolders() throws IOException {
    data = Files.createDirectories(folder.resolve("chains/my data")).toRealPath();
    copy = data.resolveSibling("copy");
    processes = Files.createDirectory(folder.resolve("proc"));
    Files.createSymbolicLink(processes.resolve("self"), Path.of("/proc/self"));
  }

  @AfterEach
  void stopClientsAndRemoveTheirLinks() throws IOException {
    clients.forEach(StandInClient::close);
    try (Stream<Path> entries = Files.walk(processes)) {
      for (Path link : entries.filter(Files::isSymbolicLink).toList()) {
        Files.delete(link);
      }
    }
  }

  private StandInClient start(String resource, String wrapper, String script) throws IOException {
    StandInClient client = new StandInClient(resource, wrapper, script);
    clients.add(client);
    Files.createSymbolicLink(entryOf(client), Path.of("/proc", Long.toString(client.pid())));
    return client;
  }

  private StandInClient startFollower(String script) throws IOException {
    return start(FOLLOWER, "", script);
  }

  private Path entryOf(StandInClient client) {
    return processes.resolve(Long.toString(client.pid()));
  }

  /** Starts a follower that sees a directory at another path, as in a container. */
  private void startInNamespace(DatabaseLayout layout, Path mounted, Path target) throws Exception {
    assumeTrue(new ProcessBuilder("unshare", "--mount", "true").start().waitFor() == 0);
    Files.createDirectories(mounted);
    Files.createDirectories(target);
    start(
        FOLLOWER,
        "unshare --mount",
        "mount --bind '%s' '%s'\n%s".formatted(mounted, target, open(layout, target)));
  }

  private Inspection inspect(DatabaseLayout layout, Path directory) {
    Duration time = Duration.ofSeconds(10);
    AgentId agent = AgentId.parse("ocf:test:service");
    AgentCall monitor =
        new AgentCall(agent, FOLLOWER, Task.MONITOR, time, time, Map.of(), Map.of());
    return new LocalDatabaseInspector(processes, new OpaqueServices())
        .of(monitor, new DataDirectory(directory.toString(), layout));
  }

  private DatabaseUse find(DatabaseLayout layout, Path directory) {
    return inspect(layout, directory).run().join();
  }

  private static DatabaseUse in(Path directory) {
    return DatabaseUse.elsewhere(directory.toString());
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheDirectoryOfTheDatabaseItselfPasses(DatabaseLayout layout) throws IOException {
    startFollower(open(layout, data));

    assertThat(find(layout, data)).isEqualTo(CONFIRMED);
    assertThat(find(layout, Files.createSymbolicLink(folder.resolve("link"), data)))
        .isEqualTo(CONFIRMED);
    assertThat(List.of(copy, data.getParent(), data.resolve("7e055e"), folder))
        .allSatisfy(other -> assertThat(find(layout, other)).isEqualTo(in(data)));
  }

  @ParameterizedTest
  @EnumSource
  void anotherClientInTheDirectoryConfirmsNothing(DatabaseLayout layout) throws IOException {
    start("other", "", open(layout, data));
    StandInClient idle = startFollower("true");
    assertThat(find(layout, data)).isEqualTo(CLOSED);

    Files.delete(entryOf(idle));
    startFollower(open(layout, copy));
    assertThat(find(layout, data)).isEqualTo(in(copy));
    assertThat(find(layout, data.getParent())).isEqualTo(in(copy));
  }

  @Test
  void copyOfHardLinksIsAnotherDatabase() throws IOException {
    start("other", "", open(ICON, data));
    startFollower("cp -al '%s' '%s'\n%s".formatted(data, copy, open(ICON, copy)));

    assertThat(find(ICON, data)).isEqualTo(in(copy));
  }

  @Test
  void readingTheFilesOrWritingBesideThemIsNotEnough() throws IOException {
    start("other", "", open(COMETBFT, data));
    startFollower("exec 3<'%1$s/blockstore.db/LOG' 4>'%1$s/client.log'".formatted(data));

    assertThat(find(COMETBFT, data)).isEqualTo(CLOSED);
  }

  @Test
  void secondDatabaseOfTheFollowerLeavesItsBlocksInDoubt() throws IOException {
    startFollower(open(ICON, data) + "\n" + open(ICON, copy));

    assertThat(find(ICON, data)).isEqualTo(in(copy));
  }

  @Test
  void databaseMayBeALinkOrASingleFile() throws IOException {
    Files.createSymbolicLink(data.resolve("blockstore.db"), Files.createDirectory(copy));
    StandInClient linked = startFollower(open(COMETBFT, data));
    assertThat(find(COMETBFT, data)).isEqualTo(CONFIRMED);

    Files.delete(entryOf(linked));
    startFollower("exec 3>'%s/blockstore.db'".formatted(copy));
    assertThat(find(COMETBFT, copy)).isEqualTo(CONFIRMED);
  }

  @Test
  void eachRunSeesTheReplacementOfTheProcessOrOfTheDirectory() throws IOException {
    Inspection inspection = inspect(ICON, data);
    StandInClient first = startFollower(open(ICON, data));
    assertThat(inspection.run().join()).isEqualTo(CONFIRMED);

    Files.move(data, copy);
    assertThat(inspection.run().join()).isEqualTo(in(copy));

    Files.delete(entryOf(first));
    startFollower(open(ICON, data));
    assertThat(inspection.run().join()).isEqualTo(CONFIRMED);
  }

  @ParameterizedTest
  @EnumSource
  void directoryIsRecognizedInAnotherMountNamespace(DatabaseLayout layout) throws Exception {
    startInNamespace(layout, data, folder.resolve("goloop/data"));

    assertThat(find(layout, data)).isEqualTo(CONFIRMED);
    assertThat(find(layout, data.getParent()).isMismatch()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void equalPathInAnotherMountNamespaceIsAnotherDirectory(DatabaseLayout layout) throws Exception {
    start("other", "", open(layout, data));
    startInNamespace(layout, copy, data);

    assertThat(find(layout, data)).isEqualTo(DatabaseUse.elsewhere(data + " of its container"));
  }

  @Test
  void followerWithoutItsMarkIsTheOnlyClientOrUnknown() throws IOException {
    assertThat(find(ICON, data).kind()).isEqualTo(DatabaseUse.Kind.UNKNOWN);

    start("", "", open(ICON, data));
    assertThat(find(ICON, data)).isEqualTo(CONFIRMED);
    assertThat(find(ICON, copy)).isEqualTo(CLOSED);

    start("", "", open(ICON, copy));
    assertThat(find(ICON, data).detail()).contains("several clients");
  }

  @Test
  void missingDirectoryIsNamedIfTheClientIsNotFound() throws IOException {
    assertThat(find(ICON, data.resolveSibling("mistyped")))
        .isEqualTo(DatabaseUse.unknown("the daemon finds no such directory"));
  }

  @Test
  void filesThatCannotBeReadAreNoMismatch() throws IOException {
    Path entry = entryOf(startFollower(open(ICON, copy)));
    Path real = Files.readSymbolicLink(entry);
    Files.delete(entry);
    Files.createDirectory(entry);
    for (String name : List.of("stat", "environ", "cgroup")) {
      Files.createSymbolicLink(entry.resolve(name), real.resolve(name));
    }
    // Permissions would not keep root from listing it.
    Files.createFile(entry.resolve("fd"));

    assertThat(find(ICON, data))
        .isEqualTo(DatabaseUse.unknown("the daemon may not read the open files of its processes"));
  }
}
