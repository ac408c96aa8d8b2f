package dev.drover.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.lab.LabProgram.Result;
import dev.drover.levels.TestLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Tests the lab in {@code src/test/lab} without a cluster. */
@Tag(TestLevel.REAL)
class LabTest {
  @Test
  @Timeout(120)
  @EnabledIfSystemProperty(named = "drover.exhaustive", matches = "true")
  void selfTestSucceeds() throws Exception {
    Result result = LabProgram.run(Map.of(), "run", "--self-test");
    LabProgram.skipIfLabCannotRun(result);
    assertEquals(0, result.exitCode(), result.output());
    assertTrue(result.output().contains("ok: active twice is noticed"), result.output());
    assertTrue(result.output().contains("ok: unexpected workload is reported"), result.output());
    assertTrue(result.output().contains("does nothing"), result.output());
  }

  @Test
  void listsTheScenariosWhenOneIsUnknown() throws Exception {
    assertRejected("no scenario `earthquake`; there are: boot-alone ", "--scenario", "earthquake");
  }

  @Test
  void rejectsInvalidOptions() throws Exception {
    assertRejected("`workload=heavy`; expected `plain` or `full`", "--option", "workload=heavy");
    assertRejected("`watchdog=soon`; expected 1 to 999 seconds", "--option", "watchdog=soon");
    assertRejected(
        "`fencing=luck`; expected `devices`, `watchdog`, `levels`, `marked` or `disabled`",
        "--option",
        "fencing=luck");
    assertRejected("needs the stack `drover`", "--option", "fencing=watchdog");
    assertRejected("`witness=maybe`; expected `yes` or `no`", "--option", "witness=maybe");
    assertRejected("needs the stack `drover`", "--option", "from=/opt/drover");
    assertRejected("`witness=yes` needs the stack `drover`", "--option", "witness=yes");
  }

  @Test
  void rejectsScenariosThatNeedOtherOptions() throws Exception {
    assertRejected("`page-kill` needs `--option workload=full`", "--scenario", "page-kill");
    assertRejected("`switch` needs a majority", "--scenario", "switch");
    assertRejected("`upgrade` tests an upgrade", "--scenario", "upgrade");
  }

  @Test
  void rejectsWhatAStackCannotRun() throws Exception {
    assertRejected("which runs: kill off ", "--stack", "keepalived", "--scenario", "leader-kill");
    assertRejected("which runs: only --database", "--stack", "patroni", "--scenario", "off");
    assertRejected("`patroni` for `postgresql`", "--stack", "patroni", "--database", "redis");
  }

  private static void assertRejected(String message, String... arguments) throws Exception {
    List<String> all = new ArrayList<>(List.of("--stack", "pacemaker"));
    all.addAll(List.of(arguments));
    Result result = LabProgram.run(Map.of(), "run", all.toArray(String[]::new));
    assertEquals(64, result.exitCode(), result.output());
    assertTrue(result.output().contains(message), result.output());
  }
}
