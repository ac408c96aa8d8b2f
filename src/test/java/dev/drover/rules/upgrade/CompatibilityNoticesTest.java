package dev.drover.rules.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.model.fact.DependencyType;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules of earlier releases keep working, and their author learns what to write today. */
class CompatibilityNoticesTest {
  private final StringWriter out = new StringWriter();

  private static List<String> notices(String text) {
    return CompatibilityNotices.find(new StoredRules(Map.of("6-order/a.drl", text)).ruleFiles())
        .stream()
        .map(Object::toString)
        .toList();
  }

  private int run(String... arguments) {
    return Drover.run(new PrintWriter(out), new PrintWriter(out), arguments);
  }

  @Test
  void everyAliasHasItsNewForm() {
    for (DependencyType type : DependencyType.values()) {
      assertThat(notices("DependencyType." + type))
          .singleElement()
          .asString()
          .contains("`Precedes.");
    }
    assertThat(
            notices(
                """
                // DependencyType.ORDERED
                Bond.ASYMMETRIC InstanceCriterion.ACTIVE
                InstanceCriterion.NOT_BANNED_FROM_CURRENT_NODE Bond.ASYMMETRIC
                """))
        .satisfiesExactly(
            first ->
                assertThat(first).contains("a.drl:2:", "`Precedes.always`", "`DependsOn.toTake`"),
            second ->
                assertThat(second).contains("a.drl:3:", "`InstanceCriterion.ON_ALLOWED_NODE`"));
  }

  @Test
  void policyKeepsItsFactsIfBuiltInOnesGetTheirNames(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("policy.yaml"), "");
    Files.writeString(
        Files.createDirectory(folder.resolve("3-score")).resolve("own.drl"),
        """
        import dev.drover.model.Role;
        import dev.drover.model.fact.*;

        declare Unavailable
          resource : String
          role : Role
        end

        declare Cause
          node : String
        end

        rule "The database is special"
        when
          Resource(id == "db")
        then
          insertLogical(new Unavailable("db", Role.STARTED));
          insertLogical(new Cause("n1"));
        end

        rule "A special resource avoids a node"
        when
          Unavailable($r : resource)
          Cause($n : node)
        then
          insertLogical(new Ban($r, $n, "Unavailable there"));
        end
        """);
    Files.writeString(
        folder.resolve("own.yaml"),
        """
        scenario: own-facts
        about: The built-in rules do not read the facts of the policy.
        cluster:
          options: {fencing-enabled: false}
          nodes: [n1, n2]
          resources:
            - {primitive: db, agent: "ocf:pacemaker:Dummy"}
            - {primitive: web, agent: "ocf:pacemaker:Dummy"}
          constraints: [{order: [db, web]}]
        steps:
          - then: [{runs: db, on: n2}, {happens: start web}]
          - when: [{standby: n2}]
            then: [{stopped: web}, {because: db, says: Unavailable there}]
        """);

    assertThat(run("test", "--rules", folder.toString())).as(out::toString).isZero();
    assertThat(run("rules", "check", folder.toString())).as(out::toString).isZero();
    assertThat(out.toString())
        .contains(
            "own.drl:4: `Unavailable` is now also the name of a built-in type", "no problems");
  }
}
