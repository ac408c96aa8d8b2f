package dev.drover.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.model.status.UnitStarter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitStarterFinderTest {
  /**
   * Returns the starters of {@code peer.service}.
   *
   * @param units the properties of each unit, separated by semicolons
   */
  private static List<String> find(Map<String, String> units, String... enabled) {
    ProgramRunner systemctl =
        (program, whenEnded) -> {
          List<String> command = program.command();
          String output =
              command.subList(command.indexOf("--") + 1, command.size()).stream()
                  .map(unit -> "Names=%s;LoadState=loaded;%s;".formatted(unit, units.get(unit)))
                  .collect(Collectors.joining(";"))
                  .replace(';', '\n');
          whenEnded.accept(new ProgramResult(EndKind.EXITED, 0, output, "", Duration.ZERO));
          return () -> {};
        };
    CompletableFuture<Optional<List<UnitStarter>>> found = new CompletableFuture<>();
    new UnitStarterFinder(systemctl)
        .find(List.of("peer.service"), Set.of(enabled), found::complete);
    return found.join().orElseThrow().stream().map(UnitStarter::describeStarter).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "WantedBy, Wants=",
    "RequiredBy, Requires=",
    "BoundBy, BindsTo=",
    "UpheldBy, Upholds=",
    "OnFailureOf, OnFailure=",
    "OnSuccessOf, OnSuccess=",
    "TriggeredBy, trigger"
  })
  void namesEachKindOfDependency(String property, String label) {
    assertThat(find(Map.of("peer.service", property + "=x.path", "x.path", "ActiveState=active")))
        .containsExactly("x.path (" + label + ")");
  }

  @ParameterizedTest
  @CsvSource({
    "ActiveState=inactive;WantedBy=multi-user.target, true",
    "ActiveState=inactive;TriggeredBy=x.timer, true",
    "ActiveState=active;Requires=peer.service, true",
    "ActiveState=active;RequiredBy=peer.service, true",
    "ActiveState=active;PartOf=peer.service;RequiredBy=peer.service;WantedBy=sockets.target, true",
    "ActiveState=inactive, false",
    "ActiveState=inactive;LoadState=masked;WantedBy=multi-user.target, false",
    "ActiveState=active;BindsTo=peer.service;WantedBy=peer.service, false"
  })
  void namesOnlyWhatMayRunWithoutTheUnit(String properties, boolean isNamed) {
    assertThat(find(Map.of("peer.service", "WantedBy=x.service", "x.service", properties)))
        .hasSize(isNamed ? 1 : 0);
  }

  @Test
  void leavesTheTargetOfAnEnabledUnitToTheCheckOfTheBoot() {
    Map<String, String> units =
        Map.of("peer.service", "WantedBy=x.target", "x.target", "ActiveState=active");
    assertThat(find(units)).containsExactly("x.target (Wants=)");
    assertThat(find(units, "peer.service")).isEmpty();
  }

  @Test
  void guardedUnitHasNoStarters() {
    String peer =
        "WantedBy=x.service;DropInPaths=/etc/systemd/system/peer.service.d/" + UnitGuards.FILE_NAME;
    assertThat(find(Map.of("peer.service", peer, "x.service", "ActiveState=active"))).isEmpty();
  }
}
