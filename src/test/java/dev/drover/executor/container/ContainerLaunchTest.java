package dev.drover.executor.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.container.ContainerLaunch.Policy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerLaunchTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KEPT        | docker-compose -f a.yml up -d
          KEPT        | mkdir -p /data; cd /srv && docker compose up
          KEPT        | docker start -a node
          FROM_FILE   | docker compose down; docker compose up -d
          FROM_FILE   | echo A=1 >.env; docker compose up -d
          FROM_FILE   | /opt/render; docker compose up -d
          FROM_FILE   | docker compose up -d --force-recreate
          FROM_FILE   | docker compose up -d --pull always
          FROM_FILE   | docker compose run node
          FROM_FILE   | docker compose create
          FROM_OPTION | docker run -d --restart always --name node image
          FROM_OPTION | docker create --restart unless-stopped --name node image; docker start node
          NONE        | docker run --restart=no image
          NONE        | docker run image --restart always
          UNKNOWN     | docker run $(cat options) image
          UNKNOWN     | . /etc/settings; docker compose up -d
          """)
  void tellsWhereTheRestartPolicyComesFrom(Policy policy, String script) {
    assertThat(find(script)).extracting(ContainerLaunch::policy).containsOnly(policy);
  }

  @Test
  void createsTheSameContainersWithoutStartingThem() {
    String script = "cd /srv; docker compose -p icon up -d --wait --no-deps --scale a=2 -t 5 a";

    assertThat(String.join(" ", find(script).get(0).createCommand()))
        .isEqualTo("env --chdir=/srv docker compose -p icon up --no-start --no-deps --scale a=2 a");
  }

  private static List<ContainerLaunch> find(String script) {
    return ClientFinder.findLaunches(List.of(List.of("/bin/sh", "-c", script)), Map.of());
  }
}
