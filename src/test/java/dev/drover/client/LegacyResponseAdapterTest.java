package dev.drover.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfigurationIndex;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.protocol.ResponseData.ConfigurationState;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the responses of releases that send no data. */
class LegacyResponseAdapterTest {
  private static final PreviewConfiguration PREVIEW =
      new PreviewConfiguration(new ConfigurationFile("c.yaml", "", false, false), List.of(), false);

  private static CommandResponse adapt(OperatorRequest request, String text) throws IOException {
    return LegacyResponseAdapter.exchange(
        request, sent -> CommandResponse.ok(sent instanceof ShowConfigurationIndex ? "7" : text));
  }

  @Test
  void summaryNamesWhatStopsOrMoves() throws IOException {
    String summary =
        """
        Transition Summary:
          * Fence (reboot) n2 'peer is no longer part of the cluster'
          * Start      ip         (             n1 )
          * Stop       web:0      (             n1 )  due to node availability
          * Re-promote pg:1       (    Promoted n1 )
          * Move       db         (       n1 -> n2 )
        Warning: no fencing device

        Warning: only n1 has the agent""";

    assertEquals(
        new ChangePreview(
            true,
            List.of("n2", "web:0", "pg:1", "db"),
            List.of("Warning: no fencing device", "Warning: only n1 has the agent")),
        adapt(PREVIEW, summary).result().preview());
    assertEquals(
        new ChangePreview(false, List.of(), List.of()),
        adapt(PREVIEW, "Nothing that runs would change.").result().preview());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "No changes.",
        "Actions:\n  * Stop web ( n1 )",
        "Transition Summary:\n  * Halt web ( n1 )"
      })
  void unknownSummaryGivesNoPreview(String text) throws IOException {
    assertNull(adapt(PREVIEW, text).result().preview());
  }

  @Test
  void commentOfACibNamesOverrides() throws IOException {
    String comment =
        "<!-- Beside this file, by commands:\n  web is banned from a\n  the option `batch-limit` is `5`\n-->";

    assertEquals(
        new ConfigurationState(
            7,
            comment.length(),
            List.of(
                new ConfigurationOverride(Kind.LOCATION, "web", "", null),
                new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "batch-limit", null))),
        adapt(new ShowConfiguration(), "<cib/>\n" + comment).result().configuration());
  }

  @Test
  void ignoredCheckIsNoSuccess() throws IOException {
    ShowStatus check = new ShowStatus(false, false, true, null);

    assertEquals(CommandResponse.UNAVAILABLE, adapt(check, "Cluster name: ring\n").exitCode());
    assertTrue(adapt(check, "Nothing is wrong.\n").succeeded());
  }

  @ParameterizedTest
  @CsvSource({
    "unknown command `locate`, true",
    "`locate` is not known here, true",
    "`web` is unknown, false"
  })
  void unknownCommandIsRecognized(String text, boolean isUnknown) throws IOException {
    assertEquals(
        isUnknown,
        LegacyResponseAdapter.exchange(PREVIEW, sent -> CommandResponse.rejected(text))
            .result()
            .isUnknownCommand());
  }

  @Test
  void textInPlaceOfXmlIsNoSuccess() throws IOException {
    assertEquals(
        CommandResponse.UNAVAILABLE, adapt(ShowStatus.XML, "Cluster name: ring\n").exitCode());
    assertTrue(adapt(ShowStatus.XML, "<pacemaker-result api-version=\"2.25\"/>").succeeded());
  }
}
