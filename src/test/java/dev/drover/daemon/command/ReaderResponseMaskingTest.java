package dev.drover.daemon.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ReportedEvent;
import dev.drover.protocol.ResponseData;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReaderResponseMaskingTest {
  private static String shown(OperatorRole role, String command, String text) {
    return mask(role, command, CommandResponse.ok(text)).text();
  }

  private static CommandResponse mask(OperatorRole role, String command, CommandResponse response) {
    PeerIdentity sender = new PeerIdentity("ring", role.certificateRole(), "ann");
    return ReaderResponseMasking.mask(
        sender,
        command,
        response,
        new ClusterState(Configuration.EMPTY, ClusterStateSnapshot.empty().status()));
  }

  @Test
  void readersSeeNoSecretAttributes() {
    String attributes = "db_password=ge heim=1 (transient)\nrack=4 (transient)\nssh_key=abc";
    assertEquals(
        "db_password=*** (transient)\nrack=4 (transient)\nssh_key=***",
        shown(OperatorRole.READ, "attribute-show", attributes));
    assertEquals(attributes, shown(OperatorRole.OPERATE, "attribute-show", attributes));
  }

  @Test
  void readersSeeNoSecretsInEventsAndStatus() {
    assertEquals(
        "7 2026-01-01T00:00:00Z attribute `api_token` of a is `***`; attribute `rack` of a is `4`",
        shown(
            OperatorRole.READ,
            "events",
            "7 2026-01-01T00:00:00Z attribute `api_token` of a is `ge heim`; attribute `rack` of a is `4`"));
    assertEquals(
        "  * `db_password` of a is `***`",
        shown(OperatorRole.READ, "status", "  * `db_password` of a is `geheim`"));
  }

  @Test
  void readersSeeNoSecretsInTheDataOfEvents() {
    var event = new ReportedEvent(7, 0, false, "attribute `api_token` of a is `geheim`", "");
    CommandResponse response =
        CommandResponse.ok("").withData(ResponseData.ofEvents(List.of(event)));

    assertEquals(
        List.of(event.withText("attribute `api_token` of a is `***`")),
        mask(OperatorRole.READ, "events", response).result().events());
  }

  @Test
  void maskedJsonStaysValid() {
    String shown =
        shown(
            OperatorRole.READ,
            "status",
            """
            {"nodes": [{"api_token": "geheim", "votes": 1}], "reason": "password=\\"ge heim\\" is wrong"}
            """);
    assertEquals(
        """
        {"nodes":[{"api_token":"***","votes":1}],"reason":"password=\\"***\\" is wrong"}\
        """,
        shown.replaceAll("\\n *| (?=:)|(?<=[\\[:]) |(?<=\\{) | (?=[}\\]])", ""));
  }

  @Test
  void xmlIsNotMaskedTwice() {
    String xml =
        "<pacemaker-result api-version=\"2.25\"><failure op_key=\"db_start_0\"/></pacemaker-result>";
    assertEquals(xml, shown(OperatorRole.READ, "status", xml));
  }
}
