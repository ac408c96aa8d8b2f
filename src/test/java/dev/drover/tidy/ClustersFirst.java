package dev.drover.tidy;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Starts the tests of the log and of daemons early. They mostly wait, and would leave the
 * processors idle at the end of a build.
 */
public final class ClustersFirst implements ClassOrderer {
  @Override
  public void orderClasses(ClassOrdererContext context) {
    context.getClassDescriptors().sort(Comparator.comparingDouble(ClustersFirst::position));
  }

  /** Spreads the waiting tests over the first half, so that others use the processors meanwhile. */
  private static double position(ClassDescriptor test) {
    String name = test.getTestClass().getName();
    double position = Math.floorMod(name.hashCode(), 1000);
    return name.matches("dev\\.drover\\.(raft|daemon|lab)\\..*") ? position / 2 : position;
  }
}
