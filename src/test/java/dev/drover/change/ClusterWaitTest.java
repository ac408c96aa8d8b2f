package dev.drover.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.plan.DefeatedRequest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what {@code --wait} makes of a status. */
class ClusterWaitTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          activeOn: {a: started}                               | true  | app runs on a
          activeOn: {a: started}, flags: [blocked]             | true  | app runs on a
          activeOn: {a: started}, flags: [failed, blocked]     | false | app has failed on a, and is blocked: see `drover status`
          activeOn: {a: started}, flags: [failed, unmanaged]   | false | app has failed on a: see `drover status`
          activeOn: {a: started, b: started}, flags: [blocked] | false | app is active on a, b, and is blocked: see `drover status`
          activeOn: {c: started}                               | false | app was last seen on c, which is lost: see `drover status`
          activeOn: {a: started}, targetRole: stopped          | false | app runs on a
          targetRole: stopped                                  | true  | app is stopped
          role: stopped                                        | false | app does not run: see `drover status`
          """)
  void succeedsOnlyIfResourceIsKnownToBeAsConfigured(
      String resource, boolean isAsConfigured, String line) throws InputException {
    String status =
        """
        nodes: [{name: a, online: true}, {name: b, online: true}, {name: c, online: false, unclean: lost}]
        resources: [{name: app, kind: primitive, %s}]
        """
            .formatted(resource);
    ClusterWait.Outcome outcome =
        ClusterWait.outcome(
            YamlNodes.asMap(YamlTreeReader.parse(status, new ProblemCollector("status"))),
            Set.of("app"));
    assertThat(outcome.lines()).containsExactly(line);
    assertThat(outcome.isAsConfigured()).isEqualTo(isAsConfigured);
  }

  /** Otherwise the wait for a stop that a hold prevents would last until its timeout. */
  @Test
  void changeWithAnUnknownPreviewHasMadeTheDefeatedRequestsOfItsSubjects() {
    ConfigurationChange.Result change =
        new ConfigurationChange.Result(
            0,
            ConfigurationChange.Status.APPLIED,
            "",
            "",
            ChangeEffect.unknown("the time is over").preview(),
            List.of(),
            Set.of("app"),
            new ConfigurationStore.ConfigurationText("cluster.yaml", ""));

    assertThat(change.hasMade(defeatedStop("app"))).isTrue();
    assertThat(change.hasMade(defeatedStop("other"))).isFalse();
  }

  private static DefeatedRequest defeatedStop(String resource) {
    return new DefeatedRequest(DefeatedRequest.Kind.STOP, resource, "a", List.of(resource), "");
  }
}
