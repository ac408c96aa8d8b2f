package dev.drover.format.report;

import static dev.drover.model.plan.NodeAssessmentBuilder.node;
import static dev.drover.model.plan.ResourceAssessmentBuilder.bundle;
import static dev.drover.model.plan.ResourceAssessmentBuilder.cloneOf;
import static dev.drover.model.plan.ResourceAssessmentBuilder.group;
import static dev.drover.model.plan.ResourceAssessmentBuilder.primitive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.DecisionBuilder;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.NodeAssessmentBuilder;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import dev.drover.model.plan.ResourceAssessmentBuilder;
import dev.drover.model.task.Task;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class AssessmentReportTest {
  private final DecisionBuilder cluster = new DecisionBuilder();

  @Test
  void writesHealthyCluster() {
    cluster.nodes(node("ship10"), node("ship9"), node("dock").offline());
    cluster.resource(primitive("till").activeOn("ship9"));
    cluster.resource(primitive("fence").agent("stonith", null, "fence_sun"));

    assertEquals(
        """
        Current cluster status:
          * Node List:
            * Online: [ ship9 ship10 ]
            * OFFLINE: [ dock ]

          * Full List of Resources:
            * till\t(ocf:acme:shop):\t Started ship9
            * fence\t(stonith:fence_sun):\t Stopped
        """,
        AssessmentReport.currentStatus(cluster.assessment()));
  }

  @Test
  void writesNodesInSpecialStatesOnTheirOwnLines() {
    cluster.resource(primitive("till").activeOn("b"));
    assertNode("UNCLEAN (online)", node("a").unclean());
    assertNode("UNCLEAN (offline)", node("a").unclean().offline());
    assertNode("UNCLEAN (pending)", node("a").unclean().offline().pending());
    assertNode("pending", node("a").pending());
    assertNode("standby", node("a").standby());
    assertNode("OFFLINE (standby)", node("a").standby().offline());
    assertNode("standby (on-fail)", node("a").standbyOnFail());
    assertNode("maintenance", node("a").maintenance());
    assertNode("OFFLINE (maintenance)", node("a").maintenance().offline());
    assertNode("online (health is RED)", node("a").health("red"));
    assertNode("online (health is YELLOW)", node("a").health("yellow"));
    assertThat(statusWithNodes(node("b").standby()))
        .contains("* Node b: standby (with active resources)\n");
    assertThat(statusWithNodes(node("a").remote().maintenance()))
        .contains("* RemoteNode a: maintenance\n");
    assertThat(statusWithNodes(node("a").guestOf("box").pending()))
        .contains("* GuestNode a: pending\n");
  }

  @Test
  void listsRemoteAndGuestNodesSeparatelyAndOmitsOfflineGuests() {
    String text =
        statusWithNodes(
            node("far").remote(),
            node("lost").remote().offline(),
            node("box1").guestOf("vm1"),
            node("box2").guestOf("vm2").offline());
    assertThat(text)
        .contains(
            "    * RemoteOnline: [ far ]\n"
                + "    * RemoteOFFLINE: [ lost ]\n"
                + "    * GuestOnline: [ box1 ]\n");
    assertThat(text).doesNotContain("box2");
  }

  @Test
  void writesStateAndFlagsOfPrimitives() {
    cluster.nodes(node("a"), node("b"), node("gone").offline().unclean());
    assertLine("FAILED a", primitive("p").activeOn("a").failed());
    assertLine("FAILED", primitive("p").failed());
    assertLine("FAILED a (blocked)", primitive("p").activeOn("a").failed().blocked());
    assertLine(
        "FAILED (blocked) [ a b ]", primitive("p").activeOn("a").activeOn("b").failed().blocked());
    assertLine("Started [ a b ]", primitive("p").activeOn("a").activeOn("b"));
    assertLine("Started gone (UNCLEAN)", primitive("p").activeOn("gone"));
    assertLine(
        "FAILED gone (UNCLEAN, blocked)", primitive("p").activeOn("gone").failed().blocked());
    assertLine("Stopped (disabled)", primitive("p").targetRole(Role.STOPPED));
    assertLine(
        "Stopped (disabled, unmanaged)", primitive("p").targetRole(Role.STOPPED).unmanaged());
    assertLine(
        "Started a (disabled, maintenance)",
        primitive("p").activeOn("a").targetRole(Role.STOPPED).maintenance());
    assertLine("Started a (unmanaged)", primitive("p").activeOn("a").unmanaged());
    assertLine("Started a (failure ignored)", primitive("p").activeOn("a").failureIgnored());
    assertLine("Stopped a (LOCKED)", primitive("p").lockedTo("a"));
    assertLine("Starting a", primitive("p").pending(Task.START, "a"));
    assertLine("Started a (Monitoring)", primitive("p").activeOn("a").pending(Task.MONITOR, "a"));
    assertLine("Stopped (Not installed) ", primitive("p").failedProbe("a", 5));
    assertLine("ORPHANED Started a", primitive("p").activeOn("a").removed());
  }

  @Test
  void omitsPendingOperationsFromRevisedStatus() {
    cluster.nodes(node("a")).resource(primitive("p").activeOn("a").pending(Task.STOP, "a"));
    assertThat(AssessmentReport.currentStatus(cluster.assessment())).contains("\t Stopping a\n");
    assertThat(AssessmentReport.revisedStatus(cluster.assessment())).contains("\t Started a\n");
  }

  @Test
  void omitsInactiveRemovedResources() {
    cluster.nodes(node("a"), node("off").offline());
    cluster
        .resource(primitive("old").removed())
        .resource(primitive("older").removed().activeOn("off"));
    assertTrue(
        currentStatus().endsWith("  * Full List of Resources:\n    * No resources\n"),
        currentStatus());
  }

  @Test
  void writesMembersOfGroups() {
    cluster.nodes(node("a"));
    cluster.resource(
        group("shop", primitive("ip").activeOn("a"), primitive("till"))
            .targetRole(Role.STOPPED)
            .unmanaged());
    assertTrue(
        currentStatus()
            .contains(
                """
                    * Resource Group: shop (disabled, unmanaged):
                      * ip\t(ocf:acme:shop):\t Started a
                      * till\t(ocf:acme:shop):\t Stopped
                """),
        currentStatus());
  }

  @Test
  void groupsCloneInstancesByState() {
    cluster.nodes(node("a"), node("b"), node("c"), node("d"));
    cluster.resource(
        cloneOf(
                "web-clone",
                primitive("web:0").activeOn("b"),
                primitive("web:1").activeOn("a"),
                primitive("web:2").activeOn("c").failed(),
                primitive("web:3"))
            .nodesWithoutInstance("d", "a", "b", "c"));
    assertTrue(
        currentStatus()
            .contains(
                """
                    * Clone Set: web-clone [web]:
                      * web\t(ocf:acme:shop):\t FAILED c
                      * Started: [ a b ]
                      * Stopped: [ d ]
                """),
        currentStatus());
  }

  @Test
  void groupsPromotableInstancesByRole() {
    cluster.nodes(node("a"), node("b"), node("c"));
    cluster.resource(
        cloneOf(
                "db-clone",
                primitive("db:0").activeOn("b", Role.PROMOTED),
                primitive("db:1").activeOn("a", Role.UNPROMOTED),
                primitive("db:2").activeOn("c", Role.STARTED).unmanaged())
            .promotable());
    assertTrue(
        currentStatus()
            .contains(
                """
                    * Clone Set: db-clone [db] (promotable):
                      * db\t(ocf:acme:shop):\t Unpromoted c (unmanaged)
                      * Promoted: [ b ]
                      * Unpromoted: [ a ]
                """),
        currentStatus());
  }

  @Test
  void writesUniqueInstancesWithTheirNumbers() {
    cluster.nodes(node("a"));
    cluster.resource(
        cloneOf("ip-clone", primitive("ip:0").activeOn("a").unique(), primitive("ip:1").unique())
            .unique()
            .promotable());
    assertTrue(
        currentStatus()
            .contains(
                """
                    * Clone Set: ip-clone [ip] (promotable, unique):
                      * ip:0\t(ocf:acme:shop):\t Unpromoted a
                      * ip:1\t(ocf:acme:shop):\t Stopped
                """),
        currentStatus());
  }

  @Test
  void writesWhyCloneInstancesAreStopped() {
    cluster.nodes(node("a"), node("b"));
    cluster.resource(
        cloneOf("off", primitive("x:0"), primitive("x:1"))
            .targetRole(Role.STOPPED)
            .nodesWithoutInstance("a", "b")
            .failedProbe("b", 5));
    assertTrue(
        currentStatus()
            .contains(
                """
                    * Clone Set: off [x] (disabled):
                      * Stopped (Not installed): [ b ]
                      * Stopped (disabled): [ a ]
                """),
        currentStatus());
  }

  @Test
  void writesMembersOfPartlyActiveGroupInstances() {
    cluster.nodes(node("a"));
    cluster.resource(
        cloneOf("stack", group("part:0", primitive("one:0").activeOn("a"), primitive("two:0"))));
    assertTrue(
        currentStatus()
            .contains(
                """
                    * Clone Set: stack [part]:
                      * Resource Group: part:0:
                        * one\t(ocf:acme:shop):\t Started a
                        * two\t(ocf:acme:shop):\t Stopped
                """),
        currentStatus());
  }

  @Test
  void writesReplicasOfBundles() {
    BundleAssessment parts =
        new BundleAssessment(
            "localhost/shop:1",
            List.of(
                new BundleAssessment.Replica(
                    0, "10.0.0.5", "shop-ip-10.0.0.5", "shop-podman-0", "shop-0", "till:0"),
                new BundleAssessment.Replica(1, null, null, "shop-podman-1", "shop-1", "till:1")));
    cluster.nodes(node("a"), node("shop-0").guestOf("shop-podman-0"));
    cluster.resource(
        bundle(
            "shop",
            parts,
            primitive("shop-ip-10.0.0.5").activeOn("a"),
            primitive("shop-podman-0").activeOn("a"),
            primitive("shop-0").activeOn("a"),
            primitive("till:0").activeOn("shop-0"),
            primitive("shop-podman-1"),
            primitive("shop-1"),
            primitive("till:1")));
    assertTrue(
        currentStatus()
            .contains(
                """
                    * Container bundle set: shop [localhost/shop:1]:
                      * shop-0 (10.0.0.5)\t(ocf:acme:shop):\t Started a
                      * shop-1\t(ocf:acme:shop):\t Stopped
                """),
        currentStatus());
  }

  @Test
  void omitsConnectionsToGuestNodes() {
    cluster.nodes(node("a"), node("box").guestOf("vm"));
    cluster.resource(primitive("vm").activeOn("a")).resource(primitive("box").activeOn("a"));
    cluster.nodes(node("old").guestOf("vm")).resource(primitive("old").activeOn("a").removed());
    assertFalse(currentStatus().contains("* box\t"), currentStatus());
    assertThat(currentStatus())
        .as("reports show every removed resource that is active")
        .contains("* old\t");
  }

  @Test
  void startsWithDisabledAndBlockedInstances() {
    cluster.nodes(node("a"));
    cluster.resource(primitive("p").targetRole(Role.STOPPED));
    cluster.resource(primitive("q").activeOn("a").failed().blocked());
    cluster.resource(
        cloneOf("c", primitive("x:0").targetRole(Role.UNPROMOTED).activeOn("a")).promotable());
    cluster.resource(primitive("old").removed());
    assertTrue(
        currentStatus()
            .startsWith(
                "2 of 3 resource instances DISABLED and 1 BLOCKED from further action due to"
                    + " failure\n\n"
                    + "Current"),
        currentStatus());
  }

  @Test
  void startsWithManagementMode() {
    ClusterAssessment paused =
        new ClusterAssessment(
            true, ManagementMode.MAINTENANCE, List.of(), List.of(), List.of(), List.of());
    assertTrue(
        AssessmentReport.currentStatus(paused)
            .startsWith(
                "\n"
                    + "              *** Resource management is DISABLED ***\n"
                    + "  The cluster will not attempt to start, stop or recover services\n\n"
                    + "Current"));
    ClusterAssessment stopped =
        new ClusterAssessment(
            true, ManagementMode.STOP_ALL, List.of(), List.of(), List.of(), List.of());
    assertTrue(
        AssessmentReport.currentStatus(stopped)
            .startsWith(
                "\n"
                    + "    *** Resource management is DISABLED ***\n"
                    + "  The cluster will keep all resources stopped\n\n"));
  }

  @Test
  void writesExecutionDate() {
    assertEquals(
        "Using the original execution date of: 2001-09-09 01:46:40Z\n",
        AssessmentReport.executionDate(1_000_000_000L));
  }

  @Test
  void writesTheMostImportantOfSeveralStates() {
    assertNode("pending", node("a").pending().standby());
    assertNode("standby", node("a").standby().maintenance());
    assertNode("OFFLINE (standby)", node("a").standby().standbyOnFail().offline());
    assertLine(
        "FAILED Promoted a",
        primitive("p").activeOn("a", Role.PROMOTED).failed().pending(Task.DEMOTE, "a"));
    assertLine(
        "Started a (LOCKED, blocked)",
        primitive("p").activeOn("a").lockedTo("a").maintenance().blocked());
    assertLine("Stopped a (LOCKED)", primitive("p").lockedTo("a").failedProbe("b", 5));
  }

  @Test
  void writesUnusualInstancesOnTheirOwnLines() {
    cluster.nodes(node("a"), node("b"), node("gone").offline().unclean());
    cluster.resource(
        cloneOf(
            "web",
            primitive("p:0").activeOn("gone"),
            primitive("p:1").activeOn("a").activeOn("b"),
            primitive("p:2").pending(Task.START, "a"),
            primitive("p:3").activeOn("b").removed()));
    cluster.resource(
        cloneOf("shops", group("shop:0", primitive("ip:0").activeOn("a"), primitive("till:0"))));
    assertThat(currentStatus())
        .contains(
            "Started gone (UNCLEAN)",
            "Started [ a b ]",
            "Starting a",
            "ORPHANED Started b",
            "Resource Group: shop:0")
        .doesNotContain("Started:");
  }

  @Test
  void listsNoStoppedNodesIfAllInstancesRun() {
    cluster.nodes(node("a"), node("b"));
    cluster.resource(
        cloneOf("db", primitive("p:0").activeOn("a").targetRole(Role.UNPROMOTED))
            .promotable()
            .nodesWithoutInstance("a", "b"));
    assertThat(currentStatus()).endsWith("* Unpromoted (target-role): [ a ]\n");
  }

  private String currentStatus() {
    return AssessmentReport.currentStatus(cluster.assessment());
  }

  private String statusWithNodes(NodeAssessmentBuilder... nodes) {
    List<NodeAssessment> assessments =
        Arrays.stream(nodes).map(NodeAssessmentBuilder::build).toList();
    return AssessmentReport.currentStatus(
        new ClusterAssessment(
            true,
            ClusterAssessment.ManagementMode.NORMAL,
            assessments,
            cluster.assessment().resources(),
            List.of(),
            List.of()));
  }

  private void assertNode(String state, NodeAssessmentBuilder nodes) {
    String text = statusWithNodes(nodes);
    assertTrue(text.contains("  * Node List:\n    * Node a: " + state + "\n\n"), text);
  }

  private void assertLine(String state, ResourceAssessmentBuilder resource) {
    ClusterAssessment assessment =
        new ClusterAssessment(
            true,
            ClusterAssessment.ManagementMode.NORMAL,
            cluster.assessment().nodes(),
            List.of(resource.build()),
            List.of(),
            List.of());
    String text = AssessmentReport.currentStatus(assessment);
    assertTrue(text.endsWith("    * p\t(ocf:acme:shop):\t " + state + "\n"), text);
  }
}
