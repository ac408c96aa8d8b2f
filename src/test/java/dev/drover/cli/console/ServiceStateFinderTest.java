package dev.drover.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ServiceStateFinderTest {
  private static final String ON_A = "'activeOn': {'a': 'started'}";
  private static final String STOPPED = "'role': 'stopped'";
  private static final String PRIMARY = primitive("db:0", "'activeOn': {'b': 'promoted'}");
  private static final String REPLICA = primitive("db:1", "'activeOn': {'a': 'unpromoted'}");

  private static String primitive(String id, String fields) {
    return "{'id': '%1$s', 'name': '%1$s', 'kind': 'primitive', %2$s}".formatted(id, fields);
  }

  private static String parent(String kind, String flags, String... members) {
    return "{'id': 'all', 'name': 'all', 'kind': '%s', 'flags': [%s], 'members': [%s]}"
        .formatted(kind, flags, String.join(", ", members));
  }

  private static String promotable(String... instances) {
    return parent("clone", "'promotable'", instances);
  }

  private static String problem(String id, String subject) {
    return ", 'problems': [{'id': '%s', 'severity': 'error', 'subject': '%s', 'sentence': ''}]"
        .formatted(id, subject);
  }

  private static List<ServiceRow> rowsOf(String resource, String more) throws IOException {
    String status =
        """
        {'status': {'resources': [%s], 'nodes': [
           {'name': 'a', 'online': true}, {'name': 'b', 'online': true},
           {'name': 'silent', 'online': true}, {'name': 'lost', 'online': false, 'unclean': 'lost'}]},
         'daemons': [{'node': 'silent', 'state': 'not reached'}] %s}
        """;
    return ServiceRow.allOf(
        StatusDocument.read(status.formatted(resource, more).replace('\'', '"')));
  }

  static Stream<Arguments> cases() {
    String web = primitive("web", ON_A);
    return Stream.of(
        arguments("running on a", primitive("web", ON_A + ", 'underWay': 'Monitoring'"), ""),
        arguments("starting on a", primitive("web", ON_A + ", 'underWay': 'Starting'"), ""),
        arguments("failed on a", primitive("web", ON_A + ", 'flags': ['failed']"), ""),
        arguments("blocked on a", primitive("web", ON_A + ", 'flags': ['failed', 'blocked']"), ""),
        arguments(
            "running, unmanaged on a", primitive("web", ON_A + ", 'flags': ['unmanaged']"), ""),
        arguments("unhealthy on a", parent("group", "", web), problem("resource-unhealthy", "web")),
        arguments("running on a", web, problem("resource-unhealthy", "other")),
        arguments("stopped on ", primitive("web", STOPPED), ""),
        arguments("disabled on ", primitive("web", "'targetRole': 'stopped'"), ""),
        arguments(
            "waiting to start on ",
            primitive("web", STOPPED),
            ", 'notRunning': [{'resource': 'web', 'isStarting': true}]"),
        arguments(
            "active twice on a and b",
            primitive("web", "'activeOn': {'a': 'started', 'b': 'started'}"),
            ""),
        arguments(
            "unknown on silent (last seen)",
            primitive("web", "'activeOn': {'silent': 'started'}"),
            ""),
        arguments("partly running on a", parent("group", "", web, primitive("app", STOPPED)), ""),
        arguments("running on a", parent("clone", "", web, primitive("web:1", STOPPED)), ""),
        arguments("running on b (promoted) and a", promotable(REPLICA, PRIMARY), ""),
        arguments(
            "not serving on b (promoted)",
            promotable(PRIMARY),
            problem("resource-not-serving", "db")),
        arguments(
            "not promoted on a",
            promotable(REPLICA),
            ", 'notRunning': [{'resource': 'all', 'isStarting': false, 'lacksPromotion': true}]"),
        arguments(
            "partly running on b (promoted) and lost (last seen)",
            promotable(PRIMARY, REPLICA.replace("'a'", "'lost'")),
            ""),
        arguments(
            "unknown on lost (last seen promoted) and a",
            promotable(PRIMARY.replace("'b'", "'lost'"), REPLICA),
            ""));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void sumsPartsUp(String expected, String resource, String more) throws IOException {
    assertThat(rowsOf(resource, more))
        .extracting(row -> row.describeState().text() + " on " + row.place())
        .containsExactly(expected);
  }

  @Test
  void devicesAndRemnantsAreNoServices() throws IOException {
    String device = primitive("outlets", ON_A + ", 'agent': 'stonith:fence_apc'");
    assertThat(rowsOf(device + ", " + primitive("old", "'flags': ['orphan']"), "")).isEmpty();
  }
}
