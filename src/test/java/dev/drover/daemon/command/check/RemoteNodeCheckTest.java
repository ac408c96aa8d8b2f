package dev.drover.daemon.command.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The members are {@code a} and {@code b}, and the worker node is {@code far}. */
class RemoteNodeCheckTest {
  private static final String REMOTE = "{primitive: far, agent: 'ocf:pacemaker:remote'}";
  private static final String GUEST =
      "{primitive: vm, agent: 'ocf:heartbeat:VirtualDomain', options: {remote-node: far}}";
  private static final String WEB = "{primitive: web, agent: 'ocf:heartbeat:Dummy'}";

  private static ClusterState stateWith(String resource) throws InputException {
    return ClusterFileReader.read(
        "cluster: c\nnodes: [a, b]\nresources:\n  - " + resource + "\n", "c.yaml");
  }

  private void check(String present, String resource, boolean isForced) throws InputException {
    new RemoteNodeCheck(List.of("a", "b"), List.of("far"))
        .check(stateWith(resource).configuration(), stateWith(present), isForced);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{primitive: vm, agent: 'ocf:heartbeat:VirtualDomain', options: {remote-node: g}}"
            + "|`g` is configured as a guest node, but is not a worker node|drover worker",
        "{primitive: farr, agent: 'ocf:pacemaker:remote'}|`farr` is configured as a remote node|did you mean `far`",
        "{primitive: b, agent: 'ocf:pacemaker:remote'}|has a vote|name of a worker node",
        "{group: all, members: [" + REMOTE + "]}|inside a group or clone|resource of its own",
        "{clone: all, of: " + GUEST + "}|`vm` cannot host the guest node `far`|not cloned",
        REMOTE + "|has never connected|--force",
        "{bundle: box, container: {engine: podman, image: i}, network: {ip-range-start: 192.0.2.9},"
            + " of: "
            + WEB
            + "}|the bundle `box` has a resource inside|compose:"
      },
      quoteCharacter = '"')
  void rejectionSaysWhatToDo(String resource, String cause, String hint) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> check(WEB, resource, false))
        .withMessageContainingAll(cause, "hint: ", hint);
  }

  @Test
  void guestNeedNotRunAndRemoteNodeCanBeForced() {
    assertThatCode(() -> check(WEB, GUEST, false)).doesNotThrowAnyException();
    assertThatCode(() -> check(WEB, REMOTE, true)).doesNotThrowAnyException();
  }
}
