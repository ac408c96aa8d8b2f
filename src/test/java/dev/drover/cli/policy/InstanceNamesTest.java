package dev.drover.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.RuleWarnings;
import dev.drover.loading.SimulationInput;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.source.FactExample;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A condition that names a cloned resource, where ids are those of instances, is reported. */
class InstanceNamesTest {
  private static final String CLONED =
      """
      nodes: [n1, n2]
      resources:
        - {primitive: web, agent: "systemd:web"}
        - {clone: db-clone, of: {primitive: db, agent: "systemd:db"}}
        - {clone: stacks, of: {group: stack, members: [{primitive: proxy, agent: "systemd:proxy"}]}}
      """;

  private static final String WARNING = "so only its instances have ids";

  @TempDir private Path temp;

  private String check(String rules, String... clusterFiles) throws Exception {
    Path policy = temp.resolve("policy");
    Files.writeString(
        Files.createDirectories(policy.resolve("5-act")).resolve("own.drl"),
        "import dev.drover.model.fact.*;\n" + rules);
    List<ClusterState> clusters = new ArrayList<>();
    for (String text : clusterFiles) {
      Path file = Files.writeString(temp.resolve("cluster.yaml"), text);
      clusters.add(SimulationInput.read(file).cluster());
    }
    StringWriter warnings = new StringWriter();
    RuleWarnings.printUnknownNames(policy, clusters, new PrintWriter(warnings));
    return warnings.toString();
  }

  private static String rule(String when) {
    return RuleFolderWriter.ruleText("Mine", when, "insertLogical(new Stays(\"db\", \"why\"));");
  }

  @Test
  void namesThePlaceAndTheCorrection() throws Exception {
    assertThat(check(rule("Active(resource == \"db\")"), CLONED))
        .contains(
            "own.drl:4:20: found `db`",
            "`Active.resource`",
            "inside of `db-clone`",
            "`Resource($r : id, baseName == \"db\")`");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "not Failed(resource == \"db\")",
        "Placed(\"db\" == resource)",
        "Resource(id != \"db\")",
        "Resource(id == \"stack\")",
        "Resource(parent == \"stack\")",
        "GroupMember(member == \"proxy\")",
        "Active(resource in (\"web\", \"db\"))",
        "Active(resource not in (\"db\"))",
        "Active(resource == \"web\" || == \"db\")",
        "Active(resource == 'db')",
        "Active(resource.equals(\"db\"))",
        "Active(\"DB\".equalsIgnoreCase(this.resource()))",
        "Active(resource matches \"web|db\")",
        "Active(resource.endsWith(\"db\"))",
        "Active(resource str[endsWith] \"db\")",
        "Active(List.of(\"db\").contains(resource))",
        "Active($r : resource == \"db\")",
        "Active($r : resource) Node($r == \"db\")",
        "$a : Active() Node($a.resource == \"db\")",
        "ConfiguredPrimitive($p : name, name == \"db\") Active(resource == $p)",
        "accumulate(Active(resource == \"db\"); $n : count())",
        "forall(Node($n : id) Active(node == $n, resource == \"db\"))"
      })
  void reportsEachFormOfComparison(String when) throws Exception {
    assertThat(check(rule(when), CLONED)).containsOnlyOnce(WARNING);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Active(resource == \"web\")",
        "Active(resource == \"db:0\")",
        "Active(resource.startsWith(\"db\"))",
        "Active(resource == \"db\" || resource matches \"db:.*\")",
        "Active(resource matches \"[a-z]+\")",
        "Resource(id == \"db-clone\")",
        "Resource($r : id, baseName == \"db\") Active(resource == $r)",
        "LastLocation(resource == \"db\")",
        "ClassifiedResult(result.resource == \"db\")",
        "Stays(resource == \"db\")"
      })
  void acceptsConditionThatCanMatch(String when) throws Exception {
    assertThat(check(rule(when), CLONED)).isEmpty();
  }

  @Test
  void acceptsNameThatAnotherClusterDoesNotClone() throws Exception {
    String plain = "nodes: [n1]\nresources: [{primitive: db, agent: \"systemd:db\"}]";
    assertThat(check(rule("Active(resource == \"db\")"), CLONED, plain)).isEmpty();
  }

  @Test
  void examplesOfTheManualWorkWithAClonedDatabase() throws Exception {
    String examples =
        FactExample.loadAll().stream().map(FactExample::rule).collect(Collectors.joining());
    assertThat(check(examples, CLONED)).doesNotContain(WARNING);
  }
}
