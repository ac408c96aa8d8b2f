package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.CheckOptions;
import dev.drover.model.DurationParser;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.RoleCommand;
import dev.drover.model.fact.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A health check of a resource. Its settings are stored as the resource options {@code
 * drover-check.NAME.KEY}, so that templates, CIBs, recordings and agent calls carry them.
 */
public record CheckConfig(String name, Map<String, String> settings) {
  public static final String PREFIX = Resource.CHECK_PREFIX;

  /** The agent of a resource without a service, whose checks are about its node. */
  public static final AgentId NODE_AGENT = new AgentId("check", null, "node");

  /** With a resource's name, the node attribute for the time at which a check of it last failed. */
  public static final String FAILED_AT = "#check-failed-";

  /** Likewise, for the time since which all its checks have passed. */
  public static final String PASSED_AT = "#check-passed-";

  /** Likewise, for the time at which one would have failed, but for its startup period. */
  public static final String FAILING_AT = "#check-failing-";

  /**
   * Likewise, for the value of {@link #PASSED_AT} that the resource's latest start or stop has
   * outdated.
   */
  public static final String OUTDATED_PASS = "#check-outdated-";

  /** Likewise, the private attribute for the time of a failure that no pass has followed. */
  public static final String UNHEALTHY = "#check-unhealthy-";

  /** The value of {@link #reportAttribute} while the check has failed. */
  public static final String REPORTED_FAILED = "failed";

  /** Its value once the check has passed. */
  public static final String REPORTED_PASSING = "passing";

  private static final Pattern HOST = Pattern.compile("(?:https?://)?(\\[[^\\]]+]|[\\w.-]+)");

  public static final List<String> KINDS = List.of("http", "tcp", "command");

  /** The key of the map of headers in a file. Each is stored under {@link #HEADER_PREFIX}. */
  public static final String HEADERS = "headers";

  public static final String HEADER_PREFIX = "header.";

  /** The keys that only a check with {@code http} can have. */
  public static final List<String> HTTP_KEYS =
      List.of("post", HEADERS, "token", "user", "password", "status", "ca-file", "server-name");

  /** The key that names a {@link BlockTimeFormat}, and the default attribute of such a check. */
  public static final String BLOCK_TIME = "block-time";

  public static final List<String> BLOCK_TIME_KEYS =
      List.of(BLOCK_TIME, "genesis-time", "slot-length");

  /** The key that limits how far the value may be behind that of another node. */
  public static final String MAX_BEHIND = "max-behind";

  /** The key that takes a check out of the monitor: {@code readiness} or {@code status}. */
  public static final String AFFECTS = CheckOptions.AFFECTS;

  /** The key whose only value, {@code report}, leaves a failure without consequences. */
  public static final String ON_FAIL = CheckOptions.ON_FAIL;

  /** The keys whose values are durations. */
  public static final List<String> TIME_KEYS =
      List.of(
          "interval", "timeout", "startup", "advances-within", "publish-interval", "slot-length");

  private static final List<String> RUN_KEYS =
      List.of("interval", "timeout", "startup", "failures", "passes", "role", AFFECTS, ON_FAIL);
  private static final List<String> VALUE_KEYS =
      List.of("value", "expect", "attribute", "advances-within", MAX_BEHIND, "publish-interval");
  public static final List<String> KEYS =
      Stream.of(KINDS, HTTP_KEYS, RUN_KEYS, VALUE_KEYS, BLOCK_TIME_KEYS)
          .flatMap(List::stream)
          .toList();

  /** Returns the checks among the options of a resource that its monitor runs, sorted by name. */
  public static List<CheckConfig> in(Map<String, String> options) {
    return allIn(options).stream().filter(check -> !check.isExamination()).toList();
  }

  /** Returns the checks of all resources that monitors run. */
  public static Stream<CheckConfig> in(Configuration configuration) {
    return allIn(configuration).filter(check -> !check.isExamination());
  }

  /** Returns the checks among the options of a resource that can fail its monitor. */
  public static List<CheckConfig> decisiveIn(Map<String, String> options) {
    return in(options).stream().filter(check -> !check.onlyReports()).toList();
  }

  /** Returns the checks among the options of a resource, including examinations. */
  public static List<CheckConfig> allIn(Map<String, String> options) {
    Map<String, Map<String, String>> checks = new TreeMap<>();
    options.forEach((option, value) -> {
      int dot = option.startsWith(PREFIX) ? option.indexOf('.', PREFIX.length()) : -1;
      if (dot > 0) {
        String name = option.substring(PREFIX.length(), dot);
        String key = option.substring(dot + 1);
        checks.computeIfAbsent(name, first -> new LinkedHashMap<>()).put(key, value);
      }
    });
    return checks.entrySet().stream().map(e -> new CheckConfig(e.getKey(), e.getValue())).toList();
  }

  /** Returns the checks of all resources, including examinations. */
  public static Stream<CheckConfig> allIn(Configuration configuration) {
    return configuration.allResources().flatMap(r -> allIn(SettingSet.combine(r.meta())).stream());
  }

  /**
   * Whether checks can set an attribute on several nodes: those of a clone, or of two resources.
   */
  public static boolean isShared(String attribute, Configuration configuration) {
    long publishers = configuration.allResources().filter(each -> sets(each, attribute)).count();
    return publishers > 1
        || configuration
            .allResources()
            .filter(each -> each.kind() == ResourceKind.CLONE)
            .flatMap(ResourceConfig::selfAndDescendants)
            .anyMatch(each -> sets(each, attribute));
  }

  private static boolean sets(ResourceConfig resource, String attribute) {
    return in(SettingSet.combine(resource.meta())).stream()
        .anyMatch(check -> attribute.equals(check.attribute()));
  }

  /** Whether a resource option belongs to a check, or to {@link RoleCommand role commands}. */
  public static boolean isCheckOrRoleOption(String option) {
    return option.startsWith(PREFIX) || option.startsWith(RoleCommand.PREFIX);
  }

  public static boolean hasChecksOrRoles(Configuration configuration) {
    return ConfigurationSettings.list(configuration).stream()
        .anyMatch(setting -> isCheckOrRoleOption(setting.name()));
  }

  /** Whether a node attribute holds the time of a result of checks, which only rules need. */
  public static boolean isTimeAttribute(String name) {
    return Stream.of(FAILED_AT, PASSED_AT, FAILING_AT, OUTDATED_PASS).anyMatch(name::startsWith);
  }

  /** Returns the name of the resource option for a setting. */
  public String option(String key) {
    return PREFIX + name + "." + key;
  }

  /** Returns the settings as resource options. */
  public Map<String, String> toOptions() {
    Map<String, String> options = new LinkedHashMap<>();
    settings.forEach((key, value) -> options.put(option(key), value));
    return options;
  }

  /** Returns a copy with another value for a setting. */
  public CheckConfig with(String key, String value) {
    Map<String, String> changed = new LinkedHashMap<>(settings);
    changed.put(key, value);
    return new CheckConfig(name, changed);
  }

  /** Returns the headers that an HTTP check adds to its request, sorted by name. */
  public Map<String, String> headers() {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    settings.forEach((key, value) -> {
      if (key.startsWith(HEADER_PREFIX)) {
        headers.put(key.substring(HEADER_PREFIX.length()), value);
      }
    });
    return headers;
  }

  /** Whether an HTTP status is among those of {@code status}, such as {@code 200-299, 401}. */
  public boolean acceptsStatus(int status) {
    return Stream.of(settings.getOrDefault("status", "200-299").split(",", -1))
        .map(range -> range.strip().split("-", -1))
        .anyMatch(ends ->
            Integer.parseInt(ends[0]) <= status
                && status <= Integer.parseInt(ends[ends.length - 1]));
  }

  /** Returns the host of an HTTP or TCP check without brackets; empty for any other check. */
  public String host() {
    Matcher host = HOST.matcher(settings.getOrDefault("http", settings.getOrDefault("tcp", "")));
    return host.lookingAt() ? host.group(1).replaceAll("[\\[\\]]", "") : "";
  }

  public Duration interval() {
    return duration("interval", isExamination() ? 80 : 10);
  }

  public Duration timeout() {
    return duration("timeout", 5);
  }

  /** Whether the time to become ready is fixed. Otherwise it grows if a service needs longer. */
  public boolean statesStartup() {
    return settings.containsKey("startup");
  }

  /** A check that only reports restarts nothing, so a slow start needs no protection from it. */
  public Duration startup() {
    return duration("startup", onlyReports() ? 0 : 60);
  }

  /** Returns the minimum time between two changes. A signer may be waiting for a block time. */
  public Duration publishInterval() {
    return duration("publish-interval", readsBlockTime() ? 0 : 10);
  }

  /** Returns the time in which the value must rise; zero if it need not. */
  public Duration advancesWithin() {
    return duration("advances-within", 0);
  }

  /** Returns how far the value may be behind; for a block time, in milliseconds. */
  public Optional<Long> maxBehind() {
    return Optional.ofNullable(settings.get(MAX_BEHIND))
        .map(text ->
            readsBlockTime() ? DurationParser.parseMillisOrZero(text) : Long.parseLong(text));
  }

  public int failures() {
    return Integer.parseInt(settings.getOrDefault("failures", "3"));
  }

  /** Returns how many runs in a row must pass at first, and after the check has failed. */
  public int passes() {
    return Integer.parseInt(settings.getOrDefault("passes", "1"));
  }

  public @Nullable String attribute() {
    return settings.getOrDefault("attribute", readsBlockTime() ? BLOCK_TIME : null);
  }

  /** Whether the value is the time of the node's newest block, in milliseconds since 1970. */
  public boolean readsBlockTime() {
    return settings.containsKey(BLOCK_TIME);
  }

  public Optional<BlockTimeFormat> blockTimeFormat() {
    return BlockTimeFormat.find(settings.get(BLOCK_TIME));
  }

  /** Returns the time of an Ethereum chain's slot 0. */
  public Instant genesisTime() {
    return Instant.ofEpochSecond(Long.parseLong(settings.getOrDefault("genesis-time", "0")));
  }

  public Duration slotLength() {
    return duration("slot-length", 12);
  }

  /** Returns the JSON pointer of the value; null if the whole response is the value. */
  public @Nullable String valuePointer() {
    return findOrImply("value", BlockTimeFormat::pointer).orElse(null);
  }

  /** Returns the JSON that an HTTP check sends; empty if it sends none. */
  public Optional<String> requestBody() {
    return findOrImply("post", BlockTimeFormat::request);
  }

  /** Returns a setting, or else the default that {@code block-time} gives an HTTP check. */
  private Optional<String> findOrImply(
      String key, Function<BlockTimeFormat, @Nullable String> implied) {
    return Optional.ofNullable(settings.get(key))
        .or(() -> blockTimeFormat().filter(format -> settings.containsKey("http")).map(implied));
  }

  public boolean needsNumber() {
    return attribute() != null || !advancesWithin().isZero();
  }

  public boolean readsResponse() {
    return readsBlockTime() || VALUE_KEYS.stream().anyMatch(settings::containsKey);
  }

  public boolean appliesTo(boolean isPromoted) {
    return !(isPromoted ? "Unpromoted" : "Promoted").equals(settings.get("role"));
  }

  /** Whether the check runs as an examination, and so belongs to no monitor. */
  public boolean isExamination() {
    return CheckOptions.isExamination(settings::get);
  }

  /** Whether this is an examination for a node on which its resource has a role. */
  public boolean examines(Role role) {
    String wanted = settings.get("role");
    Role present = role == Role.STARTED ? Role.UNPROMOTED : role;
    return isExamination() && (wanted == null || Role.parse(wanted).equals(Optional.of(present)));
  }

  /** Whether the check runs with the monitor, but neither fails it nor delays anything. */
  public boolean onlyReports() {
    return CheckOptions.REPORT.equals(settings.get(ON_FAIL));
  }

  /** Returns the node attribute for the verdict of a check that {@link #onlyReports}. */
  public String reportAttribute(String resource) {
    return "#check-report-" + resource + "." + name;
  }

  /** Whether a failure is only listed in the status. */
  public boolean affectsOnlyStatus() {
    return "status".equals(settings.get(AFFECTS));
  }

  private Duration duration(String key, int defaultSeconds) {
    String text = settings.getOrDefault(key, defaultSeconds + "s");
    return Duration.ofMillis(DurationParser.parseMillisOrZero(text));
  }
}
