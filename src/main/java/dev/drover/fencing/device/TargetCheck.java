package dev.drover.fencing.device;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDevice.HostCheck;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentMetadata;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks which fencing device can fence which node. */
public final class TargetCheck {
  /** A field in an answer to {@code list}. The name of a virtual machine may contain spaces. */
  private static final Pattern FIELD = Pattern.compile("[^,;\\n]+");

  private static final Pattern WORD = Pattern.compile("[^,;\\s]+");

  /** More names than a cluster has nodes. Further names are ignored. */
  private static final int MAX_NAMES = 10_000;

  /**
   * States whether a device can fence a node, and how that is known.
   *
   * @param canFence false if the device could not be asked
   * @param isCertain false if the device could not be asked
   * @param reason never empty; the device is its subject
   */
  public record CheckResult(boolean canFence, boolean isCertain, String reason) {
    /** The result for a device that the rules exclude. */
    public static final CheckResult EXCLUDED =
        new CheckResult(false, "is disabled, or banned from this node");

    /** Creates a certain result. */
    public CheckResult(boolean canFence, String reason) {
      this(canFence, true, reason);
    }

    /** Creates the result for a device that could not be asked. Such a device is not used. */
    static CheckResult unknown(String reason) {
      return new CheckResult(false, false, reason);
    }
  }

  /** How long the list of a device is valid, as in Pacemaker. */
  private static final Duration CACHE_TIME = Duration.ofSeconds(60);

  private static final int MAX_LISTS = 1000;

  private final DeviceRunner runner;
  private final TaskTimer timer;
  private final Map<FencingDevice, HostList> hostLists = new LinkedHashMap<>();

  private record HostList(Set<String> names, Duration listedAt) {}

  /** Creates a check without lists. */
  public TargetCheck(DeviceRunner runner, TaskTimer timer) {
    this.runner = runner;
    this.timer = timer;
  }

  /**
   * Checks whether a device can fence a node. The future never fails.
   *
   * @param timeout for a device that has no timeout of its own
   */
  public CompletableFuture<CheckResult> check(FencingDevice device, String node, Duration timeout) {
    HostCheck configuredCheck = device.options().hostCheck();
    if (configuredCheck != null) {
      return check(configuredCheck, device, node, timeout);
    }
    if (device.options().hosts().isSpecified()) {
      return check(HostCheck.STATIC_LIST, device, node, timeout);
    }
    return runner
        .metadata(device)
        .thenCompose(metadata -> check(defaultCheck(metadata), device, node, timeout))
        .exceptionally(failure -> CheckResult.unknown(DeviceRunner.describeFailure(failure)));
  }

  private static HostCheck defaultCheck(FenceAgentMetadata metadata) {
    if (metadata.supports(FenceAgentAction.LIST)) {
      return HostCheck.DYNAMIC_LIST;
    }
    return metadata.supports(FenceAgentAction.STATUS) ? HostCheck.STATUS : HostCheck.NONE;
  }

  private CompletableFuture<CheckResult> check(
      HostCheck hostCheck, FencingDevice device, String node, Duration timeout) {
    return switch (hostCheck) {
      case NONE -> completed(true, "it may fence every node");
      case STATIC_LIST ->
          device.options().hosts().contains(node)
              ? completed(true, "`" + node + "` is on its list")
              : completed(false, "`" + node + "` is not in its pcmk_host_list or pcmk_host_map");
      case DYNAMIC_LIST -> checkList(device, node, timeout);
      case STATUS ->
          runner
              .run(device, FenceAgentAction.STATUS, node, timeout)
              .thenApply(result -> fromStatus(node, result));
    };
  }

  private static CheckResult fromStatus(String node, FenceAgentResult result) {
    return result.isStatusKnown()
        ? new CheckResult(true, "it knows the status of `" + node + "`")
        : CheckResult.unknown("it does not know the status of `" + node + "`: " + result.reason());
  }

  private CompletableFuture<CheckResult> checkList(
      FencingDevice device, String node, Duration timeout) {
    HostList previousList = findList(device).orElse(null);
    if (previousList != null
        && timer.now().minus(previousList.listedAt()).compareTo(CACHE_TIME) < 0) {
      return CompletableFuture.completedFuture(findInList(previousList.names(), device, node, ""));
    }
    return runner
        .run(device, FenceAgentAction.LIST, null, timeout)
        .thenCompose(result -> fromList(result, previousList, device, node, timeout));
  }

  private CompletableFuture<CheckResult> fromList(
      FenceAgentResult result,
      @Nullable HostList previousList,
      FencingDevice device,
      String node,
      Duration timeout) {
    if (result.hasSucceeded()) {
      Set<String> names = parseNodeNames(result.output());
      storeList(device, new HostList(names, timer.now()));
      return CompletableFuture.completedFuture(findInList(names, device, node, ""));
    }
    if (previousList != null) {
      // An old list is better than not fencing, because the device did list these names.
      String suffix = " in its previous list, because a new list failed: " + result.reason();
      return CompletableFuture.completedFuture(
          findInList(previousList.names(), device, node, suffix));
    }
    return device.options().hostCheck() == null
        ? check(HostCheck.STATUS, device, node, timeout)
        : CompletableFuture.completedFuture(
            CheckResult.unknown("it does not list its nodes: " + result.reason()));
  }

  private static CheckResult findInList(
      Set<String> names, FencingDevice device, String node, String suffix) {
    String port = device.options().hosts().portFor(node);
    return names.contains(port)
        ? new CheckResult(true, "it lists `" + port + "`" + suffix)
        : new CheckResult(false, suffix.isEmpty(), "it does not list `" + port + "`" + suffix);
  }

  private synchronized Optional<HostList> findList(FencingDevice device) {
    return Optional.ofNullable(hostLists.get(device));
  }

  private synchronized void storeList(FencingDevice device, HostList hostList) {
    hostLists.remove(device);
    hostLists.put(device, hostList);
    if (hostLists.size() > MAX_LISTS) {
      hostLists.remove(hostLists.keySet().iterator().next());
    }
  }

  private static CompletableFuture<CheckResult> completed(boolean canFence, String reason) {
    return CompletableFuture.completedFuture(new CheckResult(canFence, reason));
  }

  /**
   * Returns the names in an answer to {@code list}. Most agents print {@code PLUG,ALIAS}, with a
   * configurable separator, and {@code fence_virt} prints columns. The position of the node's name
   * differs between agents, so every word and every field counts.
   */
  private static Set<String> parseNodeNames(String answer) {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (Pattern form : List.of(WORD, FIELD)) {
      Matcher found = form.matcher(answer);
      while (names.size() < MAX_NAMES && found.find()) {
        names.add(found.group().strip());
      }
    }
    return names;
  }
}
