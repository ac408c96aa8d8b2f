package dev.drover.scheduler.judge;

import static dev.drover.scheduler.judge.Cluster.INFINITY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.scheduler.judge.Cluster.Action;
import dev.drover.scheduler.judge.Cluster.Location;
import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Cluster.Strategy;
import dev.drover.scheduler.judge.Event.Failure;
import dev.drover.scheduler.judge.Finding.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the judge with right and wrong states for each goal. */
class JudgeTest {
  private Cluster cluster = new Cluster(2);
  private Situation situation = new Situation(cluster);

  @Test
  void reportsEachBrokenHardConstraint() {
    Resource disk = promotable("disk");
    Resource files = primitive("fs", 0);
    cluster.colocate(files, disk, Role.PROMOTED, INFINITY);
    String right = "disk=n1*,n2 fs=n1";
    assertThat(judge("", right)).isEmpty();
    assertThat(judge("", "disk=n1*,n2 fs=n2")).containsExactly(Kind.CONSTRAINT_BROKEN);
    assertThat(judge("", "disk=n1*,n2* fs=n1")).containsExactly(Kind.CONSTRAINT_BROKEN);
    for (Event event :
        List.of(
            new Event.StandbyBegins("n2"),
            new Event.Disabled(files),
            new Failure(files.first(), "n1"),
            new Event.Ban(new Location(disk.id, Role.PROMOTED, "n1", -INFINITY)))) {
      situation = new Situation(cluster);
      event.applyTo(situation);
      assertThat(judge(right, right)).as("%s", event).containsExactly(Kind.CONSTRAINT_BROKEN);
    }
  }

  @Test
  void respectsOrdersAndOptIn() {
    Resource database = primitive("db", 0);
    cluster.startAfter(primitive("app", 0), Action.START, database);
    cluster.isOptIn = true;
    cluster.locate("app", Role.ANY, "n1", 0);
    assertThat(judge("", "")).isEmpty();
    assertThat(judge("", "app=n1")).containsExactly(Kind.CONSTRAINT_BROKEN);
    assertThat(judge("", "db=n1 app=n1")).containsExactly(Kind.CONSTRAINT_BROKEN);
  }

  @Test
  void negativeScoreForbidsNodeUnlessColocationOutweighsIt() {
    Resource disk = promotable("disk");
    Resource files = primitive("fs", 0);
    cluster.locate("fs", Role.ANY, "n2", -50);
    situation.lostNodes.add("n1");
    assertThat(judge("disk=n1*,n2 fs=n1", "disk=n2*")).isEmpty();
    assertThat(judge("disk=n1*,n2 fs=n1", "disk=n2* fs=n2")).contains(Kind.CONSTRAINT_BROKEN);
    cluster.colocate(files, disk, Role.PROMOTED, INFINITY);
    assertThat(judge("disk=n1*,n2 fs=n1", "disk=n2*")).containsExactly(Kind.COULD_RUN);
    assertThat(judge("disk=n1*,n2 fs=n1", "disk=n2* fs=n2")).isEmpty();
  }

  @Test
  void peerTakesLastNodeFromCitizenOfAnyPriority() {
    Resource peer = primitive("peer", 0);
    Resource citizen = primitive("citizen", 0);
    citizen.priority = 10;
    cluster.colocate(citizen, peer, Role.ANY, -INFINITY);
    situation.lostNodes.add("n1");
    assertThat(judge("peer=n1 citizen=n2", "peer=n2")).isEmpty();
    assertThat(judge("peer=n1 citizen=n2", "citizen=n2")).containsExactly(Kind.PRIMARY_KEPT_DOWN);
  }

  @Test
  void lastReplicaIsPromotedDespiteItsAddress() {
    cluster.colocate(primitive("reader", 0), promotable("db"), Role.UNPROMOTED, INFINITY);
    situation.lostNodes.add("n1");
    assertThat(judge("db=n1*,n2 reader=n2", "db=n2*")).isEmpty();
    assertThat(judge("db=n1*,n2 reader=n2", "db=n2 reader=n2"))
        .containsExactly(Kind.PRIMARY_KEPT_DOWN);
  }

  @Test
  void onlyHigherPriorityEvicts() {
    useNodes(2, 4);
    Resource lost = primitive("lost", 4);
    primitive("healthy", 4);
    situation.lostNodes.add("n1");
    String before = "lost=n1 healthy=n2";
    assertThat(judge(before, "healthy=n2")).isEmpty();
    assertThat(judge(before, "lost=n2")).containsExactly(Kind.EVICTED);
    assertThat(judge(before, "lost=n2 healthy=n2")).containsExactly(Kind.CONSTRAINT_BROKEN);
    lost.priority = 1;
    assertThat(judge(before, "healthy=n2")).containsExactly(Kind.COULD_RUN);
    assertThat(judge(before, "lost=n2")).isEmpty();
  }

  @Test
  void secondDiskFollowsFirstEvenIfHeld() {
    Resource files = primitive("fs", 0);
    Resource logs = promotable("logs");
    logs.stickiness = INFINITY;
    cluster.colocate(files, promotable("data"), Role.PROMOTED, INFINITY);
    cluster.colocate(files, logs, Role.PROMOTED, INFINITY);
    ban("data", "n1");
    String before = "data=n1*,n2 logs=n1*,n2 fs=n1";
    assertThat(judge(before, "data=n2* logs=n1,n2* fs=n2")).isEmpty();
    assertThat(judge(before, "data=n2* logs=n1*,n2")).containsExactly(Kind.COULD_RUN);
  }

  @Test
  void siteMovesOnlyForCriticalMailer() {
    Resource mailer = primitive("mailer", 0);
    cluster.colocate(mailer, primitive("site", 0), Role.ANY, INFINITY);
    ban("mailer", "n1");
    String before = "site=n1 mailer=n1";
    assertThat(judge(before, "site=n2 mailer=n2")).isEmpty();
    assertThat(judge(before, "site=n1")).containsExactly(Kind.COULD_RUN);
    mailer.first().isCritical = false;
    assertThat(judge(before, "site=n2 mailer=n2")).containsExactly(Kind.NEEDLESS_MOVE);
    assertThat(judge(before, "site=n1")).isEmpty();
  }

  @Test
  void peerSwapsWithBannedCitizenUnlessHeld() {
    Resource peer = primitive("peer", 0);
    cluster.colocate(primitive("citizen", 0), peer, Role.ANY, -INFINITY);
    ban("citizen", "n2");
    String before = "peer=n1 citizen=n2";
    assertThat(judge(before, "peer=n2 citizen=n1")).isEmpty();
    assertThat(judge(before, "peer=n1")).containsExactly(Kind.COULD_RUN);
    peer.stickiness = INFINITY;
    assertThat(judge(before, "peer=n2 citizen=n1")).containsExactly(Kind.NEEDLESS_MOVE);
    assertThat(judge(before, "peer=n1")).isEmpty();
  }

  @Test
  void smallMachineMovesOnlyForEqualOrHigherPriority() {
    useNodes(3, 4);
    Resource large = primitive("large", 4);
    primitive("one", 2);
    primitive("two", 2);
    situation.lostNodes.add("n3");
    String before = "one=n1 two=n2 large=n3";
    assertThat(judge(before, "one=n2 two=n2 large=n1")).isEmpty();
    assertThat(judge(before, "one=n1 two=n2")).containsExactly(Kind.COULD_RUN);
    large.priority = -1;
    assertThat(judge(before, "one=n2 two=n2 large=n1")).containsExactly(Kind.NEEDLESS_MOVE);
    assertThat(judge(before, "one=n1 two=n2")).isEmpty();
  }

  @Test
  void eitherOfEqualsMayRunAndGroupRunsItsFirstMembers() {
    useNodes(1, 2);
    cluster.addGroup("group", List.of("a", "b", "c")).services.forEach(each -> each.load = 1);
    primitive("signer", 2);
    assertThat(judge("", "signer=n1")).isEmpty();
    assertThat(judge("", "a=n1 b=n1")).isEmpty();
    assertThat(judge("", "a=n1")).containsExactly(Kind.COULD_RUN);
  }

  @Test
  void firstInstanceComesBeforeStartOfFurtherOne() {
    useNodes(2, 1);
    cluster.addClone("web", Resource.Kind.CLONE, 2).first().load = 1;
    primitive("app", 1);
    assertThat(judge("", "web=n1 app=n2")).isEmpty();
    assertThat(judge("", "web=n1,n2")).containsExactly(Kind.COULD_RUN);
    assertThat(judge("web=n1,n2", "web=n1,n2")).isEmpty();
    assertThat(judge("web=n1,n2", "web=n1 app=n2")).containsExactly(Kind.EVICTED);
  }

  @Test
  void promotableCloneKeepsItsReplica() {
    useNodes(2, 1);
    promotable("db").first().load = 1;
    primitive("app", 1);
    assertThat(judge("", "db=n1*,n2")).isEmpty();
  }

  @Test
  void preferenceMayMoveDatabaseButFailedExporterMayNot() {
    Resource exporter = primitive("exporter", 0);
    cluster.colocate(exporter, promotable("db"), Role.PROMOTED, 500);
    cluster.locate("exporter", Role.ANY, "n2", 200);
    String before = "db=n1*,n2 exporter=n1";
    assertThat(judge(before, "db=n1,n2* exporter=n2")).isEmpty();
    situation.failures.add(new Failure(exporter.first(), "n1"));
    assertThat(judge(before, "db=n1,n2* exporter=n2")).containsExactly(Kind.NEEDLESS_MOVE);
    assertThat(judge(before, "db=n1*,n2 exporter=n2")).isEmpty();
  }

  @Test
  void differenceIsNoTieIfScoresDiffer() {
    primitive("web", 0);
    assertThat(Judge.isTie(outcome("", "web=n1"), placement("web=n2"))).isTrue();
    assertThat(Judge.isTie(outcome("", "web=n1"), placement(""))).isFalse();
    cluster.locate("web", Role.ANY, "n2", 50);
    assertThat(Judge.isTie(outcome("", "web=n1"), placement("web=n2"))).isFalse();
  }

  private void useNodes(int count, int capacity) {
    cluster = new Cluster(count);
    cluster.strategy = Strategy.UTILIZATION;
    cluster.nodes.forEach(node -> cluster.capacities.put(node, capacity));
    situation = new Situation(cluster);
  }

  private Resource primitive(String id, int load) {
    Resource resource = cluster.addPrimitive(id);
    resource.stickiness = 100;
    resource.first().load = load;
    return resource;
  }

  private Resource promotable(String id) {
    Resource clone = cluster.addClone(id, Resource.Kind.PROMOTABLE_CLONE, cluster.nodes.size());
    cluster.nodes.forEach(node -> clone.promotionScores.put(node, 1000));
    return clone;
  }

  private void ban(String target, String node) {
    situation.bans.add(new Location(target, Role.ANY, node, -INFINITY));
  }

  private List<Kind> judge(String before, String after) {
    return Judge.judge(outcome(before, after)).stream().map(Finding::kind).distinct().toList();
  }

  private Outcome outcome(String before, String after) {
    return Outcome.of(situation, placement(before), placement(after));
  }

  /** Reads the text of a {@link Placement}. */
  private static Placement placement(String text) {
    Placement placement = Placement.EMPTY;
    for (String entry : text.isEmpty() ? new String[0] : text.split(" ", -1)) {
      String[] parts = entry.split("=", -1);
      for (String node : parts[1].split(",", -1)) {
        placement = placement.plus(parts[0], node.replace("*", ""), node.endsWith("*"));
      }
    }
    return placement;
  }
}
