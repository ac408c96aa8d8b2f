package dev.drover.client;

import dev.drover.client.CommandClient.CommandSession;
import dev.drover.format.Await;
import dev.drover.format.DaemonThreads;
import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.protocol.ClusterActivity;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ListRecordings;
import dev.drover.protocol.OperatorRequest.ShowActivity;
import dev.drover.protocol.OperatorRequest.ShowRecordedRules;
import dev.drover.protocol.OperatorRequest.ShowRecording;
import dev.drover.recording.RecordedRules;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingFormat;
import dev.drover.recording.RecordingList;
import dev.drover.recording.RecordingList.Gap;
import dev.drover.recording.RecordingSource;
import dev.drover.recording.RecordingSummary;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Lists and fetches the recordings of all members of a running cluster. Each member is asked
 * directly, so no leader is needed. The connections stay open. Thread-safe.
 */
public final class RecordingClient implements RecordingSource, AutoCloseable {
  /** A member that needs longer for its list has a disk that hangs. */
  private static final Duration LIST_TIMEOUT = Duration.ofSeconds(20);

  private final Map<String, CommandSession> sessions = new LinkedHashMap<>();
  private final boolean masksSecrets;
  private final AtomicReference<NodeList> nodes;

  /**
   * Starts to connect to all members.
   *
   * @param site the site file of an operator
   * @param masksSecrets whether to ask for masked recordings; the role {@code read} gets no others
   * @throws IOException if the certificate cannot be read
   */
  public RecordingClient(ClusterAccess access, SiteConfiguration site, boolean masksSecrets)
      throws IOException {
    this.masksSecrets = masksSecrets;
    this.nodes = new AtomicReference<>(site.nodeList());
    for (SiteConfiguration.Member member : site.members()) {
      if (!member.isWitness()) {
        sessions.put(
            member.name(),
            new CommandClient(access, site.withOnlyMember(member), null, nodes::set).open());
      }
    }
  }

  /**
   * Asks all members at the same time.
   *
   * @throws IOException if none of them answers
   */
  @Override
  public RecordingList list(Instant since) throws IOException {
    return list(since, Set.of());
  }

  /** Asks all members but those that are known to be unreachable, which would take seconds. */
  public RecordingList list(Instant since, Set<String> unreachable) throws IOException {
    List<RecordingList> lists = new ArrayList<>();
    askAll(
        unreachable,
        member -> list(member, since),
        lists::add,
        (member, reason) -> lists.add(noAnswer(member, reason)));
    RecordingList all = RecordingList.merge(lists);
    if (all.gaps().stream().filter(gap -> gap.kind() == Gap.Kind.NO_ANSWER).count()
        == sessions.size()) {
      throw new IOException(
          all.gaps().stream()
              .map(Gap::text)
              .collect(
                  Collectors.joining(
                      "\n",
                      "no member responds:\n",
                      "\nhint: check that the daemons are running; without them, use `drover history --from DIR` with the data directory of a member")));
    }
    return all;
  }

  /** Returns the events of the member that knows most. */
  @Override
  public ClusterActivity readActivity(Set<String> unreachable) throws IOException {
    List<ClusterActivity> answers = new ArrayList<>();
    StringBuilder problems = new StringBuilder();
    askAll(
        unreachable,
        this::readActivityOf,
        answers::add,
        (member, reason) -> problems.append("%n%s: %s".formatted(member, causeIn(reason))));
    return answers.stream()
        .max(ClusterActivity.BY_KNOWLEDGE)
        .orElseThrow(() ->
            new IOException(
                "no member has sent the events for a timeline:%s%nhint: check that the daemons are running; those of release 0.7.0 have only `drover events`"
                    .formatted(problems)));
  }

  private ClusterActivity readActivityOf(String member) throws IOException {
    CommandResponse response = session(member).send(new ShowActivity());
    if (!response.succeeded()) {
      throw new IOException(response.text());
    }
    try {
      return RecordingFormat.decodeBase64(response.text(), "its events", ClusterActivity.class);
    } catch (InputException invalid) {
      throw new IOException(invalid.getMessage(), invalid);
    }
  }

  /** Asks one member. */
  @FunctionalInterface
  private interface Question<T> {
    T ask(String member) throws IOException;
  }

  /**
   * Asks the members at the same time, and waits for all.
   *
   * @param onFailure receives a member, and why it has given no answer
   */
  private <T> void askAll(
      Set<String> unreachable,
      Question<T> question,
      Consumer<T> onAnswer,
      BiConsumer<String, String> onFailure) {
    Map<String, FutureTask<T>> answers = new LinkedHashMap<>();
    for (String member : sessions.keySet()) {
      if (unreachable.contains(member)) {
        onFailure.accept(member, "unreachable");
        continue;
      }
      FutureTask<T> answer = new FutureTask<>(() -> question.ask(member));
      DaemonThreads.start("history", answer);
      answers.put(member, answer);
    }
    long end = System.nanoTime() + LIST_TIMEOUT.toNanos();
    for (Map.Entry<String, FutureTask<T>> answer : answers.entrySet()) {
      try {
        onAnswer.accept(
            Await.response(answer.getValue(), Duration.ofNanos(end - System.nanoTime())));
      } catch (IOException failed) {
        onFailure.accept(answer.getKey(), String.valueOf(failed.getMessage()));
      } catch (TimeoutException late) {
        answer.getValue().cancel(true);
        onFailure.accept(answer.getKey(), "no list within " + LIST_TIMEOUT.toSeconds() + " s");
      }
    }
  }

  /** Returns the nodes of the site file, or later ones that a member has reported. */
  public NodeList nodes() {
    return Objects.requireNonNull(nodes.get());
  }

  private static String causeIn(String reason) {
    return reason
        .lines()
        .findFirst()
        .orElse("")
        .replace(CommandClientConnections.NO_MEMBER_RESPONDS, "");
  }

  private static RecordingList noAnswer(String member, String reason) {
    return RecordingList.ofGap(
        Gap.Kind.NO_ANSWER,
        member,
        "%s did not answer, so its decisions are missing (%s)".formatted(member, causeIn(reason)));
  }

  private RecordingList list(String member, Instant since) throws IOException {
    CommandSession session = session(member);
    CommandResponse response = session.send(new ListRecordings(member, since));

    try {
      return decode(response, "the history of " + member, RecordingList.class);
    } catch (InputException invalid) {
      return RecordingList.ofGap(Gap.Kind.UNREADABLE, member, String.valueOf(invalid.getMessage()));
    }
  }

  @Override
  public Recording read(RecordingSummary summary) throws IOException, InputException {
    return decode(
        session(summary.node())
            .send(new ShowRecording(summary.node(), summary.number(), masksSecrets)),
        summary.id(),
        Recording.class);
  }

  @Override
  public RecordedRules readRules(Recording recording, String version)
      throws IOException, InputException {
    String member = recording.summary().node();
    return decode(
        session(member).send(new ShowRecordedRules(member, version)),
        "the rules of " + recording.summary().id(),
        RecordedRules.class);
  }

  private CommandSession session(String member) throws IOException {
    CommandSession session = sessions.get(member);
    if (session == null) {
      throw new IOException("`%s` is not a member in the site file".formatted(member));
    }
    return session;
  }

  private static <T extends Record> T decode(CommandResponse response, String source, Class<T> type)
      throws IOException, InputException {
    if (response.exitCode() == CommandResponse.INVALID) {
      throw new InputException(
          source,
          new Prose(
              "a file that its member cannot read (%s)"
                  .formatted(response.text().lines().findFirst().orElse(""))),
          "a complete recording");
    }
    if (!response.succeeded()) {
      throw new IOException(response.text());
    }
    return RecordingFormat.decodeBase64(response.text(), source, type);
  }

  @Override
  public void close() {
    sessions.values().forEach(CommandSession::close);
  }
}
