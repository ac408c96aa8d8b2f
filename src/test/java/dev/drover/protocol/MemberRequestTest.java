package dev.drover.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.rules.CompiledPolicy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberRequestTest {
  @Test
  void requestsKeepTheFormThatOtherReleasesKnow() {
    assertSentAs(
        new MemberRequest.FindMissingAgents(List.of("systemd:web")),
        "member-check-agents",
        Map.of("systemd:web", ""));
    assertSentAs(new MemberRequest.ListInstalledAgents(), "member-list-agents", Map.of());
    assertSentAs(
        new MemberRequest.ReadMetadata("lsb:web"),
        "member-agent-metadata",
        Map.of("agent", "lsb:web"));
    assertSentAs(
        new MemberRequest.FindAutostarted("a", List.of("web")),
        "member-autostart",
        Map.of("#node", "a", "web", ""));
    assertSentAs(
        new MemberRequest.DescribeUnits("a", List.of("web")),
        "member-units",
        Map.of("#node", "a", "web", ""));
    assertSentAs(new MemberRequest.ShowUptime(), "member-uptime", Map.of());
    assertSentAs(
        new MemberRequest.FindReadableSecrets(List.of("secret-file:/key")),
        "member-secret-files",
        Map.of("secret-file:/key", ""));
    assertSentAs(
        new MemberRequest.GuardUnits("a", Map.of("web", "systemd:web")),
        "member-guard-units",
        Map.of("#node", "a", "web", "systemd:web"));
    assertSentAs(new MemberRequest.HasReach("a"), "member-has-reach", Map.of("#node", "a"));
    assertSentAs(new MemberRequest.ReadClock("a"), "member-clock", Map.of("#node", "a"));
    assertSentAs(
        new MemberRequest.ReadJournal("a", "web.service", 7),
        "member-journal",
        Map.of("#node", "a", "unit", "web.service", "until", "7"));
    assertSentAs(new MemberRequest.ListCheckStates(), "member-check-states", Map.of());
    assertSentAs(
        new MemberRequest.ReadBlockTime("time"),
        "member-read-block-time",
        Map.of("attribute", "time"));
    assertSentAs(
        new MemberRequest.TryCheck("web", Map.of("key", "1")),
        "member-try-check",
        Map.of("#resource", "web", "key", "1"));
    assertSentAs(
        new MemberRequest.Examine("a", "{}", true),
        "member-examine",
        Map.of("#node", "a", "examination", "{}", "requested", "true"));
    assertSentAs(new MemberRequest.FreeDevices(), "member-free-devices", Map.of());
    assertSentAs(
        new MemberRequest.RecordDeviceTest("a", "plug", null),
        "member-device-tested",
        Map.of("member", "a", "device", "plug"));
    assertSentAs(
        new MemberRequest.CompileRules(Map.of("own.drl", "text"), null),
        "member-check-policy",
        Map.of("own.drl", "text"));
    assertSentAs(
        new MemberRequest.CompileStoredRules(Map.of("own.drl", "text"), null),
        "member-check-stored-policy",
        Map.of("own.drl", "text"));
    assertSentAs(
        new MemberRequest.CompileRules(
            Map.of("own.drl", "text"), new CompiledPolicy("1f", List.of("AA=="))),
        "member-check-policy",
        Map.of("own.drl", "text", "#tried", "1f AA=="));
    assertSentAs(
        new MemberRequest.ShowPolicyHistory(7, "1f"),
        "member-policy-history",
        Map.of("index", "7", "digest", "1f"));
    assertThat(new MemberRequest.CompileRules(Map.of("#tried", "a user's file"), null).arguments())
        .isEmpty();
    assertSentAs(new MemberRequest.ShowCondition(), "member-condition", Map.of());
    assertSentAs(new MemberRequest.ShowFollowedLeader(), "member-followed-leader", Map.of());
    assertSentAs(new MemberRequest.ShowOwnState(), "member-own-state", Map.of());
    assertSentAs(
        new MemberRequest.ClientLeft("a", 7),
        "member-client-left",
        Map.of("member", "a", "number", "7"));
    assertSentAs(new MemberRequest.StopDaemon("a"), "member-stop-daemon", Map.of("node", "a"));
    assertSentAs(new MemberRequest.AnnounceExit(), "plan-exit", Map.of());
  }

  @Test
  void requestOfALaterReleaseIsUnknown() {
    assertThat(MemberRequests.read(new CommandRequest(0, "b", "member-later", Map.of()))).isNull();
  }

  private static void assertSentAs(
      MemberRequest request, String verb, Map<String, String> arguments) {
    CommandRequest sent = new CommandRequest(0, "b", verb, arguments);
    assertThat(request.sentFor("b")).isEqualTo(sent);
    assertThat(MemberRequests.read(sent)).isEqualTo(request);
  }
}
