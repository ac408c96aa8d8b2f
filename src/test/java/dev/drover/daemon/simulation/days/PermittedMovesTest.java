package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.days.PermittedMoves.Node;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PermittedMovesTest {
  private static final String CLUSTER =
      """
      options: {placement-strategy: utilization}
      nodes:
        ash: {utilization: {memory: 32}}
        elm: {utilization: {memory: 32}}
      resources:
        - {primitive: api, agent: "systemd:api", utilization: {memory: 30}, options: {%s}}
        - {primitive: db, agent: "systemd:db", utilization: {memory: %d}, options: {%s}}
      constraints: [%s]
      """;

  private static final Node HOST = new Node("ash", true, Set.of("api"), Set.of());
  private static final Node WITHOUT_DB = new Node("elm", true, Set.of(), Set.of("db"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | ''                            | 30 | ''              | ''
          true  | ''                            | 30 | priority: 1     | ''
          false | priority: 1                   | 30 | ''              | ''
          false | ''                            | 2  | ''              | ''
          false | ''                            | 33 | ''              | ''
          false | ''                            | 30 | critical: false | ''
          false | resource-stickiness: INFINITY | 30 | ''              | ''
          false | ''                            | 30 | ''              | {locate: api, on: ash, score: INFINITY}
          false | ''                            | 30 | ''              | {locate: api, on: elm, score: -INFINITY}
          true  | priority: 1                   | 2  | ''              | {colocate: db, with: api, score: -INFINITY}
          false | ''                            | 2  | ''              | {colocate: db, with: api, score: -INFINITY, influence: false}
          """)
  void configurationDecidesWhetherTheServiceMakesRoom(
      boolean isPermitted, String ofApi, int memory, String ofDb, String constraint)
      throws Exception {
    assertThat(permits(CLUSTER.formatted(ofApi, memory, ofDb, constraint), HOST, WITHOUT_DB))
        .isEqualTo(isPermitted);
  }

  @Test
  void moveIsNeedlessIfTheOtherResourceRunsOrHasANodeOrTheServiceHasNone() throws Exception {
    String file = CLUSTER.formatted("", 30, "", "");

    assertThat(permits(file, HOST, new Node("elm", true, Set.of("db"), Set.of()))).isFalse();
    assertThat(permits(file, HOST, new Node("elm", true, Set.of(), Set.of()))).isFalse();
    assertThat(permits(file, HOST, new Node("elm", false, Set.of(), Set.of()))).isFalse();
  }

  @Test
  void heldServiceFollowsADependentThatMustBeWithIt() throws Exception {
    String file =
        CLUSTER.formatted(
            "resource-stickiness: INFINITY", 2, "", "{colocate: db, with: api, score: INFINITY}");
    Node failed = new Node("ash", true, Set.of("api"), Set.of("db"));

    assertThat(permits(file, failed, new Node("elm", true, Set.of(), Set.of()))).isTrue();
  }

  private static boolean permits(String file, Node... nodes) throws Exception {
    Configuration configuration = ClusterFileReader.read(file, "cluster.yaml").configuration();
    return new PermittedMoves(configuration, "api", List.of(nodes))
        .findBeneficiary("ash")
        .isPresent();
  }
}
