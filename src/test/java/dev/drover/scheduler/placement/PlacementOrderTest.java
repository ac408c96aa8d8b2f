package dev.drover.scheduler.placement;

import static dev.drover.model.fact.CloneOptionsBuilder.instances;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.Role;
import dev.drover.scheduler.placement.ResourcePlacer.PlacementResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that placement does not depend on the order of its input. */
class PlacementOrderTest {
  private static final long SEED = 20240817;

  @Test
  void placementDoesNotDependOnTheOrderOfScores() {
    Random random = new Random(SEED);
    for (int run = 0; run < 30; run++) {
      TestCluster cluster = randomCluster(random);
      PlacementResult first = cluster.place();
      Collections.shuffle(cluster.preferences, random);
      Collections.shuffle(cluster.promotionScores, random);
      assertEquals(first, cluster.place(), "seed " + SEED + ", run " + run);
    }
  }

  private static TestCluster randomCluster(Random random) {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2", "n3", "n4").group("g", "g1", "g2", "g3");
    cluster
        .clone("c", instances(3).promoted(1).interleaved().build(), "db")
        .clone("d", instances(4).build(), "fs");
    List<String> ids = new ArrayList<>(List.of("g", "c", "d"));
    for (int i = 0; i < 8; i++) {
      cluster.primitive("p" + i);
      ids.add("p" + i);
    }
    for (int i = 0; i < 25; i++) {
      String node = "n" + (1 + random.nextInt(4));
      String score =
          random.nextInt(5) == 0 ? "-INFINITY" : Integer.toString(random.nextInt(200) - 60);
      cluster.prefers(ids.get(random.nextInt(ids.size())), node, score);
    }
    for (int i = 0; i < 10; i++) {
      String dependent = ids.get(random.nextInt(ids.size()));
      String primary = ids.get(random.nextInt(ids.size()));
      if (!dependent.equals(primary)) {
        cluster.colocate(
            dependent,
            primary,
            List.of("INFINITY", "-INFINITY", "50", "-50").get(random.nextInt(4)));
      }
    }
    cluster
        .active("db:1", Role.UNPROMOTED, "n3")
        .active("fs:0", Role.STARTED, "n2")
        .active("p3", Role.STARTED, "n4");
    cluster.promotionScore("db:1", "n3", "5").promotionScore("db:0", "n1", "7");
    return cluster;
  }
}
