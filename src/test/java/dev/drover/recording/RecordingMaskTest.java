package dev.drover.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.format.xml.PrivateParameters;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Setting;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.ClusterState;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that masks hide secrets, but keep what conditions and scores depend on. */
class RecordingMaskTest {
  private static final String CLUSTER =
      """
      nodes:
        n1: {attributes: {licence_key: opensesame, master-token-store: 10, master-password: 4711}}
      resources:
        - primitive: power
          agent: stonith:fence_dummy
        - primitive: token-store
          agent: ocf:heartbeat:Dummy
          parameters:
            - when: {attribute: licence_key, is: opensesame}
              values: {user: postgres, password: postgres, site: berlin, owner: someone, pin_secret: 8642}
      constraints:
        - {locate: token-store, where: {attribute: city, is: berlin}, score: 1}
        - {locate: token-store, where: {attribute: tokens, more-than: 5}, score: 2}
        - {locate: token-store, where: {attribute: tenant, is: owner, value-from: param}, score: 3}
      fencing:
        - {attribute: licence_key, value: opensesame, level: 1, devices: [power]}
      """;

  private static ClusterState masked() throws InputException {
    StatusDraft draft = new StatusDraft(ClusterFileReader.read(CLUSTER, "cluster.yaml"));
    draft
        .node("n1")
        .attributes()
        .putAll(Map.of("city", "berlin", "tokens", "7", "tenant", "someone", "copy", "8642"));
    return RecordingMask.apply(
        draft.toState(), Instant.parse("2026-01-05T08:00:00Z"), new PrivateParameters());
  }

  private static List<String> values(ClusterState state, String name) {
    return ConfigurationSettings.list(state.configuration()).stream()
        .filter(setting -> setting.name().equals(name))
        .map(Setting::value)
        .toList();
  }

  @Test
  void attributeHasOneMaskInConditionsOfParametersAndInFencingLevels() throws InputException {
    ClusterState state = masked();
    List<String> masks = values(state, "licence_key");

    assertThat(masks).hasSize(3).containsOnly(masks.get(0));
    assertThat(ClusterFileWriter.write(state.configuration())).doesNotContain("opensesame", "4711");
  }

  @Test
  void masksDoNotRevealThatParametersAreEqual() throws InputException {
    ClusterState state = masked();

    assertThat(values(state, "password"))
        .containsExactly(Secrets.MASK)
        .isEqualTo(values(state, "site"));
  }

  @Test
  void scoresAndComparedValuesKeepTheirEffect() throws InputException {
    ClusterState state = masked();

    assertThat(values(state, "master-token-store")).containsExactly("10");
    assertThat(state.status().nodes().get(0).attributes())
        .containsEntry("city", "berlin")
        .containsEntry("tokens", "7")
        .containsEntry("tenant", values(state, "owner").get(0))
        .doesNotContainValue("someone")
        .doesNotContainValue("8642");
  }
}
