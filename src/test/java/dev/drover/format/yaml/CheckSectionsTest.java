package dev.drover.format.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.format.InputException;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Secrets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckSectionsTest {
  private static Configuration read(String keys) throws InputException {
    return ClusterFileReader.read(
            "nodes: [a]\nresources: [{primitive: web, agent: systemd:web, " + keys + "}]", "c.yaml")
        .configuration();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      checks: {http: "http://127.0.0.1"}               | a named check
      checks: {up: {}}                                 | exactly one of
      checks: {up: {http: localhost}}                  | a URL
      checks: {up: {tcp: "127.0.0.1:99999"}}           | HOST:PORT
      checks: {up: {tcp: "127.0.0.1:1", value: /a}}    | reads a value
      checks: {up: {command: a, intervall: 1s}}        | did you mean `interval`
      checks: {up: {command: a, interval: 0}}          | at least 100ms
      checks: {up: {command: a, attribute: terminate}} | a name of your own
      roles: {promote: a, demote: b}                   | without `query`
      """)
  void rejectsMistakesWithTheirPosition(String keys, String message) {
    assertThatThrownBy(() -> read(keys)).hasMessageContainingAll("c.yaml:2:", message);
  }

  @Test
  void masksOnlyTheToken() throws InputException {
    Configuration configuration = read("checks: {secret: {http: 'http://127.0.0.1', token: abcd}}");
    assertThat(
            CheckConfig.in(Secrets.replace(configuration, Secrets.WITHOUT_METADATA, secret -> "*")))
        .containsExactly(
            new CheckConfig("secret", Map.of("http", "http://127.0.0.1", "token", "*")));
  }
}
