package dev.drover.model.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.AgentId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class GuardedUnitsTest {
  private static final String OPTION = GuardedUnits.OPTION;

  private static String guardOf(String resource) throws Exception {
    String file =
        "nodes: [a, b]\noptions: {fencing-enabled: false}\nresources:\n  - "
            + resource.replace("UNIT", "primitive: u, agent: 'systemd:u'");
    GuardedService unit =
        GuardedUnits.of(ClusterFileReader.read(file, "c.yaml").configuration()).get("u");
    return unit == null ? "none" : unit.guard().name();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "DEFAULT | {UNIT}",
        "DEFAULT | {group: g, members: [{UNIT}]}",
        "DEFAULT | {clone: c, options: {clone-max: 1}, of: {UNIT}}",
        "none    | {clone: c, of: {UNIT}}",
        "none    | {clone: c, of: {group: g, members: [{UNIT}]}}",
        "none    | {UNIT, options: {x-drover-safe-to-run-twice: true}}",
        "none    | {UNIT, options: {" + OPTION + ": false}}",
        "none    | {group: g, options: {" + OPTION + ": false}, members: [{UNIT}]}",
        "STATED  | {UNIT, options: {" + OPTION + ": true}}",
        "STATED  | {clone: c, options: {" + OPTION + ": true}, of: {UNIT}}",
        "SIGNER  | {UNIT, options: {x-drover-other-signer-exit-codes: 2}}",
        "SIGNER  | {UNIT, options: {x-drover-handover-margin: 5s}}",
        "none    | {UNIT, options: {x-drover-handover-margin: 5s, " + OPTION + ": false}}",
        "none    | {clone: c, options: {promotable: true}, of: {UNIT, options: {x-drover-handover-margin: 5s}}}"
      })
  void guardsWhatMayRunOnlyOnce(String expected, String resource) throws Exception {
    assertThat(guardOf(resource)).isEqualTo(expected);
  }

  @ParameterizedTest
  @EnumSource
  void previousReleaseKeepsEachStrictGuard(StartGuard guard) {
    GuardedService unit = new GuardedService(AgentId.parse("systemd:web"), guard);

    assertThat(AgentId.parse(unit.format()).mayBeUnit()).isEqualTo(guard.isStrict());
    assertThat(GuardedService.parse(unit.format()).agent()).isEqualTo(unit.agent());
    assertThat(GuardedService.parse(unit.format()).guard().isStrict()).isEqualTo(guard.isStrict());
  }
}
