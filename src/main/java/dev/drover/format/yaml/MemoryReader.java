package dev.drover.format.yaml;

import dev.drover.format.SpellingSuggestion;
import dev.drover.model.IsoDateParser;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Fencing;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.RememberedAttributes;
import dev.drover.model.status.RememberedStart;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the section {@code memory} of a cluster file: what happened before a simulation starts. */
final class MemoryReader {
  private static final List<String> CAUSES =
      Arrays.stream(MoveCause.values())
          .map(cause -> cause.name().toLowerCase(Locale.ROOT).replace('_', '-'))
          .toList();

  private final ProblemCollector problems;
  private final KnownNames names;
  private final List<String> primitives;
  private final Map<String, Fencing> fencings = new TreeMap<>();
  private final Map<String, Location> locations = new TreeMap<>();
  private final Map<String, Map<String, RememberedAttributes.Value>> attributes = new TreeMap<>();

  MemoryReader(ProblemCollector problems, KnownNames names, Configuration configuration) {
    this.problems = problems;
    this.names = names;
    this.primitives =
        configuration
            .allResources()
            .filter(each -> each.kind() == ResourceKind.PRIMITIVE)
            .map(ResourceConfig::id)
            .toList();
  }

  ClusterMemory read(YamlNode node) {
    MapReader memory =
        MapReader.open(
            node,
            "a memory",
            List.of("fencings", "locations", "moves", "starts", "attributes"),
            problems);
    open(memory, "fencings", "a fencing", "node", "at", "reason").forEach(this::readFencing);
    open(memory, "locations", "a location", "resource", "role", "on", "at")
        .forEach(this::readLocation);
    open(memory, "moves", "a move", "resource", "role", "from", "to", "at", "cause")
        .forEach(this::readMove);
    open(memory, "attributes", "an attribute", "node", "name", "value", "at", "erased")
        .forEach(this::readAttribute);
    List<RememberedStart> starts =
        open(memory, "starts", "a start", "resource", "on", "at").stream()
            .map(entry ->
                new RememberedStart(primitive(entry.map), node(entry.map, "on"), entry.time))
            .toList();
    return ClusterMemory.of(fencings, locations, attributes).withStarts(starts);
  }

  /** Opens the entries of a list, the oldest first. */
  private List<Entry> open(MapReader memory, String key, String description, String... keys) {
    return memory.items(key).stream()
        .map(item -> MapReader.open(item, description, List.of(keys), problems))
        .map(map -> new Entry(map, time(map, "at")))
        .sorted(Comparator.comparingLong(Entry::time))
        .toList();
  }

  private record Entry(MapReader map, long time) {}

  private void readFencing(Entry entry) {
    fencings.put(
        node(entry.map, "node"),
        new Fencing(entry.time, Objects.requireNonNullElse(entry.map.text("reason"), ""), ""));
  }

  private void readLocation(Entry entry) {
    locations.put(
        primitive(entry.map),
        new Location(role(entry.map), node(entry.map, "on"), entry.time, null, List.of()));
  }

  private void readMove(Entry entry) {
    MapReader map = entry.map;
    String resource = primitive(map);
    map.require("cause");
    MoveCause cause =
        MoveCause.values()[
            Math.max(
                0, CAUSES.indexOf(Objects.requireNonNullElse(map.oneOf("cause", CAUSES), "")))];
    Location earlier = locations.get(resource);
    Location source =
        new Location(
            role(map),
            node(map, "from"),
            entry.time,
            null,
            earlier == null ? List.of() : earlier.moves());
    locations.put(resource, source.movedTo(node(map, "to"), cause, entry.time));
  }

  private void readAttribute(Entry entry) {
    MapReader map = entry.map;
    String name = map.requiredText("name");
    String value = map.requiredText("value");
    Map<String, RememberedAttributes.Value> values =
        attributes.computeIfAbsent(node(map, "node"), first -> new TreeMap<>());
    values.put(
        name,
        RememberedAttributes.Value.of(
            value, entry.time, map.hasKey("erased") ? time(map, "erased") : 0));
    if (!RememberedAttributes.isKept(name, value)
        || values.size() > RememberedAttributes.MAX_COUNT) {
      map.reject(
          "name",
          name,
          "one of at most %d attributes, without a secret, and of at most %d characters"
              .formatted(RememberedAttributes.MAX_COUNT, RememberedAttributes.MAX_LENGTH));
    }
  }

  private String node(MapReader map, String key) {
    map.require(key);
    return Objects.requireNonNullElse(names.readNode(map, key), "");
  }

  private String primitive(MapReader map) {
    String name = map.requiredText("resource");
    if (map.hasKey("resource") && !primitives.contains(InstanceName.primitiveOf(name))) {
      problems.add(
          map.valuePosition("resource"),
          name,
          "the name of a primitive",
          SpellingSuggestion.hint(name, primitives));
    }
    return name;
  }

  private static Role role(MapReader map) {
    return "Promoted".equals(map.oneOf("role", List.of("Started", "Promoted")))
        ? Role.PROMOTED
        : Role.STARTED;
  }

  private long time(MapReader map, String key) {
    String text = map.requiredText(key);
    Optional<OffsetDateTime> time =
        IsoDateParser.tryParse(text).filter(parsed -> parsed.toEpochSecond() > 0);
    if (time.isEmpty() && map.hasKey(key)) {
      map.reject(key, text, "a time such as 2026-01-31T12:00:00Z");
    }
    return time.map(parsed -> parsed.toInstant().toEpochMilli()).orElse(0L);
  }
}
