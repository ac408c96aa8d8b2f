package dev.drover.controller.gate;

import dev.drover.model.ResourceKind;
import dev.drover.model.RoleCommand;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.FormerSettings;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads from the configuration on how many nodes a service may run, and which evidence the user has
 * waived. The gate judges what the rules have decided, so it must not ask them.
 */
public final class ActivationLimits {
  private static final int UNLIMITED = Integer.MAX_VALUE;

  private final Configuration configuration;
  private final Set<String> unmarkedServices;
  private final boolean reliesOnMarks;

  /** Each primitive, followed by the resources that contain it. */
  private final Map<String, List<ResourceConfig>> paths = new HashMap<>();

  /** How the names of the containers and addresses of bundles begin. */
  private final List<String> bundlePrefixes = new ArrayList<>();

  public ActivationLimits(Configuration configuration) {
    this.configuration = configuration;
    this.unmarkedServices = Set.copyOf(SafeToRunTwice.unmarkedServices(configuration));
    this.reliesOnMarks = SafeToRunTwice.isMeantToReplaceFencing(configuration);
    configuration.resources().forEach(resource -> add(resource, List.of()));
  }

  private void add(ResourceConfig resource, List<ResourceConfig> enclosing) {
    List<ResourceConfig> path = new ArrayList<>(enclosing);
    path.add(0, resource);
    if (resource.kind() == ResourceKind.PRIMITIVE) {
      paths.put(resource.id(), path);
    }
    ContainerConfig bundle = resource.container();
    if (bundle != null) {
      bundlePrefixes.add(resource.id() + "-" + bundle.engine() + "-");
      bundlePrefixes.add(resource.id() + "-ip-");
    }
    resource.members().forEach(member -> add(member, path));
  }

  /** Whether a primitive is configured, or is part of a bundle. */
  public boolean isConfigured(String primitive) {
    return paths.containsKey(primitive) || bundlePrefixes.stream().anyMatch(primitive::startsWith);
  }

  /** Returns the names of all configured primitives, without the parts of bundles. */
  Set<String> primitives() {
    return new TreeSet<>(paths.keySet());
  }

  boolean isBundlePart(String primitive) {
    return !paths.containsKey(primitive) && isConfigured(primitive);
  }

  /** Returns how many instances of a primitive may be active, or promoted. */
  public int maximum(String primitive, boolean isPromoted, Instant now) {
    List<ResourceConfig> path = paths.getOrDefault(primitive, List.of());
    ResourceConfig root = path.isEmpty() ? null : path.get(path.size() - 1);
    ContainerConfig bundle = root == null ? null : root.container();
    if (bundle != null) {
      return isPromoted ? bundle.promotedMax() : bundle.replicas();
    }
    if (root == null || root.kind() != ResourceKind.CLONE) {
      return 1;
    }
    Map<String, String> options = options(List.of(root), now);
    return Score.parse(options.getOrDefault(isPromoted ? "promoted-max" : "clone-max", ""))
        .map(Score::value)
        .orElse(isPromoted ? 1 : UNLIMITED);
  }

  public boolean isPromotable(String primitive, Instant now) {
    List<ResourceConfig> path = paths.getOrDefault(primitive, List.of());
    return ValueParser.isTrue(options(path, now).getOrDefault("promotable", ""))
        || path.stream()
            .anyMatch(each -> each.container() != null && each.container().promotedMax() > 0);
  }

  /** Whether a service lacks a valid mark that it is safe to run twice. */
  boolean mustNeverRunTwice(String primitive) {
    return isBundlePart(primitive) || unmarkedServices.contains(primitive);
  }

  /** Whether a primitive may start although a node on which it may be active is not fenced. */
  boolean waivesFencing(String primitive, Instant now) {
    if (reliesOnMarks && mustNeverRunTwice(primitive)) {
      // The operator has said which services may run twice.
      return false;
    }
    String requires = options(paths.getOrDefault(primitive, List.of()), now).get("requires");
    String fencing =
        SettingResolver.resolve(configuration.options(), ConditionContext.atTime(now))
            .getOrDefault("fencing-enabled", "true");
    return ValueParser.isFalse(fencing)
        || (requires != null
            && Set.of("nothing", "quorum").contains(requires.toLowerCase(Locale.ROOT)));
  }

  /**
   * Whether a failed stop or demotion of a primitive counts as successful.
   *
   * @param former what applies if the primitive was removed
   */
  boolean ignoresFailure(String primitive, TaskName task, FormerSettings former, Instant now) {
    List<ResourceConfig> path = paths.getOrDefault(primitive, List.of());
    if (task == Task.DEMOTE && options(path, now).containsKey(RoleCommand.QUERY.option())) {
      return false;
    }
    ConditionContext context = context(path, now).forOperation(task.text(), 0);
    Map<String, String> options = new HashMap<>(path.isEmpty() ? former.optionsOf(task) : Map.of());
    path.stream()
        .flatMap(resource -> resource.operations().stream())
        .filter(operation -> operation.name().equals(task.text()))
        .findFirst()
        .ifPresent(operation -> {
          options.putAll(operation.attributes());
          SettingResolver.addTo(options, operation.meta(), context);
        });
    SettingResolver.addTo(options, configuration.operationDefaults(), context);
    // The stop of its container ends a service that has one.
    OnFail onFail = OnFail.parse(options.getOrDefault("on-fail", "")).orElse(null);
    return onFail == OnFail.IGNORE
        || (task == Task.STOP
            && (onFail == null || onFail == OnFail.RESTART_CONTAINER)
            && options(path, now).containsKey("container"));
  }

  private Map<String, String> options(List<ResourceConfig> path, Instant now) {
    Map<String, String> options = new HashMap<>();
    ConditionContext context = context(path, now);
    for (ResourceConfig resource : path) {
      SettingResolver.addTo(options, resource.meta(), context);
    }
    SettingResolver.addTo(options, configuration.resourceDefaults(), context);
    return options;
  }

  private static ConditionContext context(List<ResourceConfig> path, Instant now) {
    return ConditionContext.atTime(now).withAgent(path.isEmpty() ? null : path.get(0).agent());
  }
}
