package dev.drover.state;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.StoredName;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Section;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.Secrets;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.SwitchoverConstraint;
import dev.drover.transport.peer.NodeList;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A change made by a command that takes precedence over the configuration file, until a command
 * removes it. Applying a new file does not change it.
 *
 * @param target the node or resource that is changed; empty for a cluster option
 * @param name the attribute or option; for {@link Kind#LOCATION}, the node
 * @param value null to remove the override; for {@link Kind#LOCATION}, a score
 * @param changedAt the time of the change, in milliseconds since 1970; null in data of an older
 *     release
 * @param endsAt the time at which the leader removes the override, in milliseconds since 1970; null
 *     if it has no end. In a removal, the end of the only override that may be removed.
 * @param role the only role to which a {@link Kind#LOCATION} applies; null for all roles. Members
 *     before protocol version 2 ignore it, so the leader stores none while there is such a member.
 * @param switchover true if the leader removes the override as soon as a switchover is over;
 *     otherwise null. Members before protocol version 5 ignore it, so the leader stores none while
 *     there is such a member.
 * @param switchoverRecord the state of that switchover. Members before protocol version 6 ignore
 *     it, and end the switchover when the service has arrived.
 * @param restartRecord the state of a rolling restart. Members before protocol version 7 ignore it.
 * @param author who has made a {@linkplain StopOption stop}; null for other overrides. Members
 *     before protocol version 8 ignore it.
 * @param departure true if the leader removes this ban as soon as its resource has moved; otherwise
 *     null. Members before protocol version 8 ignore it, and let the ban expire.
 * @param owner identifies the command that has made a stop only for its own work, and will end it;
 *     null for an operator's stop. Members before protocol version 8 ignore it.
 */
public record ConfigurationOverride(
    Kind kind,
    @StoredName("subject") String target,
    String name,
    @Nullable String value,
    @Nullable Long changedAt,
    @Nullable Long endsAt,
    @Nullable Role role,
    @Nullable Boolean switchover,
    @Nullable SwitchoverRecord switchoverRecord,
    @Nullable RestartRecord restartRecord,
    @Nullable String author,
    @Nullable Boolean departure,
    @Nullable String owner) {
  /** Begins the name of a node attribute or resource option that sets a capacity. */
  public static final String UTILIZATION_PREFIX = "#utilization-";

  private static final int MAX_LENGTH = 200;

  /** Creates an override without an end. */
  public ConfigurationOverride(Kind kind, String target, String name, @Nullable String value) {
    this(kind, target, name, value, null, null, null, null);
  }

  /** Creates an override without the record of a switchover. */
  public ConfigurationOverride(
      Kind kind,
      String target,
      String name,
      @Nullable String value,
      @Nullable Long changedAt,
      @Nullable Long endsAt,
      @Nullable Role role,
      @Nullable Boolean switchover) {
    this(kind, target, name, value, changedAt, endsAt, role, switchover, null);
  }

  /** Creates an override without the record of a restart. */
  public ConfigurationOverride(
      Kind kind,
      String target,
      String name,
      @Nullable String value,
      @Nullable Long changedAt,
      @Nullable Long endsAt,
      @Nullable Role role,
      @Nullable Boolean switchover,
      @Nullable SwitchoverRecord switchoverRecord) {
    this(kind, target, name, value, changedAt, endsAt, role, switchover, switchoverRecord, null);
  }

  /** Creates an override without an author, which is not the ban of a departure. */
  public ConfigurationOverride(
      Kind kind,
      String target,
      String name,
      @Nullable String value,
      @Nullable Long changedAt,
      @Nullable Long endsAt,
      @Nullable Role role,
      @Nullable Boolean switchover,
      @Nullable SwitchoverRecord switchoverRecord,
      @Nullable RestartRecord restartRecord) {
    this(
        kind,
        target,
        name,
        value,
        changedAt,
        endsAt,
        role,
        switchover,
        switchoverRecord,
        restartRecord,
        null,
        null,
        null);
  }

  /** The kind of setting that is overridden. */
  public enum Kind {
    /** A permanent node attribute, such as {@code standby}. */
    NODE_ATTRIBUTE,
    /** A meta option of a resource, such as {@code target-role}. */
    RESOURCE_OPTION,
    /** A cluster option, such as {@code maintenance-mode}. */
    CLUSTER_OPTION,
    /** A resource's score for a node, in addition to the configured scores. */
    @StoredName("PLACE")
    LOCATION
  }

  /** Returns whether two overrides change the same setting. */
  public boolean hasSameSubject(ConfigurationOverride other) {
    return kind == other.kind && target.equals(other.target) && name.equals(other.name);
  }

  /** Returns the override with the time at which it was made. */
  ConfigurationOverride withChangeTime(long time) {
    return new ConfigurationOverride(
        kind,
        target,
        name,
        value,
        time,
        endsAt,
        role,
        switchover,
        switchoverRecord,
        restartRecord,
        author,
        departure,
        owner);
  }

  /** Returns a stop with its author, and any other override unchanged. */
  ConfigurationOverride withAuthor(String operator) {
    return StopOption.isStop(this)
        ? new ConfigurationOverride(
            kind, target, name, value, changedAt, endsAt, role, null, null, null, operator, null,
            owner)
        : this;
  }

  /** Returns the ban as one that ends when its resource has moved, or at a time at the latest. */
  public ConfigurationOverride forDeparture(Instant end) {
    return new ConfigurationOverride(
        kind,
        target,
        name,
        value,
        changedAt,
        end.toEpochMilli(),
        role,
        null,
        null,
        null,
        null,
        true,
        null);
  }

  /** Returns the override as one that a command ends by itself; as an operator's if it is null. */
  public ConfigurationOverride withOwner(@Nullable String command) {
    return new ConfigurationOverride(
        kind,
        target,
        name,
        value,
        changedAt,
        endsAt,
        role,
        switchover,
        switchoverRecord,
        restartRecord,
        author,
        departure,
        command);
  }

  /** Whether this is the ban of a move without a target. */
  public boolean belongsToDeparture() {
    return Boolean.TRUE.equals(departure);
  }

  public ConfigurationOverride withTarget(String other) {
    return new ConfigurationOverride(
        kind, other, name, value, changedAt, endsAt, role, switchover, switchoverRecord);
  }

  /** Returns the override with an end. */
  public ConfigurationOverride withEnd(Instant end) {
    return new ConfigurationOverride(
        kind,
        target,
        name,
        value,
        changedAt,
        end.toEpochMilli(),
        role,
        switchover,
        switchoverRecord);
  }

  /** Returns the override for one role only; for all roles if the role is null. */
  public ConfigurationOverride withRole(@Nullable Role onlyRole) {
    return new ConfigurationOverride(
        kind, target, name, value, changedAt, endsAt, onlyRole, switchover, switchoverRecord);
  }

  /** Returns the override as a part of a switchover, which lasts until a time at the latest. */
  public ConfigurationOverride forSwitchover(Instant end) {
    return new ConfigurationOverride(
        kind, target, name, value, changedAt, end.toEpochMilli(), role, true);
  }

  public ConfigurationOverride withRecord(SwitchoverRecord record) {
    return new ConfigurationOverride(
        kind, target, name, value, changedAt, endsAt, role, switchover, record);
  }

  /** Whether the override moves nothing, so that a failure is handled as at any other time. */
  private boolean onlyMarksWatch() {
    return switchoverRecord != null && switchoverRecord.arrived();
  }

  public boolean belongsToSwitchover() {
    return Boolean.TRUE.equals(switchover);
  }

  /** Whether this stands for a rolling restart, or for its end. */
  public boolean isRestart() {
    return kind == Kind.LOCATION && name.equals(RestartRecord.NAME);
  }

  /** Returns a removal that removes no override which replaces this one meanwhile. */
  public ConfigurationOverride exactRemoval() {
    return new ConfigurationOverride(
        kind,
        target,
        name,
        null,
        null,
        endsAt,
        null,
        switchover,
        null,
        null,
        null,
        departure,
        null);
  }

  /**
   * Returns the override with its value only if that is no secret: a move, a ban, a standby, or a
   * {@link StopOption}.
   */
  public ConfigurationOverride withoutSecret() {
    boolean isPublic =
        kind == Kind.LOCATION
            || (kind == Kind.NODE_ATTRIBUTE && name.equals("standby"))
            || StopOption.of(this).isPresent();
    SwitchoverRecord record = switchoverRecord == null ? null : switchoverRecord.withoutSecret();
    return isPublic
        ? new ConfigurationOverride(
                kind, target, name, value, null, endsAt, role, switchover, record, restartRecord)
            .withOwner(owner)
        : removal();
  }

  /** Returns the change that removes this override. */
  public ConfigurationOverride removal() {
    return new ConfigurationOverride(kind, target, name, null);
  }

  /**
   * Returns the removal of this override if it has expired. It removes no override that replaces
   * this one meanwhile.
   */
  public Optional<ConfigurationOverride> removalIfEnded(Instant now) {
    return endsAt == null || now.toEpochMilli() < endsAt
        ? Optional.empty()
        : Optional.of(exactRemoval());
  }

  /** Whether this override replaces another one. */
  public boolean replaces(ConfigurationOverride other) {
    boolean isOtherMove = target.equals(other.target) && movesResource() && other.movesResource();
    return (hasSameSubject(other) || isOtherMove)
        && (value != null || endsAt == null || endsAt.equals(other.endsAt));
  }

  /** Describes the override in one line, in which secrets are masked. */
  public String describe() {
    String shown =
        value == null || kind == Kind.LOCATION || isUtilization()
            ? value
            : Secrets.maskValue(name, value);
    return new ConfigurationOverride(
            kind,
            target,
            name,
            shown,
            changedAt,
            endsAt,
            role,
            switchover,
            switchoverRecord,
            restartRecord,
            author,
            departure,
            owner)
        .describeWithSecrets();
  }

  /** Describes the override in one line. */
  public String describeWithSecrets() {
    if (OperatorRevocation.isRevocation(this) && value != null) {
      return toSingleLine(OperatorRevocation.describe(this));
    }
    if (EligibilityRecord.isVersion(this)) {
      return toSingleLine(EligibilityRecord.describeVersion(this));
    }
    String subject = toSingleLine(target);
    String property = toSingleLine(name);
    if (kind != Kind.LOCATION) {
      String option = describeOption(property, subject);
      return value == null
          ? option + " is no longer overridden"
          : "%s is `%s`".formatted(option, toSingleLine(value));
    }
    if (isRestart()) {
      return restartRecord == null
          ? subject + " is no longer being restarted"
          : restartRecord.describe(subject) + " for its restart";
    }
    if (value == null) {
      return "%s is no longer moved to or banned from %s%s"
          .formatted(subject, property, describeCauseOfRemoval());
    }
    if (onlyMarksWatch()) {
      return "%s is watched on %s after its switchover".formatted(subject, property);
    }
    return describeLocation(
            role == null ? subject : subject + " (" + role + ")",
            property,
            Score.parse(value, Score.ZERO))
        + (belongsToSwitchover() ? " for a switchover, at most" : "")
        + (belongsToDeparture() ? " for a move, at most" : "")
        + (endsAt == null ? "" : " until " + Instant.ofEpochMilli(endsAt));
  }

  private String describeOption(String property, String subject) {
    if (kind == Kind.CLUSTER_OPTION) {
      return "the option `%s`".formatted(property);
    }
    if (isUtilization()) {
      return "the utilization `%s` of %s"
          .formatted(property.substring(UTILIZATION_PREFIX.length()), subject);
    }
    return "`%s` of %s".formatted(property, subject);
  }

  private String describeCauseOfRemoval() {
    if (belongsToSwitchover()) {
      return ", because the switchover no longer needs that";
    }
    if (belongsToDeparture()) {
      return ", because its move has ended";
    }
    return endsAt == null ? "" : ", because that has expired";
  }

  private static String describeLocation(String resource, String node, Score score) {
    if (score.isInfinity()) {
      return "%s is moved to %s".formatted(resource, node);
    }
    return score.isMinusInfinity()
        ? "%s is banned from %s".formatted(resource, node)
        : "%s has a score of %s for %s".formatted(resource, score, node);
  }

  private static String toSingleLine(String text) {
    String line = text.replaceAll("[\\p{Cntrl}\\u0085\\u2028\\u2029]", " ");
    return line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH) + "…" : line;
  }

  private boolean isUtilization() {
    return name.startsWith(UTILIZATION_PREFIX);
  }

  /** Whether the override moves a resource to a node; only one such move can be in effect. */
  public boolean movesResource() {
    return kind == Kind.LOCATION && value != null && Score.parse(value, Score.ZERO).isPositive();
  }

  /** Applies configuration overrides on top of the configuration file. */
  public static final class Overrides {
    private static final String ID = LocationConstraint.COMMAND_ID;

    private final List<ConfigurationOverride> overrides;

    /**
     * Creates a list of overrides.
     *
     * @param overrides in the order in which they were made
     */
    public Overrides(List<ConfigurationOverride> overrides) {
      this.overrides = overrides;
    }

    /**
     * Returns overrides after changes, which add, replace or remove some of them.
     *
     * @param time of the changes, in milliseconds since 1970
     */
    public static List<ConfigurationOverride> change(
        List<ConfigurationOverride> overrides, List<ConfigurationOverride> changes, long time) {
      List<ConfigurationOverride> changed = new ArrayList<>(overrides);
      for (ConfigurationOverride override : changes) {
        changed.removeIf(override::replaces);
        if (override.value() != null) {
          changed.add(override.withChangeTime(time));
        }
      }
      return List.copyOf(changed);
    }

    /** Returns the effective configuration of a cluster with this file and list of nodes. */
    public Configuration apply(Configuration file, @Nullable NodeList nodes) {
      return apply(ListedNodes.applyTo(file, nodes));
    }

    /** Returns the configuration with its remote and guest nodes, and all overrides applied. */
    public Configuration apply(Configuration file) {
      Configuration configuration = RemoteNodes.declaredIn(file);
      if (overrides.isEmpty()) {
        return configuration;
      }
      List<LocationConstraint> locations = new ArrayList<>(configuration.locations());
      overrides.stream()
          .filter(override -> override.kind() == ConfigurationOverride.Kind.LOCATION)
          .forEach(override -> {
            if (override.restartRecord() != null) {
              locations.addAll(override.restartRecord().toBans(override.target()));
            } else if (!override.onlyMarksWatch()) {
              locations.add(location(override, file));
            }
            locations.addAll(SwitchoverLocations.accompanying(override));
          });
      return ConfigurationSettings.replaceSets(configuration, this::withOverrides)
          .withLocations(locations);
    }

    private List<SettingSet> withOverrides(Section section, String owner, List<SettingSet> sets) {
      return switch (section) {
        case CLUSTER_OPTIONS -> withOverrides(sets, Kind.CLUSTER_OPTION, "", false);
        case NODE_ATTRIBUTES -> withOverrides(sets, Kind.NODE_ATTRIBUTE, owner, false);
        case NODE_UTILIZATION -> withOverrides(sets, Kind.NODE_ATTRIBUTE, owner, true);
        case RESOURCE_OPTIONS -> withOverrides(sets, Kind.RESOURCE_OPTION, owner, false);
        case RESOURCE_UTILIZATION -> withOverrides(sets, Kind.RESOURCE_OPTION, owner, true);
        case RESOURCE_DEFAULTS, OPERATION_DEFAULTS -> sets;
      };
    }

    /**
     * Adds the overrides of a target.
     *
     * @param isUtilization whether to add its capacities, or else all others
     */
    private List<SettingSet> withOverrides(
        List<SettingSet> configuration, Kind kind, String target, boolean isUtilization) {
      Map<String, String> values = new LinkedHashMap<>();
      for (ConfigurationOverride override : overrides) {
        String value = override.value();
        if (override.kind() == kind
            && !OperatorRevocation.isRevocation(override)
            && !EligibilityRecord.isVersion(override)
            && override.target().equals(target)
            && override.isUtilization() == isUtilization
            && !StopOption.weakens(override, configuration)
            && value != null) {
          String name = override.name();
          values.put(isUtilization ? name.substring(UTILIZATION_PREFIX.length()) : name, value);
        }
      }
      if (values.isEmpty()) {
        return configuration;
      }
      List<SettingSet> sets = new ArrayList<>();
      sets.add(new SettingSet(ID, Score.INFINITY, null, values));
      // The cluster's first set of options would take precedence, whatever its score.
      sets.addAll(
          kind == Kind.CLUSTER_OPTION
              ? SettingSet.without(configuration, values::containsKey)
              : configuration);
      return sets;
    }

    private static String idOfLocation(ConfigurationOverride override) {
      if (override.belongsToDeparture()) {
        return LocationConstraint.idOfDeparture(override.target(), override.name());
      }
      SwitchoverRecord record = override.switchoverRecord();
      return record != null && record.failure() != null
          ? SwitchoverConstraint.RETURN.idFor(override.target(), override.name())
          : "%s-%s-on-%s".formatted(ID, override.target(), override.name());
    }

    private static LocationConstraint location(ConfigurationOverride override, Configuration file) {
      String id = idOfLocation(override);
      if (override.belongsToSwitchover()
          && override.movesResource()
          && override.role() == Role.PROMOTED) {
        return SwitchoverPromotion.toConstraint(id, override, file);
      }
      return new LocationConstraint(
          id,
          override.target(),
          null,
          List.of(),
          override.role(),
          override.name(),
          Score.parse(String.valueOf(override.value()), Score.ZERO),
          List.of(),
          null);
    }
  }
}
