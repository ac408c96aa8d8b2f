package dev.drover.model.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.yaml.ClusterFileReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientEndpointTest {
  @Test
  void optionOfAGroupCountsOnceAndThatOfAnotherServiceNotAtAll() throws Exception {
    String file =
        """
        nodes: [a, b]
        resources:
          - group: site
            options: {x-drover-answers-at: "192.0.2.10:80"}
            members: [{primitive: web, agent: "systemd:web"}, {primitive: app, agent: "systemd:app"}]
          - {primitive: db, agent: "systemd:db", options: {x-drover-answers-at: "192.0.2.11:5432"}}
        """;
    Configuration configuration = ClusterFileReader.read(file, "c.yaml").configuration();

    assertThat(ClientEndpoint.of(List.of("web", "app"), configuration))
        .containsExactly(new ClientEndpoint("site", "192.0.2.10:80"));
  }
}
