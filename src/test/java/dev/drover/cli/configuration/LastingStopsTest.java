package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.OperatorRole;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that only an operator undoes an operator's stop. */
@Tag(TestLevel.SWEEPS)
class LastingStopsTest extends SignerAndWebCluster {
  private static final String STOPPED = withSigner("options: {target-role: Stopped}");
  private static final String STOPS = "Stops and Maintenance";

  @ParameterizedTest
  @CsvSource({
    "resource disable signer, signer is disabled, resource enable signer",
    "resource meta signer target-role=stopped, signer is disabled, resource meta signer target-role=Started",
    "resource meta signer priority=1 target-role=Stopped, signer is disabled, resource enable signer",
    "resource unmanage signer, signer is unmanaged, resource manage signer",
    "resource update signer meta maintenance=true, signer is in maintenance, resource meta signer maintenance=",
    "node maintenance a, the node a is in maintenance, node unmaintenance a",
    "node attribute a maintenance=on, the node a is in maintenance, node unmaintenance a",
    "property set maintenance-mode=true, the cluster is in maintenance, property unset maintenance-mode",
    "property set stop-all-resources=true, all resources are stopped, property set stop-all-resources=false"
  })
  void stopOutlastsFilesUntilItsOppositeCommand(String command, String sentence, String opposite)
      throws IOException {
    expect(0, command);
    expect(0, apply(FILE));
    expect(0, apply(withSigner("options: {priority: 2}")) + " --force");
    assertThat(expect(0, "status"))
        .containsPattern(sentence + ": set by ann at .*\\d\\d:\\d\\d:\\d\\d");
    expect(0, opposite);
    assertThat(expect(0, "status")).doesNotContain(STOPS);
    assertThat(nodesOf("signer")).hasSize(1);
  }

  @Test
  void disabledSignerStaysStoppedAndNamesItsOperator() throws Exception {
    cluster.addOperator("otto", OperatorRole.OPERATE);
    expectOf("otto", 0, "resource disable signer --wait=1min", "signer is stopped");
    expect(0, "resource disable signer", "nothing to change");
    expect(0, apply(withSigner("options: {target-role: Started}")));
    assertThat(nodesOf("signer")).isEmpty();
    assertThat(expect(0, "status --output-as=json"))
        .containsPattern(
            "\"subject\" : \"signer\", \"option\" : \"target-role\", \"value\" : \"Stopped\", [^}]*\"by\" : \"otto\", \"at\" : \"2");
    expect(0, "resource config signer", "target-role: Stopped");
    expect(65, "resource restart signer", "a resource that is not disabled");
    expectOf("otto", 0, "resource enable signer --wait=1min", "signer runs on");
  }

  @Test
  void listingShowsTheMaintenance() {
    expect(0, "property set maintenance-mode=true");
    assertThat(expect(0, "property list maintenance-mode", "true")).doesNotContain("default");
  }

  @Test
  void oppositeCommandDoesNotOutweighALaterFile() throws IOException {
    expect(0, "resource disable signer");
    expect(0, "resource enable signer");
    expect(0, apply(STOPPED));
    assertThat(nodesOf("signer")).isEmpty();
    expect(0, "resource enable signer");
    assertThat(nodesOf("signer")).hasSize(1);
    expect(0, apply(STOPPED));
    assertThat(nodesOf("signer")).isEmpty();
  }

  @Test
  void attributeDoesNotOutweighTheMaintenanceOfALaterFile() throws IOException {
    String file = FILE.replace("[a, b]", "{a: {attributes: {maintenance: true}}, b: {}}");
    expect(0, apply(file));
    expect(0, "attribute set a maintenance false");
    assertThat(expect(0, "status")).doesNotContain("a is in maintenance");
    expect(0, apply(file));
    expect(0, "status", "a is in maintenance");
  }

  @Test
  void weakerStopDoesNotOutweighALaterFile() throws IOException {
    expect(0, "resource meta signer target-role=Unpromoted");
    expect(0, apply(STOPPED));
    assertThat(nodesOf("signer")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"target-role, Stopped", "is-managed, false", "maintenance, true"})
  void fileMustNotDropAStopThatACommandHasMadeTheDefault(String option, String value)
      throws IOException {
    expect(0, "resource defaults %s=%s --force".formatted(option, value));

    expect(1, apply(FILE) + " --force", "drover resource defaults " + option + "=");

    expect(0, "resource defaults " + option + "=");
    String stated = FILE.replace("stickiness: 1", "stickiness: 1, " + option + ": " + value);
    expect(0, apply(stated) + " --force");
    expect(0, apply(FILE));
  }

  @Test
  void fileMayDropTheStopOfAFile() throws IOException {
    expect(0, apply(STOPPED));
    expect(0, "resource meta web priority=1");
    expect(0, apply(FILE));
    assertThat(nodesOf("signer")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "primitive: signer,| primitive: signer, options: {target-role: Stopped},| resource enable signer",
        "primitive: signer,| primitive: signer, options: {is-managed: false},| resource manage signer",
        "primitive: signer,| primitive: signer, options: {maintenance: true},| resource meta signer maintenance=",
        "[a, b]| {a: {attributes: {maintenance: true}}, b: {}}| node unmaintenance a",
        "nodes:| options: {maintenance-mode: true};nodes:| property unset maintenance-mode"
      })
  void fileMustNotDropWhatAnOlderReleaseHasStored(String part, String stop, String opposite)
      throws IOException {
    String stored = FILE.replace(part, stop.replace(';', '\n'));
    storeAsOlderCommand(stored);
    expect(0, apply(stored + "# a file that keeps the stop does not own it\n"));
    expect(1, apply(FILE), "`drover " + opposite + "`");
    expect(1, apply(FILE) + " --force", "nothing was changed");
    expect(0, opposite);
    expect(0, apply(FILE));
  }

  @Test
  void fileMustNotDropAStoredStopTogetherWithItsResource() throws IOException {
    String without = FILE.replace(SIGNER, "");
    storeAsOlderCommand(STOPPED);
    assertThat(nodesOf("signer")).isEmpty();
    expect(1, apply(without) + " --force", "signer is disabled", "`drover resource delete signer`");
    expect(0, "resource meta signer target-role=Stopped");
    expect(0, apply(without));
    expect(0, apply(FILE));
    assertThat(nodesOf("signer")).isEmpty();
  }

  @Test
  void storedStopOfAGroupLetsAMemberGoOnlyIfItStaysOrACommandDeletesIt() throws IOException {
    String one = GROUPED.replace("group: all,", "group: all, options: {target-role: Stopped},");
    String two = one.replace("members: [", "members: [{primitive: ip, agent: ocf:test:service}, ");
    storeAsOlderCommand(two);
    assertThat(nodesOf("signer")).isEmpty();
    expect(1, apply(FILE.replace(SIGNER, "")), "all is disabled");
    expect(0, apply(one));
    expect(0, apply(two));
    expect(0, "resource delete ip");
    expect(0, "resource delete signer");
  }

  @Test
  void fileMustNotDropAStoredMaintenanceTogetherWithItsNode() throws IOException {
    storeAsOlderCommand(
        FILE.replace("[a, b]", "{a: {}, b: {}, c: {attributes: {maintenance: true}}}"));
    expect(1, apply(FILE) + " --force", "the node c is in maintenance");
  }

  @ParameterizedTest
  @CsvSource({"systemd:sign.service", "service:sign"})
  void otherSpellingOfAUnitDoesNotHideARenaming(String agent) throws IOException {
    String unit =
        "  - {primitive: old, agent: \"systemd:sign\", options: {target-role: Stopped}}\n";
    expect(0, apply(FILE + unit) + " --force");
    expect(0, "resource disable old");
    expect(
        1,
        apply(FILE + "  - {primitive: new, agent: \"%s\"}\n".formatted(agent)) + " --force",
        "new may be old under another name");
  }

  @Test
  void repeatedDisableLetsTheFileThroughAndKeepsTheStop() throws IOException {
    storeAsOlderCommand(STOPPED);
    expect(1, apply(FILE), "`drover resource disable signer` to keep it");
    expect(0, "resource disable signer");
    expect(0, apply(FILE));
    assertThat(nodesOf("signer")).isEmpty();
  }

  @Test
  void memberDoesNotEscapeFromADisabledGroup() throws IOException {
    expect(0, apply(GROUPED));
    expect(0, "resource disable all");
    expect(0, "resource enable signer", "stays stopped, because `all` is disabled");
    expect(1, apply(FILE), "all is disabled", "`drover resource enable all`");
    expect(1, apply(GROUPED.replace("signer,", "signer, options: {target-role: Started},")));
    expect(1, "resource ungroup all", "all is disabled");
    assertThat(nodesOf("signer")).isEmpty();
    expect(0, "resource disable signer");
    expect(0, apply(FILE));
    assertThat(nodesOf("signer")).isEmpty();
  }

  @Test
  void enablingACloneEndsTheStopOfItsContent() throws IOException {
    expect(0, "resource disable web");
    expect(0, "resource clone web clone-max=1");
    assertThat(nodesOf("web")).isEmpty();
    expect(0, "resource enable web-clone --wait=1min", "runs on");
  }

  @Test
  void stopOutlastsRenamingAndOmissionButNotDeletion() throws IOException {
    expect(0, "resource disable signer --wait=1min");
    expect(
        1,
        apply(FILE.replace("signer", "validator")),
        "validator may be signer under another name");
    expect(0, apply(FILE.replace(SIGNER, "")));
    assertThat(expect(0, "status")).doesNotContain(STOPS);
    expect(0, apply(FILE));
    assertThat(nodesOf("signer")).isEmpty();
    expect(0, "resource delete signer");
    expect(0, apply(FILE));
    assertThat(nodesOf("signer")).hasSize(1);
  }

  @Test
  void resourceThatIsCreatedDisabledStaysSo() throws IOException {
    expect(0, "resource create spare ocf:test:service --disabled");
    expect(0, apply(FILE + WEB.replace("web", "spare")));
    assertThat(nodesOf("spare")).isEmpty();
    expect(0, "status", "spare is disabled: set by ann");
  }

  @Test
  void backupKeepsAStopAndRestoreEndsNone() {
    expect(0, "resource disable web");
    expect(0, "cluster backup " + folder.resolve("backup.tar.gz"));
    expect(0, "resource enable web");
    expect(0, "resource disable signer");
    expect(
        0,
        "cluster restore " + folder.resolve("backup.tar.gz"),
        "only `drover resource enable signer` ends");
    assertThat(nodesOf("signer")).isEmpty();
    assertThat(nodesOf("web")).isEmpty();
  }

  @Test
  void restartLeavesNoStopBehind() {
    expect(0, "resource restart signer --wait=1min", "signer runs on");
    assertThat(expect(0, "config show")).doesNotContain("target-role");
  }
}
