package dev.drover.tidy;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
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
   * Tests that share a lock run one after another for minutes, so they begin at once. One that
   * needs several locks would hold up these queues, and comes after them. Other waiting tests are
   * spread over the first half.
   */
  private static double position(ClassDescriptor test) {
    int locks = test.findRepeatableAnnotations(ResourceLock.class).size();
    String name = test.getTestClass().getName();
    double position = Math.floorMod(name.hashCode(), 1000) / 1000.0;
    if (locks > 0) {
      return locks == 1 ? position - 1 : 0.7;
    }
    return name.matches("dev\\.drover\\.(raft|daemon|lab)\\..*") ? position / 2 : position;
  }
}
