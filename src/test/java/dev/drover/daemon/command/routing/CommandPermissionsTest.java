package dev.drover.daemon.command.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.MemberRequests;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandPermissionsTest {
  private static PeerIdentity ann(OperatorRole role) {
    return new PeerIdentity("ring", role.certificateRole(), "ann");
  }

  /** The lowest role that may send each command. */
  private static final String ROLES =
      """
      read: status why events config-show config-show-masked config-index attribute-show attribute-list
      read: agent-list agent-metadata
      read: recording-list recording-show recording-show-masked recording-rules activity-show
      operate: config-plan config-plan-without config-apply config-apply-states amend amend-for
      operate: config-index-confirmed config-verify state-show locate clear cleanup attribute-set fence-test
      administer: fence-confirm node-stop ticket-set ticket-plan policy-plan policy-apply state-export agent
      operate: checks-run why-journal
      administer: policy-check-stored policy-restore
      administer: policy-apply-with-message policy-plan-stored policy-restore-revision
      administer: checks-try
      read: nodes-show readiness
      operate: outage-plan switchover switchover-show restart restart-show
      administer: nodes-change nodes-cancel skip-wait fence-node fence-result
      administer: accept-data continue-alone
      administer: migration-state migration-finish log-salvage
      """;

  @Test
  void everyCommandIsAllowedForExactlyItsRoles() {
    Map<String, OperatorRole> lowest = new TreeMap<>();
    for (String line : ROLES.lines().toList()) {
      String[] words = line.split(":? ");
      OperatorRole role = OperatorRole.valueOf(words[0].toUpperCase(Locale.ROOT));
      Stream.of(words).skip(1).forEach(verb -> lowest.put(verb, role));
    }
    MemberRequests.verbs().forEach(verb -> lowest.put(verb, OperatorRole.ADMINISTER));
    assertEquals(new TreeSet<>(CommandTable.COMMANDS.keySet()), lowest.keySet());

    lowest.put("a-later-command", OperatorRole.ADMINISTER);
    lowest.forEach((verb, required) -> {
      CommandRequest request = new CommandRequest(1, "ann", verb, Map.of("kind", "PLACE"));
      for (OperatorRole role : OperatorRole.values()) {
        assertEquals(
            role.compareTo(required) >= 0,
            CommandPermissions.rejectionReason(ann(role), request) == null,
            verb + " as " + role);
      }
    });
  }

  @Test
  void rejectionNamesTheRoleThatTheChangeNeeds() {
    ConfigurationFile file = new ConfigurationFile("c.yaml", "nodes: [a]", false, false);

    assertEquals("administer", roleNamedTo(OperatorRole.READ, new ApplyConfiguration(file, -1)));
    assertEquals(
        "administer",
        roleNamedTo(OperatorRole.READ, new PreviewConfiguration(file, List.of(), true)));
    assertEquals(
        "operate",
        roleNamedTo(OperatorRole.READ, new PreviewConfiguration(file, List.of(), false)));
    assertNull(roleNamedTo(OperatorRole.OPERATE, new PreviewConfiguration(file, List.of(), true)));
  }

  private static @Nullable String roleNamedTo(OperatorRole role, OperatorRequest request) {
    String reason =
        CommandPermissions.rejectionReason(
            ann(role),
            new CommandRequest(
                1, "ann", request.encode().verb(), request.encode().arguments().values()));
    return reason == null ? null : reason.split("`", -1)[1];
  }

  @ParameterizedTest
  @CsvSource({
    "PLACE, a, OPERATE",
    "NODE_ATTRIBUTE, standby, OPERATE",
    "NODE_ATTRIBUTE, terminate, ADMINISTER",
    "NODE_ATTRIBUTE, shutdown, ADMINISTER",
    "RESOURCE_OPTION, target-role, OPERATE",
    "RESOURCE_OPTION, requires, ADMINISTER",
    "CLUSTER_OPTION, fencing-enabled, ADMINISTER",
    "OTHER, standby, ADMINISTER"
  })
  void changesBesideTheConfigurationNeedARoleByTheirEffect(
      String kind, String name, OperatorRole required) {
    assertEquals(required, CommandTable.requiredRole("amend", Map.of("kind", kind, "name", name)));
  }

  @ParameterizedTest
  @CsvSource({
    "load, OPERATE",
    "terminate, ADMINISTER",
    "shutdown, ADMINISTER",
    "#node-unfenced, ADMINISTER"
  })
  void transientAttributesThatFenceAreForAdministrators(String name, OperatorRole required) {
    assertEquals(required, CommandTable.requiredRole("attribute-set", Map.of("name", name)));
  }

  @Test
  void rejectionNamesBothRoles() {
    assertEquals(
        "this command requires the role `administer`, but the certificate of `ann` has the role `read`\nhint: ask an administrator, or create another certificate with `drover cluster operator add`",
        CommandPermissions.rejectionReason(
            ann(OperatorRole.READ), new CommandRequest(1, "bob", "policy-apply", Map.of())));
    assertNull(
        CommandPermissions.rejectionReason(
            ann(OperatorRole.ADMINISTER), new CommandRequest(1, "ann", "policy-apply", Map.of())));
  }

  @Test
  void fewerRightsLeadToOtherCommands() {
    assertEquals(
        "config-show-masked",
        CommandPermissions.permittedVerb(ann(OperatorRole.READ), "config-show"));
    assertEquals(
        "config-apply-states",
        CommandPermissions.permittedVerb(ann(OperatorRole.OPERATE), "config-apply"));
    assertEquals(
        "config-apply",
        CommandPermissions.permittedVerb(ann(OperatorRole.ADMINISTER), "config-apply"));
  }
}
