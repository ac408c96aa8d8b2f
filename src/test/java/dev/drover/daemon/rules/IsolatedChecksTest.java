package dev.drover.daemon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.model.fact.AdvisedTimeout;
import dev.drover.model.fact.MissingAgent;
import dev.drover.model.fact.MissingSecretFile;
import dev.drover.model.fact.MountedAtBoot;
import dev.drover.model.fact.ParameterMistake;
import dev.drover.model.fact.ReportedUnit;
import dev.drover.model.fact.ShellDependentMount;
import dev.drover.model.fact.SignerRestartPolicy;
import dev.drover.model.fact.StartsAtBoot;
import dev.drover.model.fact.UnfencedDrbd;
import dev.drover.model.fact.Voters;
import dev.drover.model.fact.WithoutReach;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.ConfigurationChecks.Result;
import dev.drover.state.ClusterStateSnapshot;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IsolatedChecksTest {
  private static final Instant NOW = Instant.parse("2026-05-04T10:00:00Z");
  private static final List<Object> REPORTED =
      List.of(
          new Voters(List.of("a", "b"), List.of(), false),
          new WithoutReach("a"),
          new AdvisedTimeout("web", "start", 900_000),
          new MissingAgent("web", "a", ""),
          new MissingSecretFile("web", "a", "password"),
          new ShellDependentMount("web", "a", "the service `db` mounts /data at /data"),
          new SignerRestartPolicy("web", "a", "the service `node` has `restart: always`"),
          new MountedAtBoot("web", "a", "/etc/fstab mounts /dev/sdb1 at /srv"),
          new UnfencedDrbd("web", "a", "the DRBD resource `r0` lacks the handler"),
          new ParameterMistake("web", "port", true, ""),
          new ReportedUnit("web", "b", "oneshot", false, "run", "", 900_000),
          new StartsAtBoot("web", "b", "systemctl disable web"));

  @Test
  void findsTheSameAsChecksInTheDaemon(@TempDir Path folder) throws Exception {
    String text = "nodes: [a, b]\nresources: [{primitive: web, agent: \"systemd:web\"}]";
    ClusterStateSnapshot snapshot =
        new ClusterStateSnapshot(
            0,
            0,
            "c.yaml",
            text,
            List.of(),
            0,
            Map.of(),
            ClusterStateSnapshot.empty().status(),
            List.of(),
            List.of(),
            null,
            null);
    TransitionPlanner planner = SchedulerLoader.create(Path.of("rules"))::decideWithAgentCalls;
    AtomicInteger loads = new AtomicInteger();
    PlannerLoader loader =
        new PlannerLoader(
            folder,
            rules -> {
              loads.incrementAndGet();
              return planner;
            },
            new DaemonLogger(new PrintWriter(Writer.nullWriter())));
    Path output = folder.resolve("output");
    // A second process would find no file.
    List<String> command = List.of("sh", "-c", "cat \"$0\" && rm \"$0\"", output.toString());
    IsolatedChecks process = new IsolatedChecks(command, NOW);
    ConfigurationChecks withReports = process.add(snapshot, REPORTED);
    ConfigurationChecks withoutReports = process.add(snapshot, List.of());
    Files.writeString(
        output, "a warning\n" + IsolatedChecks.answer(process.encodeRequests(), loader));

    Result isolated = withReports.run(REPORTED);

    assertThat(loads).hasValue(1);
    assertThat(withoutReports.run(List.of()).findings())
        .noneMatch(finding -> isolated.checksOfReports().contains(finding.check()));
    Result expected =
        planner.plan(RulesTrial.readState(snapshot), NOW).decision().checks().run(REPORTED);
    assertThat(isolated.findings())
        .containsExactlyInAnyOrderElementsOf(expected.findings())
        .anyMatch(finding -> expected.checksOfReports().contains(finding.check()));
    assertThat(isolated.checks()).isEqualTo(expected.checks());
  }
}
