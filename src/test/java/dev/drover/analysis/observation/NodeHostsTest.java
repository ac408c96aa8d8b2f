package dev.drover.analysis.observation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.ShellCommand;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeHostsTest {
  private static final NodeHosts HOSTS = new NodeHosts(Map.of("b", "192.0.2.2"));

  private static Remedy atHosts(Remedy remedy) {
    return HOSTS.applyTo(ClusterProblem.error(ProblemId.NODE_SILENT, "b", "", remedy)).remedy();
  }

  @Test
  void onlySshGetsTheHost() {
    Remedy remedy =
        RemedyKind.ASK_WHY
            .of("b")
            .followedBy(RemedyKind.START_DAEMON.of("b"))
            .followedBy(RemedyKind.START_DAEMON.of("worker"));

    assertThat(ShellCommand.of(atHosts(remedy)))
        .isEqualTo(
            "drover why b && ssh 192.0.2.2 systemctl start drover && ssh worker systemctl start drover");
  }

  @Test
  void noAdviceCallsANodeByItsHost() {
    assertThat(Stream.of(RemedyKind.values()).map(kind -> atHosts(kind.of("b")).advice()))
        .noneMatch(advice -> advice.contains("192.0.2.2"));
  }
}
