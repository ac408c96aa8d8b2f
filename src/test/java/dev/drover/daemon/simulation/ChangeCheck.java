package dev.drover.daemon.simulation;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.Violation.Guarantee;
import dev.drover.model.status.ClusterState;
import dev.drover.transport.peer.NodeList;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Follows the committed entries, and checks that none is lost unless an operator has accepted that,
 * and that the leader's state has their content.
 */
public final class ChangeCheck {
  private static final Pattern MARK = Pattern.compile("op\\d+x");

  /** A new leader applies its log, and a former one steps down, within so many seconds. */
  private static final int LAG_SECONDS = 8;

  /** What the entries up to one have established. */
  @SuppressWarnings("ArrayRecordComponent") // compared by identity
  private record Commit(byte[] entry, NodeList nodesBefore, @Nullable ClusterFile file) {}

  /** An attribute of n1, the entry that has set it, and how often n1 had been removed before. */
  private record Attribute(String name, int position, int removals) {}

  private final SimulatedCluster cluster;
  private final ClusterFile firstFile;
  private final List<Commit> commits = new ArrayList<>();

  /**
   * The entry of each command. A command's mark is the name of its operator. A lost entry takes
   * effect again if the cluster later continues with the log that still has it.
   */
  private final Map<String, byte[]> entries = new HashMap<>();

  private final Map<String, ClusterFile> sentFiles = new HashMap<>();
  private final List<Attribute> attributes = new ArrayList<>();

  /** The position of the next entry. The log of a new epoch commits all its entries again. */
  private int position;

  private ClusterFile latestFile;
  private boolean isLossAccepted;
  private int differingSeconds;
  private long fileChangeMillis;

  ChangeCheck(SimulatedCluster cluster, Setup setup) {
    this.cluster = cluster;
    this.firstFile = new ClusterFile(setup);
    this.latestFile = firstFile;
  }

  /** Returns the cluster file that was committed last. */
  ClusterFile file() {
    return Objects.requireNonNullElse(committedFile(), firstFile);
  }

  private @Nullable ClusterFile committedFile() {
    return commits.isEmpty() ? null : commits.get(commits.size() - 1).file();
  }

  /** Returns the cluster file with a text that a member has. */
  ClusterFile fileWithText(String text) {
    return sentFiles.values().stream()
        .filter(file -> file.text().equals(text))
        .findAny()
        .orElse(firstFile);
  }

  long millisSinceFileChange() {
    return cluster.time.millis() - fileChangeMillis;
  }

  public void fileSent(String mark, ClusterFile file) {
    sentFiles.put(mark, file);
  }

  /** Notes that an operator lets the next log lack entries. */
  void lossAccepted() {
    isLossAccepted = true;
  }

  public void committed(byte[] entry) {
    if (!commits.isEmpty() && commits.get(0).entry() == entry) {
      position = 0;
    }
    if (position < commits.size() && commits.get(position).entry() == entry) {
      position++;
      return;
    }
    if (commits.subList(0, position).stream().anyMatch(commit -> commit.entry() == entry)) {
      return; // The leader of the earlier log has committed it after the new log has.
    }
    if (position < commits.size()) {
      entriesLost();
    }
    ClusterFile file = noteCommands(entry);
    if (file == null) {
      file = committedFile();
    } else {
      fileChangeMillis = cluster.time.millis();
    }
    commits.add(new Commit(entry, cluster.nodes.list(), file));
    position++;
  }

  /**
   * Notes the commands that an entry commits, and returns its cluster file; null if it has none.
   */
  @Nullable ClusterFile noteCommands(byte[] entry) {
    ClusterFile file = null;
    String text = new String(entry, StandardCharsets.ISO_8859_1);
    for (int start = text.indexOf("op"); start >= 0; start = text.indexOf("op", start + 1)) {
      if (Character.isDigit(text.charAt(start + 2))) {
        Matcher mark = MARK.matcher(text).region(start, text.length());
        if (mark.lookingAt()) {
          boolean isNew = entries.putIfAbsent(mark.group(), entry) == null;
          if (entries.get(mark.group()) == entry && sentFiles.containsKey(mark.group())) {
            file = sentFiles.get(mark.group());
            latestFile = isNew ? file : latestFile;
          }
        }
      }
    }
    return file;
  }

  /** Returns the cluster file that any log has committed last, even one that was lost since. */
  ClusterFile latestFile() {
    return latestFile;
  }

  private void entriesLost() {
    if (!isLossAccepted) {
      cluster.violate(
          Guarantee.CHANGE_KEPT,
          "a member continues without the last %d committed entries, and nobody has accepted that"
              .formatted(commits.size() - position));
    }
    isLossAccepted = false;
    cluster.nodes.returnTo(commits.get(position).nodesBefore());
    commits.subList(position, commits.size()).clear();
    attributes.removeIf(attribute -> attribute.position() >= position);
    fileChangeMillis = cluster.time.millis();
  }

  void acknowledged(String mark, String command) {
    if (!entries.containsKey(mark)) {
      cluster.violate(
          Guarantee.CHANGE_KEPT, command + " of " + mark + " is acknowledged, but not committed");
    }
  }

  /** Notes an acknowledged attribute of n1, which had been removed so often when it was sent. */
  public void attributeSet(String name, int removals) {
    if (cluster.machines().stream().noneMatch(cluster.pairHistories::leadsOtherLog)) {
      attributes.add(new Attribute(name, commits.size() - 1, removals));
    }
  }

  /** Is called once a second. */
  void observe() {
    // The attributes of a node are removed with it.
    attributes.removeIf(attribute -> attribute.removals() < cluster.nodes.countRemovals("n1"));
    Optional<String> difference =
        cluster.machines().stream()
            .filter(SimulatedMachine::isRunning)
            .filter(machine -> !cluster.pairHistories.leadsOtherLog(machine))
            .flatMap(machine -> machine.member().stream())
            .filter(member -> member.activeLeader() != null)
            .flatMap(leader -> findDifference(leader).stream())
            .findFirst();
    differingSeconds = difference.isPresent() ? differingSeconds + 1 : 0;
    if (differingSeconds > LAG_SECONDS) {
      cluster.violate(Guarantee.CHANGE_KEPT, difference.orElseThrow());
    }
  }

  private Optional<String> findDifference(ClusterMember leader) {
    ClusterFile file = committedFile();
    if (file != null
        && !leader.replicatedState().applied().configurationText().equals(file.text())) {
      return Optional.of("the leader does not have the cluster file that was committed last");
    }
    ClusterState state = leader.activeLeader().state();
    return attributes.stream()
        .filter(attribute -> !Operator.attributes(state, "n1").containsKey(attribute.name()))
        .map(attribute -> "the acknowledged attribute " + attribute.name() + " is lost")
        .findFirst();
  }
}
