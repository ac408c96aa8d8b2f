package dev.drover.change;

import static dev.drover.change.InheritedStops.enclosing;
import static dev.drover.change.InheritedStops.valueFor;

import dev.drover.format.ShellCommand;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.ConfigurationOverride.Overrides;
import dev.drover.state.StopOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a change of the text from undoing an operator's {@linkplain StopOption stop}. That is each
 * override, and each stop in the text that no file is known to have added.
 */
final class OperatorStops {
  private static final int MAX_LISTED = 10;

  private final ShownConfiguration shown;
  private final Configuration before;
  private final Configuration after;
  private final List<ConfigurationOverride> named;

  /**
   * Compares two texts.
   *
   * @param before the content of the shown text
   * @param named the settings that the command sets or removes by name
   */
  OperatorStops(
      ShownConfiguration shown,
      Configuration before,
      Configuration after,
      List<ConfigurationOverride> named) {
    this.shown = shown;
    this.before = before;
    this.after = after;
    this.named = named;
  }

  /** Returns the stops of the new text that a later file may drop, without their values. */
  List<ConfigurationOverride> statedByFiles() {
    List<ConfigurationOverride> earlier = stopsIn(before).toList();
    return stopsIn(after)
        .filter(
            stop -> shown.isStatedByFile(stop) || earlier.stream().noneMatch(stop::hasSameSubject))
        .filter(stop -> named.stream().noneMatch(stop::hasSameSubject))
        .map(ConfigurationOverride::removal)
        .toList();
  }

  /** Does the same for an edit. It makes its stops overrides, but cannot for the defaults. */
  List<ConfigurationOverride> statedAfterEdit() {
    List<ConfigurationOverride> defaults = StopOption.findDefaultStops(after);
    return statedByFiles().stream()
        .filter(
            stop -> shown.isStatedByFile(stop) || defaults.stream().noneMatch(stop::hasSameSubject))
        .toList();
  }

  private static Stream<ConfigurationOverride> stopsIn(Configuration text) {
    return Stream.concat(
        StopOption.findStops(text).stream(), StopOption.findDefaultStops(text).stream());
  }

  /** Returns the removals of overrides, such as {@code maintenance=false}, that hide a new stop. */
  List<ConfigurationOverride> removalsOfOpposites() {
    List<ConfigurationOverride> stops = StopOption.findStops(after);
    return shown.overrides().stream()
        .filter(each -> each.value() != null && !StopOption.isStop(each))
        .filter(each -> stops.stream().anyMatch(each::hasSameSubject))
        .map(ConfigurationOverride::removal)
        .toList();
  }

  /**
   * Returns why the change is rejected, with the commands that end the stops; empty if it is not.
   */
  Optional<String> findRejection() {
    // The stop of a restart is about to end, so it must not stand in for an operator's.
    Overrides overrides = new Overrides(shown.lastingStops());
    Configuration present = overrides.apply(before);
    Configuration next = overrides.apply(after);
    String reasons =
        Stream.concat(
                shown.lastingStops().stream(),
                stopsIn(before).filter(stop -> !shown.isStatedByFile(stop)))
            .filter(stop -> named.stream().noneMatch(stop::hasSameSubject))
            .flatMap(stop -> explainLoss(stop, present, next).stream())
            .distinct()
            .limit(MAX_LISTED)
            .collect(Collectors.joining("\n"));
    return reasons.isEmpty()
        ? Optional.empty()
        : Optional.of("nothing was changed, because " + reasons);
  }

  private Optional<String> explainLoss(
      ConfigurationOverride stop, Configuration present, Configuration next) {
    StopOption option = StopOption.of(stop).orElseThrow();
    if (stop.kind() == Kind.RESOURCE_OPTION && stop.target().isEmpty()) {
      return option.covers(option.valueIn(next.resourceDefaults()), stop.value())
          ? Optional.empty()
          : Optional.of(explainDropOfDefault(stop));
    }
    if (stop.kind() == Kind.RESOURCE_OPTION) {
      return present.findResource(stop.target()).stream()
          .flatMap(InheritedStops::leaves)
          .filter(leaf -> option.covers(valueFor(leaf, option, present), stop.value()))
          .filter(leaf -> !isNamed(leaf, option))
          .flatMap(leaf -> explainLossFor(leaf, stop, next).stream())
          .findFirst();
    }
    boolean isKept =
        stop.kind() == Kind.CLUSTER_OPTION
            ? option.isStop(option.valueIn(next.options()))
            : next.findNode(stop.target())
                .map(node -> option.isStop(option.valueIn(node.attributes())))
                .orElseGet(() -> isOverridden(stop));
    return isKept ? Optional.empty() : Optional.of(explainDrop(stop));
  }

  private Optional<String> explainLossFor(
      ResourceConfig leaf, ConfigurationOverride stop, Configuration next) {
    StopOption option = StopOption.of(stop).orElseThrow();
    if (next.findResource(leaf.id()).isPresent()) {
      return option.covers(valueFor(leaf, option, next), stop.value())
          ? Optional.empty()
          : Optional.of(explainDrop(stop));
    }
    if (!outlastsOmission(leaf, stop, next)) {
      return Optional.of(explainOmission(leaf, stop));
    }
    return InheritedStops.findRenamed(leaf, before, next)
        .filter(added -> !option.covers(valueFor(added, option, next), stop.value()))
        .findFirst()
        .map(added ->
            "%s, and the new resource %s may be %s under another name%nhint: give %2$s the option `%s: %s`, or first run `drover resource delete %s`"
                .formatted(
                    StopOption.describe(stop),
                    added.id(),
                    leaf.id(),
                    stop.name(),
                    stop.value(),
                    ShellCommand.quote(leaf.id())));
  }

  /** Whether an omitted resource would still be stopped if a later file brought it back. */
  private boolean outlastsOmission(
      ResourceConfig leaf, ConfigurationOverride stop, Configuration next) {
    StopOption option = StopOption.of(stop).orElseThrow();
    boolean staysInText =
        next.findResource(stop.target())
            .filter(target -> option.covers(option.valueIn(target.meta()), stop.value()))
            .isPresent();
    return staysInText
        || enclosing(leaf, before).stream()
            .anyMatch(each -> isOverridden(stop.withTarget(each.id())));
  }

  /** Whether an override forbids at least as much as a stop does. */
  private boolean isOverridden(ConfigurationOverride stop) {
    StopOption option = StopOption.of(stop).orElseThrow();
    return shown.lastingStops().stream()
        .anyMatch(each -> each.hasSameSubject(stop) && option.covers(each.value(), stop.value()));
  }

  private static String explainOmission(ResourceConfig leaf, ConfigurationOverride stop) {
    return "%s, and that would be forgotten when the change removes %s%nhint: run `%s` to keep it whatever the file says, or `drover resource delete %s`"
        .formatted(
            StopOption.describe(stop),
            leaf.id(),
            StopCommands.toMake(stop),
            ShellCommand.quote(leaf.id()));
  }

  private static String explainDropOfDefault(ConfigurationOverride stop) {
    return "all resources have the default `%1$s=%2$s`, and the change would end that%nhint: run `drover resource defaults %1$s=` to end it, or state it in the file"
        .formatted(stop.name(), stop.value());
  }

  private String explainDrop(ConfigurationOverride stop) {
    return "%s, and the change would end that%nhint: run `%s` to end it, or %s"
        .formatted(
            StopOption.describe(stop),
            StopCommands.toEnd(stop),
            isOverridden(stop)
                ? "first give its members the option `%s=%s`".formatted(stop.name(), stop.value())
                : "`%s` to keep it whatever the file says".formatted(StopCommands.toMake(stop)));
  }

  /** Whether the command sets the option for a resource, or for one that contains it. */
  private boolean isNamed(ResourceConfig leaf, StopOption option) {
    return Stream.concat(Stream.of(leaf), enclosing(leaf, after).stream())
        .map(each -> option.toStop(each.id()))
        .anyMatch(stop -> named.stream().anyMatch(stop::hasSameSubject));
  }
}
