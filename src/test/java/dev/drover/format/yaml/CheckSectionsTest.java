package dev.drover.format.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.format.InputException;
import dev.drover.format.configuration.CheckEndpoint;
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
          checks: {up: {http: "http://a:b@c/"}}            | set `user` and `password`
          checks: {up: {http: "http://a:99999/"}}          | a port of at most 65535
          checks: {up: {http: "http://a/b c"}}             | percent-encoded
          checks: {up: {command: a, user: b}}              | only with `http`
          checks: {up: {command: a, passes: 0}}            | an integer from 1
          checks: {up: {http: "http://a", ca-file: /a}}    | begins with https://
          checks: {up: {http: "https://a", ca-file: a}}    | absolute path
          checks: {up: {http: "http://a", password: a}}    | only with `user`
          checks: {up: {http: "http://a", user: a, token: b}}            | only one of
          checks: {up: {http: "http://a", status: [200, 399-300]}}       | statuses from 200 to 599
          checks: {up: {http: "http://a", token: "secret-file:a"}}       | before an absolute path
          checks: {up: {http: "http://a", user: "secret-file:/a"}}       | before an absolute path
          checks: {up: {http: "http://a", headers: {Content-Length: 1}}} | Drover sets this one
          checks: {up: {http: "http://a", headers: {A: "b\\nC: d"}}}      | one line of ASCII
          checks: {up: {http: "http://a", headers: [a]}}                 | headers as a map
          roles: {promote: a, demote: b}                   | without `query`
          """)
  void rejectsMistakesWithTheirPosition(String keys, String message) {
    assertThatThrownBy(() -> read(keys)).hasMessageContainingAll("c.yaml:2:", message);
  }

  @Test
  void acceptsUnderscoresInHostNames() throws InputException {
    assertThat(
            CheckConfig.in(read("checks: {a: {http: 'http://my_host/x'}, b: {tcp: 'my_db:5432'}}")))
        .extracting(check -> CheckEndpoint.of(check).host())
        .containsExactly("my_host", "my_db");
  }

  @Test
  void convertsAMapToJsonWithItsTypes() throws InputException {
    String post =
        "{jsonrpc: '2.0', id: 1, method: 'a\"b', params: [latest, false, '7', ~, 0x1, '']}";
    assertThat(CheckConfig.in(read("checks: {up: {http: 'http://a', post: " + post + "}}")))
        .extracting(check -> check.requestBody().orElseThrow())
        .containsExactly(
            """
            {"jsonrpc": "2.0", "id": 1, "method": "a\\"b", \
            "params": ["latest", false, "7", null, "0x1", ""]}\
            """);
  }

  @Test
  void writesWhatItHasRead() throws InputException {
    Configuration configuration =
        read(
            "checks: {up: {http: 'https://a', headers: {X-Key: k, Accept: a/b}, status: [200-299, 401],"
                + " post: {id: 1}, user: u, password: p, ca-file: /a, server-name: b, passes: 2}}");
    String written = ClusterFileWriter.write(configuration);
    assertThat(CheckConfig.in(ClusterFileReader.read(written, "c.yaml").configuration()))
        .containsExactlyElementsOf(CheckConfig.in(configuration).toList());
  }

  @Test
  void masksWholeCommandsPasswordsAndHeaders() throws InputException {
    Configuration configuration =
        read(
            """
            checks: {a: {command: "curl -u ann:hidden1 http://a"}, b: {command: "mysqladmin -phidden2 ping"},
              c: {http: "http://a", user: ann, password: hidden3, headers: {X-Auth: hidden4, Host: shop}}},
              roles: {promote: "redis-cli -a hidden5 x", demote: "y hidden6", query: "z hidden7"}\
            """);
    assertThat(
            ClusterFileWriter.write(
                Secrets.replace(configuration, Secrets.WITHOUT_METADATA, secret -> Secrets.MASK)))
        .doesNotContain("hidden")
        .contains("user: ann", "Host: shop");
    assertThat(Secrets.isMasked("drover-check.a.command", Secrets.MASK)).isTrue();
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
