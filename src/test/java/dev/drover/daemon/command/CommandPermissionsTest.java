package dev.drover.daemon.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.drover.controller.protocol.ClusterMessage.CommandRequest;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandPermissionsTest {
  private static PeerIdentity ann(OperatorRole role) {
    return new PeerIdentity("ring", role.certificateRole(), "ann");
  }

  @ParameterizedTest
  @CsvSource({
    "status, READ",
    "events, READ",
    "config-plan, OPERATE",
    "cleanup, OPERATE",
    "clear, OPERATE",
    "attribute-set, OPERATE",
    "policy-apply, ADMINISTER",
    "fence-confirm, ADMINISTER",
    "ticket-set, ADMINISTER",
    "state-export, ADMINISTER",
    "a-later-command, ADMINISTER"
  })
  void eachCommandNeedsARole(String command, OperatorRole required) {
    CommandRequest request = new CommandRequest(1, "ann", command, Map.of());
    for (OperatorRole role : OperatorRole.values()) {
      assertEquals(
          role.compareTo(required) >= 0,
          CommandPermissions.rejectionReason(ann(role), request) == null,
          role::toString);
    }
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
    assertEquals(
        required,
        CommandTable.requiredRole(
            new CommandRequest(1, "ann", "amend", Map.of("kind", kind, "name", name))));
  }

  @ParameterizedTest
  @CsvSource({
    "load, OPERATE",
    "terminate, ADMINISTER",
    "shutdown, ADMINISTER",
    "#node-unfenced, ADMINISTER"
  })
  void transientAttributesThatFenceAreForAdministrators(String name, OperatorRole required) {
    assertEquals(
        required,
        CommandTable.requiredRole(
            new CommandRequest(1, "ann", "attribute-set", Map.of("name", name))));
  }

  @Test
  void rejectionNamesBothRoles() {
    assertEquals(
        "this needs the role `administer`, but the certificate of `ann` has the role `read`\nMaybe an administrator can do it, or `drover cluster operator add` creates another certificate",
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
