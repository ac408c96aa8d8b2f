package dev.drover.executor.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.executor.AgentResult;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.CheckConfig;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Reads checks with {@code block-time} from cluster files, and gives them clients' responses. */
class BlockTimeCheckTest {
  private static final String HTTP = "http: 'http://192.0.2.1/', ";
  private static final String COMMAND = "command: head, ";
  private static final String ICON = "block-time: icon";
  private static final String COMETBFT = "block-time: cometbft";
  private static final String ETHEREUM = "block-time: ethereum, genesis-time: 1606824023";

  private static CheckConfig parse(String settings) throws InputException {
    String text = "{nodes: [a], checks: {block: {%s}}}".formatted(settings);
    return CheckConfig.in(ClusterFileReader.read(text, "test").configuration())
        .findFirst()
        .orElseThrow();
  }

  private static String read(String settings, String response) throws InputException {
    AgentResult result = AgentResult.completed(0, "", Duration.ZERO).withOutput(response, "");
    CheckReading reading = CheckReading.of(parse(settings), result);
    return Objects.toString(reading.value(), reading.problem());
  }

  @Test
  void convertsDatesWithAnyFractionAndOffset() throws InputException {
    String status = "{\"result\": {\"sync_info\": {\"latest_block_time\": \"%s\"}}}";
    assertThat(read(HTTP + COMETBFT, status.formatted("2027-01-01T12:00:00Z")))
        .isEqualTo("1798804800000");
    assertThat(read(HTTP + COMETBFT, status.formatted("2027-01-01T14:00:00.123999999+02:00")))
        .isEqualTo("1798804800123");
    assertThat(parse(HTTP + COMETBFT).requestBody()).isEmpty();
  }

  @Test
  void countsSlotsFromTheGenesis() throws InputException {
    String head = "{\"data\": {\"header\": {\"message\": {\"slot\": \"1000\"}}}}";
    assertThat(read(HTTP + ETHEREUM, head)).isEqualTo("1606836023000");
    assertThat(read(HTTP + ETHEREUM + ", slot-length: 1.5s", head)).isEqualTo("1606825523000");
  }

  @Test
  void readsAnotherPointerOrTheOutputOfACommand() throws InputException {
    assertThat(read(HTTP + ICON + ", value: /time", "{\"time\": \"0x1388\"}")).isEqualTo("5");
    assertThat(read(COMMAND + ICON, "1798804800123999\n")).isEqualTo("1798804800123");
  }

  @Test
  void failsOnAValueOfAnotherForm() throws InputException {
    for (String value :
        List.of("", "-1", "1.5", "1e30", "2027-01-01T12:00:00", "+999999999-01-01T00:00:00Z")) {
      for (String format : List.of(ICON, COMETBFT, ETHEREUM)) {
        assertThat(read(COMMAND + format, value))
            .as("%s, %s", format, value)
            .startsWith("the value is not ");
      }
    }
    assertThat(read(COMMAND + ETHEREUM, "1798804800123999"))
        .isEqualTo("the value is not the number of a slot");
  }

  @Test
  void publishesEachTimeByDefault() throws InputException {
    assertThat(parse(HTTP + ICON).attribute()).isEqualTo("block-time");
    assertThat(parse(HTTP + ICON).publishInterval()).isZero();
    CheckConfig custom = parse(HTTP + ICON + ", attribute: head, publish-interval: 5s");
    assertThat(custom.attribute()).isEqualTo("head");
    assertThat(custom.publishInterval()).hasSeconds(5);
  }

  @Test
  void toleratesTheLeadThatAHaltLeaves() throws InputException {
    CheckConfig check = parse(HTTP + ICON + ", advances-within: 30s");
    OtherNodes oneBlockAhead = new OtherNodes(List.of("2000"), true, List.of());
    OtherNodes farAhead = new OtherNodes(List.of("600001"), true, List.of());
    assertThat(new Stall(check).isOwn(BigDecimal.ZERO, oneBlockAhead)).isFalse();
    assertThat(new Stall(check).isOwn(BigDecimal.ZERO, farAhead)).isTrue();
  }

  @Test
  void rejectsInvalidSettings() {
    Map<String, String> expectations =
        Map.of(
            HTTP + "block-time: solana", "icon, cometbft or ethereum",
            HTTP + "block-time: ethereum", "also `genesis-time`",
            HTTP + ETHEREUM + "000", "seconds since 1970",
            HTTP + ETHEREUM + ", slot-length: 0s", "a duration of at least 100ms",
            HTTP + ICON + ", slot-length: 2s", "only with `block-time: ethereum`",
            HTTP + ICON + ", expect: 1", "only without `block-time`",
            HTTP + ICON + ", on-fail: report", "only without `on-fail`",
            HTTP + "on-fail: ignore", "the monitor's `on-fail` applies",
            HTTP + "on-fail: report, affects: status", "only without `affects`",
            "tcp: '192.0.2.1:1', " + ICON, "`http` or `command`");
    expectations.forEach((settings, expected) ->
        assertThatThrownBy(() -> parse(settings)).hasMessageContaining(expected));
  }
}
