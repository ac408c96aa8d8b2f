package dev.drover.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.preview.TransitionPreview;
import dev.drover.verification.Observations;
import dev.drover.verification.Verification;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the work for a cluster with that for a larger one of the same shape. The allocated bytes
 * stand for the work, because they do not depend on the load of the machine.
 */
@Tag(TestLevel.SWEEPS)
class LinearGrowthTest {
  private static final Scheduler SCHEDULER = DefaultScheduler.create();
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final Instant NOW = Instant.EPOCH;
  private static final int GROWTH = 8;

  @Test
  void instancesOfAPromotableClone() throws InputException {
    assertLinear(
        250,
        size ->
            """
            resources:
              - clone: pool
                options: {clone-max: %d, clone-node-max: %1$d, globally-unique: true, promotable: true}
                of: %s
            """
                .formatted(size, primitive("slot")));
  }

  @Test
  void membersOfAGroup() throws InputException {
    assertLinear(
        50,
        size ->
            "resources: [{group: all, members: [%s]}]"
                .formatted(repeat(size, number -> primitive("member" + number))));
  }

  @Test
  void servicesBesidePromotableClones() throws InputException {
    IntFunction<String> resources =
        number ->
            "%s, {clone: db%d, options: {promotable: true}, of: %s}"
                .formatted(primitive("app" + number), number, primitive("copy" + number));
    IntFunction<String> colocation = "{colocate: app%d, with: db%1$d, score: 10}"::formatted;

    assertLinear(
        25,
        size ->
            "resources: [%s]\nconstraints: [%s]"
                .formatted(repeat(size, resources), repeat(size, colocation)));
  }

  private static void assertLinear(int size, IntFunction<String> shape) throws InputException {
    // The first run also loads and prepares classes.
    var unused = measure(shape.apply(2));
    double small = measure(shape.apply(size));
    double large = measure(shape.apply(GROWTH * size));

    assertThat(large / small).isLessThan(1.25 * GROWTH);
  }

  /** Starts a cluster, decides about its running state, and verifies that. */
  private static long measure(String shape) throws InputException {
    ClusterState cold =
        ClusterFileReader.read(
            "nodes: [a, b, c]\noptions: {fencing-enabled: false}\n" + shape, "cluster.yaml");
    long before = THREADS.getCurrentThreadAllocatedBytes();
    ClusterState running =
        TransitionPreview.create(cold, SCHEDULER.decide(cold, NOW), List.of(), NOW).stateAfter();
    Decision decision = SCHEDULER.decideWithAgentCalls(running, NOW).decision();
    var unused = Verification.of(decision, running, NOW, Observations.NONE, List.of());
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }

  private static String primitive(String name) {
    return "{primitive: %s, agent: 'ocf:test:service'}".formatted(name);
  }

  private static String repeat(int count, IntFunction<String> item) {
    return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(", "));
  }
}
