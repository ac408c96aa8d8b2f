package dev.drover.executor;

import dev.drover.executor.ReloadSupportCache.ReloadSupport;
import dev.drover.executor.ReloadSupportCache.ReloadSupportReader;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadata.Flag;
import dev.drover.format.xml.AgentMetadataReader;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.DurationParser;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads from the metadata of OCF agents how they reload.
 *
 * <p>Since OCF 1.1, an agent with the action {@code reload-agent} can reload the parameters that
 * are marked as {@code reloadable}. Before, an agent with the action {@code reload} can reload
 * those that are not {@code unique}. Pacemaker uses the same rules.
 */
public final class XmlReloadSupportReader implements ReloadSupportReader {
  private static final Pattern VERSION = Pattern.compile("(\\d{1,9})(?:\\.(\\d{1,9}))?(?!\\d).*");

  @Override
  public Optional<ReloadSupport> read(String agent, String text) throws InvalidMetadataException {
    try {
      AgentMetadata metadata = AgentMetadataReader.read(agent, text);
      boolean isOcf11 = supportsOcf11(metadata);
      String task = isOcf11 ? ReloadSupport.RELOAD_AGENT : ReloadSupport.RELOAD;
      List<String> names =
          isOcf11
              ? metadata.parameterNames(Flag.RELOADABLE, false)
              : metadata.parameterNames(Flag.UNIQUE, true);
      return metadata.hasAction(task)
          ? Optional.of(new ReloadSupport(task, new NonReloadableParameters(names)))
          : Optional.empty();
    } catch (InvalidMetadataException e) {
      throw new InvalidMetadataException(firstLine(e));
    } catch (IllegalArgumentException e) {
      throw new InvalidMetadataException(
          AgentMetadataReader.sourceName(agent) + ": " + firstLine(e));
    }
  }

  @Override
  public List<String> readPrivateParameters(String agent, String text)
      throws InvalidMetadataException {
    return AgentMetadataReader.read(agent, text).parameterNames(Flag.PRIVATE, true);
  }

  @Override
  public Map<String, Duration> readTimeouts(String agent, String text)
      throws InvalidMetadataException {
    Map<String, Duration> timeouts = new HashMap<>();
    for (AgentMetadata.Action action : AgentMetadataReader.read(agent, text).actions()) {
      Duration advice = Duration.ofMillis(DurationParser.parseMillisOrZero(action.get("timeout")));
      timeouts.merge(action.name(), advice, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }
    return timeouts;
  }

  private static String firstLine(Exception e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }

  private static boolean supportsOcf11(AgentMetadata metadata) {
    Matcher version = VERSION.matcher(metadata.ocfVersion());
    if (!version.matches()) {
      return false;
    }
    int major = Integer.parseInt(version.group(1));
    int minor = version.group(2) == null ? 0 : Integer.parseInt(version.group(2));
    return major > 1 || (major == 1 && minor >= 1);
  }
}
