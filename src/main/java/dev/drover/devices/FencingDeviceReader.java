package dev.drover.devices;

import dev.drover.devices.FencingDevice.DeviceDelay;
import dev.drover.devices.FencingDevice.DeviceHosts;
import dev.drover.devices.FencingDevice.DeviceOptions;
import dev.drover.devices.FencingDevice.DeviceOptions.ActionOptions;
import dev.drover.devices.FencingDevice.HostCheck;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.configuration.OptionMistake;
import dev.drover.model.DurationParser;
import dev.drover.model.config.HostParameterParser;
import dev.drover.model.fact.FenceAgentKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a fencing device from a resource's parameters. */
public final class FencingDeviceReader {
  /** More actions than a device ever runs at a time. */
  private static final int UNLIMITED_CONCURRENCY = 1000;

  private static final int MAX_ATTEMPTS = 100;

  private final DeviceParameterSplitter parameters;

  private FencingDeviceReader(DeviceParameterSplitter parameters) {
    this.parameters = parameters;
  }

  /** A device, with the problems of its parameters. Invalid parameters are ignored. */
  public record ParsedDevice(FencingDevice device, List<InputProblem> problems) {}

  /**
   * Reads a device.
   *
   * @param id the name of the resource
   * @param agent the name of the program, such as {@code fence_ipmilan}
   * @param parameters the configured parameters, under their current or former names
   */
  public static ParsedDevice read(String id, String agent, Map<String, String> parameters) {
    DeviceParameterSplitter splitParameters = new DeviceParameterSplitter(id, parameters);
    FencingDevice device =
        new FencingDevice(
            id,
            agent,
            new TreeMap<>(splitParameters.agentParameters()),
            new FencingDeviceReader(splitParameters).parseOptions(),
            FenceAgentKind.of(agent));
    return new ParsedDevice(device, List.copyOf(splitParameters.problems()));
  }

  private DeviceOptions parseOptions() {
    String targetParameter = parameters.text("pcmk_host_argument");
    return new DeviceOptions(
        parseHosts(),
        HostCheck.of(parameters.text("pcmk_host_check")).orElse(null),
        targetParameter.isEmpty() ? null : targetParameter,
        parseDelay(),
        parseMaxConcurrent(),
        parseActionOptions(),
        parameters.text("provides").equals("unfencing"));
  }

  private DeviceHosts parseHosts() {
    return new DeviceHosts(
        HostParameterParser.parseNames(parameters.text("pcmk_host_list")),
        HostParameterParser.parseMap(
            parameters.text("pcmk_host_map"),
            entry ->
                parameters.addProblem(
                    "pcmk_host_map", entry, "a node and its port, such as node1:1")));
  }

  private DeviceDelay parseDelay() {
    String text = parameters.text("pcmk_delay_base");
    Duration maximum = parameters.duration("pcmk_delay_max", Duration.ZERO);
    if (!text.contains(":")) {
      return new DeviceDelay(
          parameters.duration("pcmk_delay_base", Duration.ZERO), Map.of(), maximum);
    }
    Map<String, Duration> baseByNode =
        HostParameterParser.parseDurations(
            text,
            entry ->
                parameters.addProblem(
                    "pcmk_delay_base", entry, "a node and a duration, such as node1:5s"));
    return new DeviceDelay(Duration.ZERO, baseByNode, maximum);
  }

  private int parseMaxConcurrent() {
    int limit = parameters.number("pcmk_action_limit", 1);
    return limit < 0 ? UNLIMITED_CONCURRENCY : Math.max(1, Math.min(limit, UNLIMITED_CONCURRENCY));
  }

  private Map<FenceAgentAction, ActionOptions> parseActionOptions() {
    Map<FenceAgentAction, ActionOptions> optionsByAction = new EnumMap<>(FenceAgentAction.class);
    for (FenceAgentAction action : FenceAgentAction.values()) {
      String prefix = "pcmk_" + action.apiName();
      String actionName = parameters.text(prefix + "_action");
      Duration timeout = parameters.duration(prefix + "_timeout", Duration.ZERO);
      int attempts = parameters.number(prefix + "_retries", ActionOptions.DEFAULT_ATTEMPTS);
      ActionOptions options =
          new ActionOptions(
              actionName.isEmpty() ? null : actionName,
              timeout.isZero() ? null : timeout,
              Math.max(1, Math.min(attempts, MAX_ATTEMPTS)));
      if (!options.equals(ActionOptions.DEFAULT)) {
        optionsByAction.put(action, options);
      }
    }
    return optionsByAction;
  }

  /**
   * Separates a fencing device's parameters into those for the cluster and those for the agent, and
   * reports invalid ones.
   */
  private static final class DeviceParameterSplitter {
    private static final String PREFIX = "pcmk_";

    /** Ignored parameters that old configurations contain. Each call sets the action itself. */
    private static final Set<String> IGNORED_PARAMETERS =
        Set.of("action", "crm_feature_set", "stonith-timeout");

    private final String device;
    private final Map<String, String> clusterParameters = new HashMap<>();
    private final Map<String, String> agentParameters = new HashMap<>();
    private final List<InputProblem> problems = new ArrayList<>();

    DeviceParameterSplitter(String device, Map<String, String> parameters) {
      this.device = device;
      parameters.forEach(this::classify);
    }

    private void classify(String name, String value) {
      OptionCatalogue optionCatalogue = OptionCatalogue.load();
      Optional<OptionDefinition> formerOption =
          optionCatalogue.findByFormerName(name, OptionScope.FENCE_DEVICE);
      Optional<OptionDefinition> option =
          optionCatalogue.find(name, OptionScope.FENCE_DEVICE).or(() -> formerOption);
      if (option.isPresent() && !name.equals("stonith-timeout")) {
        if (!option.get().accepts(value)) {
          addProblem(name, value, option.get().expectation());
        } else if (formerOption.isPresent()) {
          // The current name of a parameter takes precedence over a former one.
          clusterParameters.putIfAbsent(option.get().name(), value);
        } else {
          clusterParameters.put(name, value);
        }
      } else if (name.equals("provides") || isActionParameter(name)) {
        clusterParameters.put(name, value);
      } else if (name.startsWith(PREFIX)) {
        addUnknownParameter(name);
      } else if (!IGNORED_PARAMETERS.contains(name) && !name.startsWith("CRM_meta_")) {
        agentParameters.put(name, value);
      }
    }

    /** Checks for rare options of single actions, which the catalogue does not contain. */
    private static boolean isActionParameter(String name) {
      return Arrays.stream(FenceAgentAction.values())
          .flatMap(action ->
              Stream.of("_action", "_timeout", "_retries")
                  .map(part -> PREFIX + action.apiName() + part))
          .anyMatch(Predicate.isEqual(name));
    }

    Map<String, String> agentParameters() {
      return agentParameters;
    }

    List<InputProblem> problems() {
      return problems;
    }

    /** Returns the value of a cluster parameter, or an empty text if it is not set. */
    String text(String name) {
      return clusterParameters.getOrDefault(name, "").strip();
    }

    Duration duration(String name, Duration defaultValue) {
      String text = text(name);
      if (text.isEmpty()) {
        return defaultValue;
      }
      return DurationParser.parseMillis(text).stream()
          .mapToObj(Duration::ofMillis)
          .findFirst()
          .orElseGet(() -> {
            addProblem(name, text, "a duration such as 30s, 5min or PT1H");
            return defaultValue;
          });
    }

    int number(String name, int defaultValue) {
      String text = text(name);
      try {
        return text.isEmpty() ? defaultValue : Integer.parseInt(text);
      } catch (NumberFormatException e) {
        addProblem(name, text, "an integer");
        return defaultValue;
      }
    }

    void addProblem(String name, String found, String expected) {
      addProblem(name, found, expected, null);
    }

    private void addUnknownParameter(String name) {
      String hint = OptionMistake.ofName(name, OptionScope.FENCE_DEVICE).suggestion();
      String source = "fencing device " + device;
      problems.add(new InputProblem(source, 0, 0, name, "a parameter of the cluster", hint));
    }

    private void addProblem(
        String name, String found, String expected, @Nullable String suggestion) {
      problems.add(
          new InputProblem(
              "fencing device " + device + ", " + name, 0, 0, found, expected, suggestion));
    }
  }
}
