package dev.drover.scheduler.placement;

import static dev.drover.model.fact.CloneOptionsBuilder.instances;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.Colocation;
import dev.drover.scheduler.placement.PlacementInput.PlacementNode;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the placement of bundles: containers, connections and bundled instances. */
class BundlePlacementTest {
  private static TestCluster webBundle(int replicas, int promotedMax) {
    TestCluster cluster = TestCluster.withNodes("n1", "n2");
    CloneOptions containerOptions = instances(replicas).unique().build();
    ScheduledResource bundle =
        TestCluster.createResource("web", "web", ResourceKind.BUNDLE, null, containerOptions);
    CloneOptions instanceOptions = instances(replicas).promoted(promotedMax).build();
    List<BundleReplica> replicaResources = new ArrayList<>();
    for (int i = 0; i < replicas; i++) {
      String container = "web-docker-" + i;
      TestCluster.createResource(container, container, ResourceKind.PRIMITIVE, bundle, null);
      TestCluster.createResource("web-" + i, "web-" + i, ResourceKind.PRIMITIVE, bundle, null);
      replicaResources.add(new BundleReplica("web", container, "", "web-" + i, "httpd:" + i));
      cluster.nodes.add(
          new PlacementNode(
              "web-" + i,
              "web-" + i,
              false,
              true,
              false,
              "web-" + i,
              container,
              Map.of(),
              Map.of(),
              0,
              false));
      cluster.impliedColocations.add(
          new Colocation(
              "with-container", "web-" + i, null, container, null, "#uname", Score.INFINITY, true));
    }
    ScheduledResource clone =
        TestCluster.createResource(
            "web-clone", "web-clone", ResourceKind.CLONE, bundle, instanceOptions);
    for (int i = 0; i < replicas; i++) {
      TestCluster.createResource("httpd:" + i, "httpd", ResourceKind.PRIMITIVE, clone, null);
    }
    cluster.roots.add(bundle);
    cluster.replicasByBundle.put("web", replicaResources);
    return cluster;
  }

  @Test
  void spreadsContainersAndPlacesEachInstanceInItsOwn() {
    assertEquals(
        "web-docker-0@n1 web-0@n1 web-docker-1@n2 web-1@n2 httpd:0@web-0 httpd:1@web-1",
        webBundle(2, 0).describePlacement());
  }

  @Test
  void banOfBundleAppliesToContainersAndConnections() {
    TestCluster cluster = webBundle(2, 0).prefers("web", "n2", "-INFINITY");
    assertEquals("n1", cluster.place("web-docker-0").node());
    assertNull(cluster.place("web-docker-1").node());
    assertNull(cluster.place("web-1").node());
  }

  @Test
  void promotesBundledInstances() {
    TestCluster cluster = webBundle(2, 1).promotionScore("httpd:1", "web-1", "10");
    assertEquals(Role.PROMOTED, cluster.place("httpd:1").role());
    assertEquals(Role.UNPROMOTED, cluster.place("httpd:0").role());
  }

  @Test
  void placesDependentOnTheNodeOfAContainer() {
    TestCluster cluster =
        webBundle(1, 0)
            .primitive("log")
            .colocate("log", "web", "INFINITY")
            .prefers("web", "n1", "-INFINITY");
    assertEquals("n2", cluster.place("log").node());
  }
}
