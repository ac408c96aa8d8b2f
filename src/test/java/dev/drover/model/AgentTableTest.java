package dev.drover.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.FenceAgentKind;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentTableTest {
  @Test
  void everyTraitAndKindHasARowAndEveryRowAConstant() {
    Stream<String> constants =
        Stream.concat(
                Stream.of(AgentTrait.values()),
                Stream.of(FenceAgentKind.values()).filter(kind -> kind != FenceAgentKind.UNKNOWN))
            .map(Enum::name);

    assertThat(ResourceBundle.getBundle("dev.drover.agents", Locale.ROOT).keySet())
        .filteredOn(key -> !key.contains("."))
        .containsExactlyInAnyOrderElementsOf(constants.toList());
  }

  @ParameterizedTest
  @CsvSource({
    "ADDRESS, ocf:heartbeat:gcp-vpc-move-route, true",
    "ADDRESS, ocf:heartbeat:IPaddr3, false",
    "AUXILIARY, ocf:heartbeat:mailto, true",
    "HAS_HANA_HOOKS, ocf:suse:SAPHanaController, true",
    "HAS_HANA_HOOKS, ocf:suse:SAPHanaTopology, false",
    "NEEDS_MANUAL_REJOIN, ocf:heartbeat:mariadb, true",
    "NEEDS_MANUAL_REJOIN, systemd:mariadb, false",
    "PROXY, systemd:nginx.service, true",
    "PROXY, systemd:nginx-exporter, false"
  })
  void patternMatchesTheWholeTypeOrWithAColonTheWholeName(
      AgentTrait trait, String agent, boolean expected) {
    assertThat(trait.appliesTo(AgentId.parse(agent))).isEqualTo(expected);
  }
}
