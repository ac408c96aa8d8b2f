package dev.drover.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.status.Autostarts;
import dev.drover.model.status.UnitStarter;
import dev.drover.model.status.UnitStarter.Relation;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Reads the results of queries from responses. */
class TypedResultsTest {
  private static final List<ReportedEvent> EVENTS =
      List.of(
          new ReportedEvent(1, 0, false, "n2 is in standby", "ann"),
          new ReportedEvent(2, 1500, true, "web on n1: start failed", ""));

  private static final Map<String, String> VALUES = Map.of("n1", "17", "n2", "a \"b\"");

  private static final Autostarts AUTOSTARTS =
      new Autostarts(
          List.of("web.service"),
          List.of(new UnitStarter("db.service", Relation.WANTS, "exporter.service")));

  /** Returns a response as it arrives, with a text that says nothing. */
  private static CommandResponse received(ResponseData data) throws IOException {
    CommandResponse sent = CommandResponse.ok("other words").withData(data);
    return MessageCodec.fromJson(MessageCodec.toJson(sent), CommandResponse.class);
  }

  @Test
  void resultsDoNotDependOnTheText() throws IOException {
    assertThat(TypedResults.eventsIn(received(ResponseData.ofEvents(EVENTS)))).isEqualTo(EVENTS);
    assertThat(TypedResults.valuesByNodeIn(received(ResponseData.ofValuesByNode(VALUES))))
        .isEqualTo(VALUES);
    assertThat(TypedResults.autostartsIn(received(ResponseData.ofAutostarts(AUTOSTARTS))))
        .isEqualTo(AUTOSTARTS);
  }

  @Nested
  @NeededWithout(Capability.TYPED_RESULTS)
  class WithTheLastRelease {
    @Test
    void readsItsEvents() {
      String text =
          """
          1 1970-01-01T00:00:00Z -ann n2 is in standby
          2 1970-01-01T00:00:01.500Z ! web on n1: start failed\
          """;

      assertThat(TypedResults.eventsIn(CommandResponse.ok(text))).isEqualTo(EVENTS);
    }

    @Test
    void readsItsValues() {
      String text =
          """
          name="height" host="n1" value="17"
          name="height" host="n2" value="a "b""
          """;

      assertThat(TypedResults.valuesByNodeIn(CommandResponse.ok(text))).isEqualTo(VALUES);
    }

    @Test
    void readsAndWritesItsAutostarts() {
      String text = "web.service\ndb.service WantedBy exporter.service";

      assertThat(TypedResults.autostartsIn(CommandResponse.ok(text))).isEqualTo(AUTOSTARTS);
      assertThat(TypedResults.toResponse(AUTOSTARTS).text()).isEqualTo(text);
    }
  }
}
