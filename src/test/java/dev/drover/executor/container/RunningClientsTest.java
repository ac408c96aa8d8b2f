package dev.drover.executor.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.container.ContainerClient.Named;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which processes count as clients of an engine, and what is kept of their arguments. */
class RunningClientsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          docker run --rm -e "PASSWORD=a b" --name report image | docker run --name=report
          /tmp/other/docker run -t --name a image | docker run -t --name=a
          podman run --rm -e TOKEN=secret example.org/report:1 --all | podman run example.org/report:1
          docker start -a report | docker run --name=report
          /usr/bin/python3 /usr/bin/docker-compose run --rm reporter | docker compose run
          """)
  void summaryHasOnlyWhatSelectsTheContainer(String commandLine, String summary) {
    assertThat(RunningClients.summarize(List.of(commandLine))).containsExactly(summary);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "sleep 5",
        "docker pull image",
        "docker run -d image",
        "docker logs -f db",
        "docker compose up",
        "docker -H tcp://192.0.2.1 run --name a image"
      })
  void otherProcessesAreNoClients(String commandLine) {
    assertThat(RunningClients.summarize(List.of(commandLine))).isEmpty();
  }

  @Test
  void unnamedClientOfComposeSelectsOnlyOneOffContainers() {
    assertThat(RunningClients.read("docker compose run"))
        .map(ContainerClient::selector)
        .containsExactly(new ContainerClient.OneOff());
  }

  @Test
  void clientOfSudoIsReachedThroughSudo() {
    List<String> summaries =
        RunningClients.summarize(
            List.of("sudo -E docker run --name report image", "docker run --name report image"));

    assertThat(summaries.stream().flatMap(summary -> RunningClients.read(summary).stream()))
        .containsExactly(
            new ContainerClient(
                List.of("sudo", "-n", "docker"), new Named("report", true), false, true));
  }
}
