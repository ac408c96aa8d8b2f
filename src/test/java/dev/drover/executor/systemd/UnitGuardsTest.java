package dev.drover.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.executor.process.ProgramRunner.RunningProgram;
import dev.drover.executor.systemd.UnitGuards.Guard;
import dev.drover.model.guard.StartGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnitGuardsTest {
  private static final Map<String, Guard> PEER =
      Map.of("peer.service", new Guard("validator", StartGuard.STATED));

  private static final Map<String, Guard> TIMER =
      Map.of("nightly.timer", new Guard("nightly", StartGuard.STATED));

  @TempDir Path folder;

  private int reloadCount;
  private boolean readsFolder = true;

  /** The drop-ins that systemd has read. */
  private String dropInPaths = "";

  private UnitGuards guards() {
    return new UnitGuards(folder, this::systemctl);
  }

  private Path guardOfPeer() {
    return folder.resolve("peer.service.d").resolve(UnitGuards.FILE_NAME);
  }

  private RunningProgram systemctl(Program program, Consumer<ProgramResult> whenEnded) {
    if (program.command().contains("daemon-reload")) {
      reloadCount++;
      dropInPaths = readsFolder && Files.exists(guardOfPeer()) ? guardOfPeer().toString() : "";
    }
    String paths =
        program.command().contains("nightly.timer") ? "/" + UnitGuards.FILE_NAME : dropInPaths;
    String output =
        program.command().contains("--property=Triggers")
            ? "Triggers=peer.service\n"
            : "LoadState=loaded\nFragmentPath=%s\nDropInPaths=%s\n"
                .formatted(folder.resolve("peer.service"), paths);
    whenEnded.accept(new ProgramResult(EndKind.EXITED, 0, output, "", Duration.ZERO));
    return () -> {};
  }

  @Test
  void reloadsOnlyIfSystemdLacksAGuard() throws IOException {
    guards().replaceAll(PEER, Set.of());
    guards().replaceAll(PEER, Set.of());
    assertThat(reloadCount).isEqualTo(1);

    dropInPaths = "";
    guards().replaceAll(PEER, Set.of());
    assertThat(reloadCount).isEqualTo(2);
  }

  @Test
  void removesOnlyItsOwnFiles() throws IOException {
    guards().replaceAll(PEER, Set.of());
    Path override = Files.createFile(guardOfPeer().resolveSibling("override.conf"));
    assertThat(guards().list()).containsExactly("peer.service");

    guards().replaceAll(Map.of(), Set.of());

    assertThat(guards().list()).isEmpty();
    assertThat(dropInPaths).isEmpty();
    assertThat(override).exists();
  }

  @Test
  void guardsTheJobOfATimerByThePermitsOfThatTimer() throws IOException {
    guards().replaceAll(TIMER, Set.of());

    assertThat(guards().list()).containsExactly("nightly.timer", "peer.service");
    assertThat(guards().listResources()).containsExactly("nightly.timer");
    assertThat(guardOfPeer())
        .content()
        .contains("=|" + StartPermits.standingFileOf(SystemdAgent.DROP_IN_FOLDER, "nightly.timer"));

    guards().replaceAll(Map.of(), Set.of());
    assertThat(guards().list()).isEmpty();
  }

  @Test
  void jobThatIsAResourceHasItsOwnGuardOrNone() throws IOException {
    Map<String, Guard> both = new HashMap<>(TIMER);
    both.putAll(PEER);
    guards().replaceAll(both, Set.of());
    assertThat(guards().listResources()).contains("peer.service");

    guards().replaceAll(TIMER, Set.of("peer.service"));
    assertThat(guardOfPeer()).doesNotExist();
  }

  @Test
  void reportsAGuardThatHasNoEffect() {
    readsFolder = false;
    assertThatThrownBy(() -> guards().replaceAll(PEER, Set.of()))
        .hasMessage("systemd does not read `%s`", guardOfPeer());
  }

  @Test
  void reportsAnAssertionThatBypassesTheGuard() throws IOException {
    Path unit =
        Files.writeString(folder.resolve("peer.service"), "[Unit]\nAssertPathExists=|/etc\n");
    assertThatThrownBy(() -> guards().replaceAll(PEER, Set.of()))
        .hasMessageStartingWith("`AssertPathExists=|/etc` in `%s`", unit);
    assertThat(guardOfPeer()).exists();

    Files.writeString(
        unit, "[Unit]\nAssertHost=|a\nAssertHost=\nAssertPathExists=/etc\nConditionHost=|a\n");
    guards().replaceAll(PEER, Set.of());

    dropInPaths += " " + Files.writeString(folder.resolve("zzz.conf"), "[Unit]\nAssertHost=\n");
    assertThatThrownBy(() -> guards().replaceAll(PEER, Set.of()))
        .hasMessageStartingWith("`AssertHost=`");
  }

  @Test
  void reportsAGuardThatCannotBeWritten() throws IOException {
    Files.createFile(folder.resolve("peer.service.d"));
    assertThatThrownBy(() -> guards().replaceAll(PEER, Set.of()))
        .hasMessageStartingWith("cannot write `%s`", guardOfPeer());
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheDefaultGuardAcceptsAStandingPermit(StartGuard kind) throws IOException {
    guards().replaceAll(Map.of("peer.service", new Guard("validator", kind)), Set.of());

    assertThat(UnitGuards.find(folder, "peer.service")).contains(kind);
    Path standing = StartPermits.standingFileOf(SystemdAgent.DROP_IN_FOLDER, "peer.service");
    assertThat(Files.readString(guardOfPeer()).contains("=|" + standing))
        .isEqualTo(kind == StartGuard.DEFAULT);
    Path explainer = folder.resolve(GuardFiles.explainerName(kind));
    assertThat(explainer).content().contains("drover resource unguard %i");

    guards().replaceAll(Map.of(), Set.of());
    assertThat(explainer).doesNotExist();
  }
}
