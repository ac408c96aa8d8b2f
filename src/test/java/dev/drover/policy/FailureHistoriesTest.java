package dev.drover.policy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.cib.CibReader;
import dev.drover.model.Role;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.task.Task;
import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the cluster does about the history of the resource {@code web} on node {@code a}. */
class FailureHistoriesTest {
  private static final long RECORDED_AT = 1_767_225_600;
  private static final int INTERVAL_MS = 10_000;

  @ParameterizedTest
  @CsvSource({
    "ignore, ''",
    "block, ''",
    "restart, start web on a; stop web on a",
    "migrate, start web on b; stop web on a",
    "standby, start web on b; stop web on a",
    "stop, stop web on a",
    "fence, start web on b"
  })
  void failedMonitorHasEffectOfItsOption(String onFail, String calls) throws Exception {
    Decision decision = new History().onFail("monitor", onFail).ok("start").monitor(1).decide();

    assertThat(String.join("; ", calls(decision))).isEqualTo(calls);
    assertThat(web(decision).blocked()).isEqualTo(onFail.equals("block"));
    assertThat(nodeA(decision).standbyOnFail()).isEqualTo(onFail.equals("standby"));
    assertThat(nodeA(decision).uncleanReason() != null).isEqualTo(onFail.equals("fence"));
  }

  @Test
  void onFailDemoteStopsNothing() throws Exception {
    Decision decision =
        new History().promotable().onFail("promote", "demote").failed("promote").decide();

    assertThat(calls(decision)).contains("demote web on a").doesNotContain("stop web on a");
  }

  @Test
  void blockedDemotionLeavesInstanceAloneAndPromotesNoOther() throws Exception {
    Decision decision =
        new History().promotable().onFail("demote", "block").failed("demote").decide();

    assertThat(web(decision).role()).isEqualTo(Role.PROMOTED);
    assertThat(calls(decision)).containsExactly("start web on b");
  }

  @Test
  void demotionEndsOnlyFailureThatCallsForIt() throws Exception {
    History mild = new History().promotable().onFail("promote", "demote");
    History severe = new History().promotable().onFail("promote", "restart");

    assertThat(calls(mild.failed("promote").ok("demote").decide())).doesNotContain("stop web on a");
    assertThat(calls(severe.failed("promote").ok("demote").decide())).contains("stop web on a");
  }

  @Test
  void failedStopInsideContainerRestartsItAlthoughResourceStaysStopped() throws Exception {
    Decision decision =
        new History()
            .option("container", "vm")
            .onFail("monitor", "stop")
            .ok("start")
            .monitor(1)
            .failed("stop")
            .decide();

    assertThat(calls(decision))
        .contains("stop vm on a")
        .noneMatch(call -> call.startsWith("start web"));
  }

  @Test
  void onFailRestartContainerRestartsBoth() throws Exception {
    History history =
        new History().option("container", "vm").onFail("monitor", "restart-container");

    assertThat(calls(history.ok("start").monitor(1).decide()))
        .containsExactly("start vm on a", "start web on a", "stop vm on a", "stop web on a");
  }

  @ParameterizedTest
  @CsvSource({"restart", "migrate", "stop", "standby"})
  void blockedStopIsNotRepeatedForEarlierFailure(String onFail) throws Exception {
    Decision decision =
        new History()
            .onFail("monitor", onFail)
            .onFail("stop", "block")
            .ok("start")
            .monitor(1)
            .failed("stop")
            .decide();

    assertThat(web(decision).blocked()).isTrue();
    assertThat(calls(decision)).noneMatch(call -> call.contains("web"));
    assertThat(nodeA(decision).standbyOnFail()).isEqualTo(onFail.equals("standby"));
  }

  @ParameterizedTest
  @CsvSource({"ignore", "block", "restart", "migrate", "stop", "standby"})
  void failedStopFencesWhateverFailedBefore(String onFail) throws Exception {
    History history = new History().onFail("monitor", onFail).ok("start").monitor(1).failed("stop");

    assertThat(nodeA(history.decide()).uncleanReason()).isNotNull();
  }

  @Test
  void standbyAndStopBothApply() throws Exception {
    History history = new History().onFail("start", "stop").onFail("monitor", "standby");
    Decision decision = history.failed("start").monitor(1).decide();

    assertThat(nodeA(decision).standbyOnFail()).isTrue();
    assertThat(calls(decision))
        .contains("stop web on a")
        .noneMatch(call -> call.startsWith("start web"));
  }

  @Test
  void recoveredResourceIsLeftAlone() throws Exception {
    assertThat(calls(new History().monitor(1).ok("stop").ok("start").decide())).isEmpty();
    assertThat(calls(new History().ok("start").monitor(1).monitor(0).decide())).isEmpty();
  }

  @Test
  void pendingStartIsShownAndEndsEarlierFailure() throws Exception {
    ResourceAssessment web = web(new History().monitor(1).pending("start").decide());

    assertThat(web.pending())
        .isEqualTo(new ResourceAssessment.OperationAssessment(Task.START, "a"));
    assertThat(web.role()).isEqualTo(Role.STARTED);
    assertThat(web.failures().failed()).isFalse();
  }

  @Test
  void expiredMonitorFailureNeedsNoRecovery() throws Exception {
    History history = new History().option("failure-timeout", "60s").ok("start").monitor(1);

    assertThat(calls(history.decideAfter(59))).contains("stop web on a");
    assertThat(calls(history.decideAfter(60))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"start", "promote", "demote"})
  void failedChangeOfRoleDoesNotExpireBeforeItsStop(String operation) throws Exception {
    History history = new History().promotable().option("failure-timeout", "60s").failed(operation);

    assertThat(calls(history.decideAfter(3600))).contains("stop web on a");
  }

  @Test
  void unexpectedPromotionDoesNotExpire() throws Exception {
    History history = new History().promotable().option("failure-timeout", "60s");

    assertThat(web(history.ok("start").monitor(8).decideAfter(3600)).role())
        .isEqualTo(Role.PROMOTED);
  }

  @Test
  void unexpectedActivityDoesNotExpire() throws Exception {
    History history = new History().option("failure-timeout", "60s").ok("stop").monitor(0, 7);

    assertThat(web(history.decideAfter(3600)).activeOn()).containsExactly("a");
  }

  /** Lists the starts, stops and changes of role, without instance numbers. */
  private static List<String> calls(Decision decision) {
    return decision.transition().executedActions().stream()
        .filter(action -> action.kind() == ExecutorKind.RESOURCE)
        .filter(action -> !"fencer".equals(action.resource()))
        .filter(action -> action.task().isStartOrPromote() || action.task().isStopOrDemote())
        .map(action -> "%s %s on %s".formatted(action.task(), action.resource(), action.node()))
        .map(call -> call.replaceAll(":\\d+", ""))
        .sorted()
        .toList();
  }

  private static ResourceAssessment web(Decision decision) {
    ResourceAssessment first = decision.assessment().resources().get(0);
    return first.members().isEmpty() ? first : first.members().get(0);
  }

  private static NodeAssessment nodeA(Decision decision) {
    return decision.assessment().nodes().get(0);
  }

  /** Builds a cluster of two nodes. The resource prefers the first one, which has its history. */
  private static final class History {
    private final StringBuilder options = new StringBuilder();
    private final StringBuilder operations = new StringBuilder();
    private final StringBuilder records = new StringBuilder();
    private boolean isPromotable;
    private boolean hasContainer;
    private int lastCall;

    History promotable() {
      isPromotable = true;
      return this;
    }

    History option(String name, String value) {
      hasContainer |= name.equals("container");
      options.append("<nvpair id='web-%1$s' name='%1$s' value='%2$s'/>".formatted(name, value));
      return this;
    }

    History onFail(String operation, String value) {
      operations.append(
          "<op id='web-%1$s' name='%1$s' interval='%2$s' on-fail='%3$s'/>"
              .formatted(operation, operation.equals("monitor") ? "10s" : "0", value));
      return this;
    }

    History ok(String operation) {
      return add(operation, 0, 0, 0, 0);
    }

    History failed(String operation) {
      return add(operation, 0, 0, 1, 0);
    }

    History pending(String operation) {
      return add(operation, 0, -1, 193, 0);
    }

    History monitor(int exitCode) {
      return monitor(exitCode, 0);
    }

    History monitor(int exitCode, int expected) {
      return add("monitor", INTERVAL_MS, 0, exitCode, expected);
    }

    private History add(String operation, int intervalMs, int status, int exitCode, int expected) {
      String key = "web_%s_%d".formatted(operation, intervalMs);
      String id = intervalMs > 0 && exitCode != expected ? "web_last_failure_0" : key;
      int call = status == -1 ? -1 : ++lastCall;
      records.append(
          """
          <lrm_rsc_op id='%s' operation_key='%s' operation='%s' interval='%d' call-id='%d'
            op-status='%d' rc-code='%d' transition-key='1:0:%d:test' last-rc-change='%d'/>
          """
              .formatted(
                  id, key, operation, intervalMs, call, status, exitCode, expected, RECORDED_AT));
      return this;
    }

    Decision decide() throws Exception {
      return decideAfter(1);
    }

    Decision decideAfter(long seconds) throws Exception {
      byte[] cib = toXml().getBytes(UTF_8);
      return ShippedRules.scheduler(ShippedRules.rules())
          .decide(
              CibReader.read(new ByteArrayInputStream(cib), "cib", warning -> {}),
              Instant.ofEpochSecond(RECORDED_AT + seconds));
    }

    private String resources() {
      String web =
          """
          <primitive id='web' class='ocf' provider='pacemaker' type='Dummy'>
            <meta_attributes id='web-options'>%s</meta_attributes><operations>%s</operations>
          </primitive>
          """
              .formatted(options, operations);
      if (isPromotable) {
        return """
        <clone id='webs'><meta_attributes id='webs-options'>
          <nvpair id='webs-promotable' name='promotable' value='true'/>
        </meta_attributes>%s</clone>
        """
            .formatted(web);
      }
      return hasContainer
          ? web + "<primitive id='vm' class='ocf' provider='pacemaker' type='Dummy'/>"
          : web;
    }

    private String toXml() {
      return """
      <cib validate-with='pacemaker-4.0' have-quorum='1'><configuration><crm_config/>
        <nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes>
        <resources>%s<primitive id='fencer' class='stonith' type='fence_dummy'/></resources>
        <constraints><rsc_location id='prefers-a' rsc='%s' node='a' score='10'/></constraints>
      </configuration><status>
        <node_state id='1' uname='a' in_ccm='true' crmd='online' join='member' expected='member'>
          <lrm id='1'><lrm_resources>
            <lrm_resource id='web' class='ocf' provider='pacemaker' type='Dummy'>%s</lrm_resource>
            %s
          </lrm_resources></lrm>
        </node_state>
        <node_state id='2' uname='b' in_ccm='true' crmd='online' join='member' expected='member'/>
      </status></cib>
      """
          .formatted(
              resources(),
              isPromotable ? "webs" : "web",
              records,
              hasContainer ? DependencyAliasesTest.history("vm", "start", 0, 0) : "");
    }
  }
}
