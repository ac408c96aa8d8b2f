package dev.drover.protocol;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.format.report.ClusterStatusReport.Part;
import dev.drover.format.report.SubjectExplanationReport.ReportForm;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.protocol.OperatorRequest.AcceptData;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ApplyRules;
import dev.drover.protocol.OperatorRequest.CancelNodeChange;
import dev.drover.protocol.OperatorRequest.ChangeLocation;
import dev.drover.protocol.OperatorRequest.ChangeNodes;
import dev.drover.protocol.OperatorRequest.CleanUpResource;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.ConfirmConfigurationIndex;
import dev.drover.protocol.OperatorRequest.ConfirmPoweredOff;
import dev.drover.protocol.OperatorRequest.ContinueAlone;
import dev.drover.protocol.OperatorRequest.ExplainSubject;
import dev.drover.protocol.OperatorRequest.ExportMigrationState;
import dev.drover.protocol.OperatorRequest.ExportState;
import dev.drover.protocol.OperatorRequest.FinishMigration;
import dev.drover.protocol.OperatorRequest.ListAgents;
import dev.drover.protocol.OperatorRequest.ListAttributes;
import dev.drover.protocol.OperatorRequest.ListRecordings;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewRules;
import dev.drover.protocol.OperatorRequest.RunChecks;
import dev.drover.protocol.OperatorRequest.SetAttribute;
import dev.drover.protocol.OperatorRequest.SetTicket;
import dev.drover.protocol.OperatorRequest.ShowActivity;
import dev.drover.protocol.OperatorRequest.ShowAgentMetadata;
import dev.drover.protocol.OperatorRequest.ShowAttributes;
import dev.drover.protocol.OperatorRequest.ShowConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfigurationIndex;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.OperatorRequest.ShowMaskedConfiguration;
import dev.drover.protocol.OperatorRequest.ShowNodes;
import dev.drover.protocol.OperatorRequest.ShowRecordedRules;
import dev.drover.protocol.OperatorRequest.ShowRecording;
import dev.drover.protocol.OperatorRequest.ShowState;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.OperatorRequest.SkipWaits;
import dev.drover.protocol.OperatorRequest.StopNodes;
import dev.drover.protocol.OperatorRequest.TestDevice;
import dev.drover.protocol.OperatorRequest.TryChangedChecks;
import dev.drover.protocol.OperatorRequest.VerifyConfiguration;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.PolicyRevision;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows that commands are sent and read as in all releases. */
class OperatorRequestTest {
  private static final ConfigurationFile FILE = new ConfigurationFile("c", "", false, true);
  private static final Map<String, OperatorRequest> SAMPLES =
      Map.ofEntries(
          entry("status {as=xml}", ShowStatus.XML),
          entry("events {after=0}", new ShowEvents(0, false)),
          entry("config-show {}", new ShowConfiguration(false)),
          entry("config-show {display=yes}", new ShowConfiguration(true)),
          entry("config-index-confirmed {}", new ConfirmConfigurationIndex()),
          entry("config-show-masked {}", new ShowMaskedConfiguration()),
          entry("config-index {}", new ShowConfigurationIndex()),
          entry(
              "config-plan {for-administrators=yes, name=c, own-checks=yes, restored=yes, text=}",
              new PreviewConfiguration(FILE, List.of(), true, true)),
          entry(
              "config-verify {as=json, suppress.0=x}", new VerifyConfiguration(true, List.of("x"))),
          entry(
              "config-apply {expected=-1, name=c, restored=yes, text=}",
              new ApplyConfiguration(FILE, -1)),
          entry(
              "amend {kind=CLUSTER_OPTION, name=x, subject=}",
              new OverrideConfiguration(
                  new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "x", null))),
          entry(
              "locate {kind=PLACE, name=a, subject=web}",
              new ChangeLocation(new LocationRequest("web", "a", null, null, null), false)),
          entry("cleanup {resource=web}", new CleanUpResource("web", null)),
          entry("cleanup {node=a, resource=web}", new CleanUpResource("web", "a")),
          entry("migration-state {}", new ExportMigrationState()),
          entry("migration-finish {force=yes}", new FinishMigration(true, false)),
          entry("migration-finish {simulate=yes}", new FinishMigration(false, true)),
          entry("fence-node {node=a}", new OperatorRequest.FenceNode("a", false)),
          entry("fence-result {node=a}", new OperatorRequest.ShowFencingResult("a")),
          entry("log-salvage {}", new OperatorRequest.SalvageLog()),
          entry("accept-data {node=n2, resource=db}", new AcceptData("db", "n2")),
          entry("continue-alone {resource=db}", new ContinueAlone("db")),
          entry("skip-wait {resource=web}", new SkipWaits("web", false, null)),
          entry("fence-confirm {node=a}", new ConfirmPoweredOff("a", false, false)),
          entry("fence-confirm {lose=yes, node=a}", new ConfirmPoweredOff("a", true, false)),
          entry("fence-confirm {force=yes, node=a}", new ConfirmPoweredOff("a", false, true)),
          entry("node-stop {nodes=a}", new StopNodes(List.of("a"), false, false)),
          entry(
              "attribute-set {dampening=0, name=x, node=a}",
              new SetAttribute("a", "x", null, Duration.ZERO)),
          entry("attribute-show {node=a}", new ShowAttributes("a")),
          entry("attribute-list {node=a}", new ListAttributes("a")),
          entry("agent-list {}", new ListAgents()),
          entry("agent-metadata {agent=lsb:web}", new ShowAgentMetadata("lsb:web")),
          entry(
              "ticket-plan {state=granted, ticket=t}",
              new OperatorRequest.PreviewTicket("t", "granted")),
          entry(
              "ticket-set {forecast-basis=1f, state=granted, ticket=t}",
              new OperatorRequest.ConditionalChange(new SetTicket("t", "granted").encode(), "1f")),
          entry("ticket-set {state=granted, ticket=t}", new SetTicket("t", "granted")),
          entry(
              "policy-check-stored {a.drl=rule}",
              new OperatorRequest.CheckStoredRules(Map.of("a.drl", "rule"))),
          entry(
              "policy-restore {a.drl=rule, expected=3, message=why}",
              new OperatorRequest.RestoreRules(
                  new ApplyRules(Map.of("a.drl", "rule"), 3, false, "why"))),
          entry(
              "policy-restore-revision {a.drl=rule, author=ann, message=why, time=5}",
              new OperatorRequest.RestoreRevision(
                  new PolicyRevision(Map.of("a.drl", "rule"), "ann", 5L, "why"))),
          entry("policy-apply {expected=3}", new ApplyRules(Map.of(), 3, false)),
          entry("policy-plan {}", new PreviewRules(Map.of(), false)),
          entry("why {subject=web}", new ExplainSubject("web", ReportForm.TEXT)),
          entry(
              "recording-list {member=a, since=5}",
              new ListRecordings("a", Instant.ofEpochMilli(5))),
          entry("activity-show {}", new ShowActivity()),
          entry("recording-show {member=a, number=2}", new ShowRecording("a", 2, false)),
          entry("recording-show-masked {member=a, number=2}", new ShowRecording("a", 2, true)),
          entry("recording-rules {member=a, version=6c}", new ShowRecordedRules("a", "6c")),
          entry(
              "nodes-change {force=yes, leaving=a, skip-offline=yes}",
              new ChangeNodes("a", null, true, true)),
          entry("nodes-cancel {force=yes}", new CancelNodeChange(true)),
          entry("checks-run {check=up, node=a, resource=web}", new RunChecks("web", "up", "a")),
          entry(
              "switchover {node=a, resource=web, safe=yes, simulate=yes, timeout=60000}",
              new OperatorRequest.BeginSwitchover("web", "a", Duration.ofMinutes(1), true, true)),
          entry(
              "switchover-show {end=5, node=a, resource=web}",
              new OperatorRequest.ShowSwitchover(new SwitchoverId("web", "a", 5))),
          entry(
              "restart {force=yes, resource=db, simulate=yes, timeout=60000}",
              new OperatorRequest.BeginRestart("db", Duration.ofMinutes(1), true, true)),
          entry("restart-show {id=5}", new OperatorRequest.ShowRestart(5)),
          entry("checks-try {name=c.yaml, text=x}", new TryChangedChecks("c.yaml", "x")),
          entry("nodes-show {}", new ShowNodes()),
          entry("state-show {}", new ShowState()),
          entry("readiness {}", new OperatorRequest.ShowReadiness(false)),
          entry(
              "outage-plan {command=node-stop, nodes=a}",
              new OperatorRequest.PredictOutages(
                  new StopNodes(List.of("a"), false, false).encode())),
          entry("why-journal {subject=web}", new OperatorRequest.ShowJournal("web")),
          entry("state-export {}", new ExportState()),
          entry("fence-test {device=power}", new TestDevice("power")));

  private static CommandArguments arguments(String... namesAndValues) {
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      values.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return new CommandArguments(values);
  }

  @ParameterizedTest
  @CsvSource({
    "NODE_ATTRIBUTE, NODE_ATTRIBUTE",
    "RESOURCE_OPTION, RESOURCE_OPTION",
    "CLUSTER_OPTION, CLUSTER_OPTION",
    "PLACE, LOCATION"
  })
  void kindsOfOverridesKeepTheirSentNames(String sent, ConfigurationOverride.Kind kind) {
    assertEquals(
        new ConfigurationOverride(kind, "web", "a", "5"),
        OverrideConfiguration.read(
                arguments("kind", sent, "subject", "web", "name", "a", "value", "5"))
            .override());
  }

  @Test
  void optionsOfRulesUpdateAreNoFiles() {
    assertEquals(
        new ApplyRules(Map.of("3-score/a.drl", "rule"), 7, true),
        ApplyRules.read(arguments("3-score/a.drl", "rule", "expected", "7", "skip-missing", "")));
  }

  @Test
  void missingArgumentIsNamed() {
    IllegalArgumentException rejected =
        assertThrows(
            IllegalArgumentException.class,
            () -> ArgumentBinding.read(CleanUpResource.class, arguments("node", "a")));
    assertEquals("missing argument `resource`", rejected.getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"soon", "-2", "", "1234567890123456789"})
  void expectedIndexMustBeANumber(String index) {
    assertThrows(
        IllegalArgumentException.class, () -> arguments("expected", index).expectedIndex());
  }

  private static <R extends OperatorRequest> void assertSent(
      String expected, R request, Function<CommandArguments, R> reader) {
    assertEquals(expected, format(request));
    assertEquals(request, reader.apply(request.encode().arguments()));
  }

  @Test
  void requestsKeepTheNamesThatOlderLeadersRead() {
    ConfigurationFile file = new ConfigurationFile("c.yaml", "t", true, false);
    assertSent(
        "status {as=json, check=yes, full=yes}",
        new ShowStatus(true, true, true, null),
        ShowStatus::read);
    assertSent(
        "status {part=QUORUM}", new ShowStatus(false, false, false, Part.QUORUM), ShowStatus::read);
    assertSent("events {after=7, marked=yes}", new ShowEvents(7, true), ShowEvents::read);
    assertSent(
        "why {as=json, subject=web}",
        new ExplainSubject("web", ReportForm.JSON),
        ExplainSubject::read);
    assertSent(
        "why {as=brief, subject=web}",
        new ExplainSubject("web", ReportForm.BRIEF_TEXT),
        ExplainSubject::read);
    assertSent(
        "config-plan {force=yes, name=c.yaml, text=t}",
        new PreviewConfiguration(file, List.of(), false),
        PreviewConfiguration::read);
    assertSent(
        "config-apply {expected=4, force=yes, name=c.yaml, text=t}",
        new ApplyConfiguration(file, 4),
        ApplyConfiguration::read);
    assertSent(
        "node-stop {force=yes, nodes=a b}",
        new StopNodes(List.of("a", "b"), false, true),
        StopNodes::read);
    assertSent("node-stop {all=yes}", new StopNodes(List.of(), true, false), StopNodes::read);
    assertSent(
        "attribute-set {dampening=1000, name=x, node=a, value=1}",
        new SetAttribute("a", "x", "1", Duration.ofSeconds(1)),
        SetAttribute::read);
    assertSent(
        "policy-plan {a.drl=rule, force=yes}",
        new PreviewRules(Map.of("a.drl", "rule"), true),
        PreviewRules::read);
    assertSent(
        "policy-apply {a.drl=rule, expected=-1, skip-missing=yes}",
        new ApplyRules(Map.of("a.drl", "rule"), -1, true),
        ApplyRules::read);
  }

  @Test
  void argumentThatAnOlderLeaderWouldTakeForAFileHasAVerbOfItsOwn() {
    assertSent(
        "policy-apply-with-message {a.drl=rule, expected=-1, message=why}",
        new ApplyRules(Map.of("a.drl", "rule"), -1, false, "why"),
        ApplyRules::read);
    assertSent(
        "policy-plan-stored {a.drl=rule, stored=yes}",
        new PreviewRules(Map.of("a.drl", "rule"), false, true),
        PreviewRules::read);
  }

  @Test
  void previewCarriesRemovedAndAddedOverrides() {
    ConfigurationOverride ban =
        new ConfigurationOverride(Kind.LOCATION, "db", "a", "-INFINITY").withRole(Role.PROMOTED);
    assertSent(
        "config-plan-without {0.kind=PLACE, 0.name=a, 0.role=Promoted, 0.subject=db, 0.value=-INFINITY, name=c.yaml, removed=PLACE\tdb\ta, text=t}",
        new PreviewConfiguration(
            new ConfigurationFile("c.yaml", "t", false, false), List.of(ban.removal(), ban), false),
        PreviewConfiguration::read);
  }

  @Test
  void moveIsSentWithTheOldestVerbThatExpressesIt() {
    Score move = Score.INFINITY;
    assertSent(
        "amend {kind=PLACE, name=a, subject=web, value=INFINITY}",
        new ChangeLocation(new LocationRequest("web", "a", move, null, null), false),
        ChangeLocation::read);
    assertSent(
        "amend-for {for=2000, kind=PLACE, name=a, subject=web, value=INFINITY}",
        new ChangeLocation(
            new LocationRequest("web", "a", move, null, Duration.ofSeconds(2)), false),
        ChangeLocation::read);
    assertSent(
        "clear {resource=web}",
        new ChangeLocation(new LocationRequest("web", null, null, null, null), false),
        ChangeLocation::readClear);
    assertSent(
        "locate {kind=PLACE, name=a, simulate=yes, subject=web, value=INFINITY}",
        new ChangeLocation(new LocationRequest("web", "a", move, null, null), true),
        ChangeLocation::read);
    assertSent(
        "locate {kind=PLACE, name=a, role=Promoted, subject=web, value=INFINITY}",
        new ChangeLocation(new LocationRequest("web", "a", move, Role.PROMOTED, null), false),
        ChangeLocation::read);
  }

  @Test
  void everyRequestKeepsItsEncoding() {
    assertEquals(
        Set.of(OperatorRequest.class.getPermittedSubclasses()),
        SAMPLES.values().stream().map(Object::getClass).collect(Collectors.toSet()),
        "add a sample of each new request");
    SAMPLES.forEach((sent, request) -> assertEquals(sent, format(request)));
  }

  private static String format(OperatorRequest request) {
    return request.encode().verb() + " " + new TreeMap<>(request.encode().arguments().values());
  }

  @Test
  void boundRequestsAreReadAsTheyWereSent() {
    for (OperatorRequest request : SAMPLES.values()) {
      if (request.getClass().isAnnotationPresent(Verb.class)) {
        CommandArguments sent = request.encode().arguments().with("of-a-later-release", "1");
        assertEquals(request, ArgumentBinding.read(request.getClass(), sent));
      }
    }
  }

  @Test
  void recordRejectsAnInvalidArgument() {
    CommandArguments sent = arguments("ticket", "t", "state", "lost");
    assertEquals(
        "`lost`: expected one of granted, revoked, standby",
        assertThrows(
                IllegalArgumentException.class, () -> ArgumentBinding.read(SetTicket.class, sent))
            .getMessage());
  }
}
