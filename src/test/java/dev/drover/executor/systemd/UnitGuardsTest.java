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
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnitGuardsTest {
  private static final Map<String, Guard> PEER =
      Map.of("peer.service", new Guard("validator", StartGuard.STATED));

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
    String output =
        "LoadState=loaded\nFragmentPath=%s\nDropInPaths=%s\n"
            .formatted(folder.resolve("peer.service"), dropInPaths);
    whenEnded.accept(new ProgramResult(EndKind.EXITED, 0, output, "", Duration.ZERO));
    return () -> {};
  }

  @Test
  void reloadsOnlyIfSystemdLacksAGuard() throws IOException {
    guards().replaceAll(PEER);
    guards().replaceAll(PEER);
    assertThat(reloadCount).isEqualTo(1);

    dropInPaths = "";
    guards().replaceAll(PEER);
    assertThat(reloadCount).isEqualTo(2);
  }

  @Test
  void removesOnlyItsOwnFiles() throws IOException {
    guards().replaceAll(PEER);
    Path override = Files.createFile(guardOfPeer().resolveSibling("override.conf"));
    assertThat(guards().list()).containsExactly("peer.service");

    guards().replaceAll(Map.of());

    assertThat(guards().list()).isEmpty();
    assertThat(dropInPaths).isEmpty();
    assertThat(override).exists();
  }

  @Test
  void reportsAGuardThatHasNoEffect() {
    readsFolder = false;
    assertThatThrownBy(() -> guards().replaceAll(PEER))
        .hasMessage("systemd does not read `%s`", guardOfPeer());
  }

  @Test
  void reportsAnAssertionThatBypassesTheGuard() throws IOException {
    Path unit =
        Files.writeString(folder.resolve("peer.service"), "[Unit]\nAssertPathExists=|/etc\n");
    assertThatThrownBy(() -> guards().replaceAll(PEER))
        .hasMessageStartingWith("`AssertPathExists=|/etc` in `%s`", unit);
    assertThat(guardOfPeer()).exists();

    Files.writeString(
        unit, "[Unit]\nAssertHost=|a\nAssertHost=\nAssertPathExists=/etc\nConditionHost=|a\n");
    guards().replaceAll(PEER);

    dropInPaths += " " + Files.writeString(folder.resolve("zzz.conf"), "[Unit]\nAssertHost=\n");
    assertThatThrownBy(() -> guards().replaceAll(PEER)).hasMessageStartingWith("`AssertHost=`");
  }

  @Test
  void reportsAGuardThatCannotBeWritten() throws IOException {
    Files.createFile(folder.resolve("peer.service.d"));
    assertThatThrownBy(() -> guards().replaceAll(PEER))
        .hasMessageStartingWith("cannot write `%s`", guardOfPeer());
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheDefaultGuardAcceptsAStandingPermit(StartGuard kind) throws IOException {
    guards().replaceAll(Map.of("peer.service", new Guard("validator", kind)));

    assertThat(UnitGuards.find(folder, "peer.service")).contains(kind);
    Path standing = StartPermits.standingFileOf(SystemdAgent.DROP_IN_FOLDER, "peer.service");
    assertThat(Files.readString(guardOfPeer()).contains("=|" + standing))
        .isEqualTo(kind == StartGuard.DEFAULT);
    Path explainer = folder.resolve(GuardFiles.explainerName(kind));
    assertThat(explainer).content().contains("drover resource unguard %i");

    guards().replaceAll(Map.of());
    assertThat(explainer).doesNotExist();
  }
}
