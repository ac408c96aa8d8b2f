package dev.drover.format.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.NodeNumber;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.state.StatusDraft;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the queries by which agents read the cluster's state. */
class CibQueryTest {
  private ClusterState state;

  @BeforeEach
  void createState() throws Exception {
    ClusterState configured =
        ClusterFileReader.read(
            """
            cluster: c
            nodes: [n1, n2, n3]
            resources:
              - primitive: db
                agent: ocf:heartbeat:mysql
                parameters: {test_passwd: geheim, user: ann}
                checks: {up: {http: "http://192.0.2.1/", token: geheim}, login: {command: "mysqladmin ping"}}
            """,
            "c.yaml");
    StatusDraft draft = new StatusDraft(configured);
    for (String node : new String[] {"n1", "n2", "n3"}) {
      draft.node(node).markOnline();
      draft.node(node).attributes().put("rmq-node", "rabbit@" + node);
    }
    draft.node("n3").markLost();
    state = draft.toState();
  }

  private @Nullable String find(String xpath) {
    return CibQuery.find(state, xpath);
  }

  /** The agent {@code rabbitmq-cluster} takes the value from each line. */
  @Test
  void findsAttributesOfNodesThatAreOnline() {
    assertEquals(
        """
        <xpath-query>
          <nvpair id="status-n1-rmq-node" name="rmq-node" value="rabbit@n1"/>
          <nvpair id="status-n2-rmq-node" name="rmq-node" value="rabbit@n2"/>
        </xpath-query>\
        """,
        String.valueOf(find("//node_state[@crmd='online']//nvpair[@name='rmq-node']")));
  }

  @Test
  void returnsNullWithoutMatch() {
    assertNull(find("//node_state[@uname='n1']//lrm_resource[@id='db']/lrm_rsc_op"));
  }

  @Test
  void returnsSingleElementWithChildren() {
    String found = String.valueOf(find("//primitive[@id='db']"));
    assertTrue(found.startsWith("<primitive id=\"db\""), found);
    assertTrue(found.contains("value=\"ann\""), found);
  }

  @Test
  void leaderIsNamedByItsNumber() {
    ReportedClusterStatus status = state.status();
    state =
        new ClusterState(
            state.configuration(),
            new ReportedClusterStatus(true, "n2", null, status.nodes(), status.tickets()));
    String number = Long.toString(NodeNumber.of("n2", "n2"));
    String found = String.valueOf(find("//*[starts-with(name(), 'node') and @id=/cib/@dc-uuid]"));
    assertTrue(found.contains("<node id=") && found.contains("<node_state id="), found);
    assertTrue(CibQuery.all(state).contains("dc-uuid=\"" + number + "\""), number);
  }

  @Test
  void masksPasswords() {
    String all = CibQuery.all(state);
    assertTrue(all.startsWith("<cib "), all);
    assertFalse(all.contains("geheim"), all);
    assertNull(find("//nvpair[@value='geheim']"));
    assertFalse(all.contains("mysqladmin"), all);
    String forRecovery = CibQuery.allWithCommands(state);
    assertTrue(forRecovery.contains("mysqladmin ping"), forRecovery);
    assertFalse(forRecovery.contains("geheim"), forRecovery);
  }

  @ParameterizedTest
  @ValueSource(strings = {"//node[", "count(//node)", "document('/etc/passwd')", ""})
  void rejectsOtherExpressions(String xpath) {
    assertThrows(IllegalArgumentException.class, () -> find(xpath));
  }
}
