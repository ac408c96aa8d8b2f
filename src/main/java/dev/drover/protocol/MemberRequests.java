package dev.drover.protocol;

import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.MemberRequest.AnnounceExit;
import dev.drover.protocol.MemberRequest.ClientLeft;
import dev.drover.protocol.MemberRequest.CompileRules;
import dev.drover.protocol.MemberRequest.CompileStoredRules;
import dev.drover.protocol.MemberRequest.DescribeUnits;
import dev.drover.protocol.MemberRequest.Examine;
import dev.drover.protocol.MemberRequest.FindAutostarted;
import dev.drover.protocol.MemberRequest.FindMissingAgents;
import dev.drover.protocol.MemberRequest.FindReadableSecrets;
import dev.drover.protocol.MemberRequest.FreeDevices;
import dev.drover.protocol.MemberRequest.GuardUnits;
import dev.drover.protocol.MemberRequest.HasReach;
import dev.drover.protocol.MemberRequest.ListCheckStates;
import dev.drover.protocol.MemberRequest.ListInstalledAgents;
import dev.drover.protocol.MemberRequest.ReadBlockTime;
import dev.drover.protocol.MemberRequest.ReadClock;
import dev.drover.protocol.MemberRequest.ReadJournal;
import dev.drover.protocol.MemberRequest.ReadMetadata;
import dev.drover.protocol.MemberRequest.RecordDeviceTest;
import dev.drover.protocol.MemberRequest.ShowCondition;
import dev.drover.protocol.MemberRequest.ShowFollowedLeader;
import dev.drover.protocol.MemberRequest.ShowOwnState;
import dev.drover.protocol.MemberRequest.ShowPolicyHistory;
import dev.drover.protocol.MemberRequest.ShowUptime;
import dev.drover.protocol.MemberRequest.StopDaemon;
import dev.drover.protocol.MemberRequest.TryCheck;
import dev.drover.rules.CompiledPolicy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads each {@link MemberRequest} from the verb and the arguments with which it is sent. */
public final class MemberRequests {
  static final String NODE = "#node";
  static final String RESOURCE = "#resource";
  private static final String TRIED = "#tried";

  private static final Map<String, Function<Map<String, String>, MemberRequest>> READERS =
      new TreeMap<>();

  static {
    add(FindMissingAgents.class, sent -> new FindMissingAgents(namesIn(sent)));
    add(ListInstalledAgents.class, sent -> new ListInstalledAgents());
    add(ReadMetadata.class, sent -> new ReadMetadata(sent.getOrDefault("agent", "")));
    add(FindAutostarted.class, sent -> new FindAutostarted(nodeIn(sent), namesIn(sent)));
    add(DescribeUnits.class, sent -> new DescribeUnits(nodeIn(sent), namesIn(sent)));
    add(
        ReadJournal.class,
        sent ->
            new ReadJournal(
                nodeIn(sent),
                sent.getOrDefault("unit", ""),
                Long.parseLong(sent.getOrDefault("until", "0"))));
    add(ShowUptime.class, sent -> new ShowUptime());
    add(ReadClock.class, sent -> new ReadClock(nodeIn(sent)));
    add(FindReadableSecrets.class, sent -> new FindReadableSecrets(namesIn(sent)));
    add(GuardUnits.class, sent -> new GuardUnits(nodeIn(sent), without(NODE, sent)));
    add(HasReach.class, sent -> new HasReach(nodeIn(sent)));
    add(ListCheckStates.class, sent -> new ListCheckStates());
    add(ReadBlockTime.class, sent -> new ReadBlockTime(sent.getOrDefault("attribute", "")));
    add(
        TryCheck.class,
        sent -> new TryCheck(sent.getOrDefault(RESOURCE, ""), without(RESOURCE, sent)));
    add(
        Examine.class,
        sent ->
            new Examine(
                nodeIn(sent),
                sent.getOrDefault("examination", ""),
                Boolean.parseBoolean(sent.get("requested"))));
    add(FreeDevices.class, sent -> new FreeDevices());
    add(
        RecordDeviceTest.class,
        sent ->
            new RecordDeviceTest(
                sent.getOrDefault("member", ""),
                sent.getOrDefault("device", ""),
                sent.get("failure")));
    add(CompileRules.class, sent -> new CompileRules(without(TRIED, sent), triedIn(sent)));
    add(
        CompileStoredRules.class,
        sent -> new CompileStoredRules(without(TRIED, sent), triedIn(sent)));
    add(
        ShowPolicyHistory.class,
        sent ->
            new ShowPolicyHistory(
                Long.parseLong(sent.getOrDefault("index", "0")), sent.getOrDefault("digest", "")));
    add(ShowCondition.class, sent -> new ShowCondition());
    add(ShowFollowedLeader.class, sent -> new ShowFollowedLeader());
    add(ShowOwnState.class, sent -> new ShowOwnState());
    add(
        ClientLeft.class,
        sent ->
            new ClientLeft(
                sent.getOrDefault("member", ""), Long.parseLong(sent.getOrDefault("number", "0"))));
    add(StopDaemon.class, sent -> new StopDaemon(sent.getOrDefault("node", "")));
    add(AnnounceExit.class, sent -> new AnnounceExit());
  }

  private MemberRequests() {}

  private static <R extends MemberRequest> void add(
      Class<R> type, Function<Map<String, String>, R> reader) {
    READERS.put(verbOf(type), reader::apply);
  }

  static String verbOf(Class<? extends MemberRequest> type) {
    return type.getAnnotation(Verb.class).value();
  }

  /** Returns the verbs of all requests. */
  public static Set<String> verbs() {
    return Set.copyOf(READERS.keySet());
  }

  /** Reads a command; null if it is no request between nodes that this release knows. */
  public static @Nullable MemberRequest read(CommandRequest command) {
    var reader = READERS.get(command.command());
    return reader == null ? null : reader.apply(command.arguments());
  }

  /** A list is sent as the names of arguments without values. */
  static Map<String, String> asNames(List<String> names) {
    Map<String, String> arguments = new TreeMap<>();
    names.forEach(name -> arguments.put(name, ""));
    return arguments;
  }

  private static List<String> namesIn(Map<String, String> arguments) {
    return List.copyOf(without(NODE, arguments).keySet());
  }

  private static String nodeIn(Map<String, String> arguments) {
    return arguments.getOrDefault(NODE, "");
  }

  static Map<String, String> withTried(@Nullable CompiledPolicy tried, Map<String, String> files) {
    return tried == null ? without(TRIED, files) : with(TRIED, tried.toText(), files);
  }

  private static @Nullable CompiledPolicy triedIn(Map<String, String> arguments) {
    String text = arguments.get(TRIED);
    return text == null ? null : CompiledPolicy.parse(text);
  }

  static Map<String, String> with(String name, String value, Map<String, String> others) {
    Map<String, String> arguments = new TreeMap<>(others);
    arguments.put(name, value);
    return arguments;
  }

  private static Map<String, String> without(String name, Map<String, String> all) {
    Map<String, String> arguments = new TreeMap<>(all);
    arguments.remove(name);
    return arguments;
  }
}
