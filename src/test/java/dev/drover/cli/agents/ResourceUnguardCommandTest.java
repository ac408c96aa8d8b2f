package dev.drover.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.cli.common.UsageException;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.executor.systemd.UnitGuards;
import dev.drover.executor.systemd.UnitGuards.Guard;
import dev.drover.model.guard.StartGuard;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResourceUnguardCommandTest {
  private static final ProgramRunner SYSTEMCTL =
      (program, whenEnded) -> {
        whenEnded.accept(new ProgramResult(EndKind.EXITED, 0, "", "", Duration.ZERO));
        return () -> {};
      };

  @TempDir Path folder;

  private UnitGuards guards() {
    return new UnitGuards(folder, SYSTEMCTL);
  }

  private String unguard(String unit) throws IOException {
    StringWriter out = new StringWriter();
    ResourceUnguardCommand.unguard(guards(), unit, new PrintWriter(out));
    return out.toString();
  }

  @Test
  void removesTheGuardOfOneUnit() throws IOException {
    guards()
        .replaceAll(
            Map.of(
                "peer.service",
                new Guard("validator", StartGuard.STATED),
                "data.mount",
                new Guard("data", StartGuard.DEFAULT)),
            Set.of());

    assertThat(unguard("peer")).startsWith("peer.service can be started on this machine again");
    assertThat(guards().list()).containsExactly("data.mount");
  }

  @Test
  void namesTheGuardedUnits() throws IOException {
    assertThat(unguard("validator")).contains("no unit is guarded");
    guards()
        .replaceAll(Map.of("peer.service", new Guard("validator", StartGuard.STATED)), Set.of());

    assertThatThrownBy(() -> unguard("validator"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("peer.service");
  }
}
