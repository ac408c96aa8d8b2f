package dev.drover.executor.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.container.ContainerClient.Named;
import dev.drover.executor.container.ContainerClient.Project;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which containers a command starts, and how their engine is reached. */
class ClientFinderTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '^',
      textBlock =
          """
          docker run --name a img                            => docker: new a
          /usr/bin/podman run --rm --name=a img              => /usr/bin/podman: new a
          nerdctl -n chain container run -it --name a img    => nerdctl -n chain: new a
          docker -H unix:///s run -e A=b -p80:80 --name a i  => docker -H unix:///s: new a
          docker run --init --name a img --name Validator    => docker: new a
          docker run --rm -v /a:/b img --name Validator      => docker: unnamed
          docker run --name "$(hostname -s)" img             => docker: unnamed
          docker run -d --name a img                         => docker: new a
          docker start -a a                                  => docker: existing a
          docker start --attach a                            => docker: existing a
          docker start -a a || docker run --name a img       => docker: existing a, docker: existing a
          docker rm -f a; docker run --name a img            => docker: new a
          docker start a && exec docker logs -f a            => docker: existing a
          n=a; exec docker run --name "$n" img >/log 2>&1    => docker: new a
          docker run $OPTIONS img                            => docker: new fromVariable
          DOCKER_HOST=h docker start -a a                    => env DOCKER_HOST=h docker: existing a
          sudo -u docker docker start -a a                   => sudo -u docker docker: existing a
          flock /lock docker start -a a                      => docker: existing a
          bash -ec 'docker start -a a'                       => docker: existing a
          su app -c 'podman start -a a'                      => : existing a
          . /etc/default/a; docker start -a a                => : existing a
          docker start -a $UNKNOWN                           => : existing $UNKNOWN
          docker compose -f x.yml up -t 5 web                => docker: docker compose -f x.yml ps -q [web]
          cd /a && podman-compose up                         => env --chdir=/a podman: env --chdir=/a podman-compose ps -q []
          docker start db; exec app                          =>
          docker logs -f a                                   =>
          docker exec a run                                  =>
          echo docker run img                                =>
          dockerd --log-level info                           =>
          sh -c "$LOOP"                                      =>
          """)
  void findsClientsInScript(String script, String expected) {
    Map<String, String> variables =
        Map.of("OPTIONS", "--rm --name fromVariable", "LOOP", "sh -c \"$LOOP\"");
    assertThat(describe(ClientFinder.find(List.of(), List.of("/bin/sh", "-c", script), variables)))
        .isEqualTo(expected == null ? "" : expected);
  }

  @Test
  void containerOfPreparationCountsOnlyIfMainCommandFollowsIt() {
    List<List<String>> preparations = List.of(List.of("docker", "start", "a"));
    assertThat(describe(ClientFinder.find(preparations, List.of("docker", "wait", "a"), Map.of())))
        .isEqualTo("docker: existing a");
    assertThat(ClientFinder.find(preparations, List.of("/usr/bin/app"), Map.of())).isEmpty();
  }

  private static String describe(List<ContainerClient> clients) {
    return clients.stream()
        .map(client -> String.join(" ", client.engine()) + ": " + describeSelector(client))
        .collect(Collectors.joining(", "));
  }

  private static String describeSelector(ContainerClient client) {
    if (client.selector() instanceof Named named) {
      return (named.blocksNextRun() ? "new " : "existing ") + named.name();
    }
    return client.selector() instanceof Project project
        ? String.join(" ", project.listCommand()) + " " + project.services()
        : "unnamed";
  }
}
