package dev.drover.tidy;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Starts the tests of the log and of daemons early. They mostly wait, and would leave the
 * processors idle at the end of a build.
 */
public final class ClustersFirst implements ClassOrderer {
  @Override
  public void orderClasses(ClassOrdererContext context) {
    context.getClassDescriptors().sort(Comparator.comparingDouble(ClustersFirst::position));
  }

  /**
   * Tests that share a lock run one after another for minutes, so they begin at once. Other waiting
   * tests are spread over the first half. Concurrent tests come last: they take all threads, which
   * would hold up the queues, and they end evenly.
   */
  private static double position(ClassDescriptor test) {
    String name = test.getTestClass().getName();
    double position = Math.floorMod(name.hashCode(), 1000) / 1000.0;
    if (test.isAnnotated(ResourceLock.class)) {
      return position - 1;
    }
    if (test.isAnnotated(Execution.class)) {
      return 1;
    }
    return name.matches("dev\\.drover\\.(raft|daemon|lab)\\..*") ? position / 2 : position;
  }
}
