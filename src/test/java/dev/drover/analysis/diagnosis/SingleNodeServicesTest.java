package dev.drover.analysis.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.local.AutostartFinder;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.Autostarts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SingleNodeServicesTest {
  private static final String FILE =
      """
      nodes: [a, b]
      options: {fencing-enabled: false}
      resources:
        - {primitive: db, agent: "systemd:%s"}
      """;

  private static final String PROPERTIES =
      """
      Type=%1$s
      ExecStart={ path=%2$s ; argv[]=%2$s ; ignore_errors=no ; pid=0 ; code=(null) ; status=0/0 }
      Names=%3$s
      ConsistsOf=%4$s
      UnitFileState=enabled
      """;

  @TempDir Path initScripts;

  @ParameterizedTest
  @CsvSource({
    "postgresql.service, oneshot, /bin/true, postgresql@15-main.service, true",
    "db.service, oneshot, /usr/bin/true, db-server.service, true",
    "db.service, oneshot, /usr/bin/prepare, db@main.service, true",
    "db.target, '', '', db-server.service, true",
    "db.service, oneshot, /usr/bin/launch, exporter.service, false",
    "db.service, oneshot, /bin/true, '', false",
    "db.service, simple, /usr/bin/db, db@helper.service, false"
  })
  void enabledUmbrellaIsReportedDespiteItsGuard(
      String unit, String type, String program, String part, boolean isReported) throws Exception {
    Configuration configuration =
        ClusterFileReader.read(FILE.formatted(unit), "c.yaml").configuration();
    String output = PROPERTIES.formatted(type, program, unit, part);
    ProgramRunner systemctl =
        (query, whenEnded) -> {
          whenEnded.accept(new ProgramResult(EndKind.EXITED, 0, output, "", Duration.ZERO));
          return () -> {};
        };
    CompletableFuture<Optional<Autostarts>> answer = new CompletableFuture<>();

    new AutostartFinder(systemctl, initScripts).find(List.of(unit), answer::complete);

    Autostarts found = answer.join().orElseThrow().limitedTo(Set.of(unit));
    assertThat(SingleNodeServices.startedAtBoot(configuration, Map.of("b", found)))
        .hasSize(isReported ? 1 : 0);
  }
}
