package dev.drover.executor.container;

import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A command that has an engine run containers, which do not end with that command.
 *
 * @param engine the command of the same engine, with its wrappers and global options; empty if it
 *     is unknown how to reach that engine
 * @param forwardsSignals whether a signal to the client reaches the containers
 */
public record ContainerClient(
    List<String> engine, Selector selector, boolean isDetached, boolean forwardsSignals) {
  private static final Pattern ID = Pattern.compile("(sha256:)?[0-9a-f]{12,64}");

  /** Tells the containers of a client from others. */
  public sealed interface Selector {
    /**
     * Checks whether a container is, or may be, one of the client's.
     *
     * @param since a time before the client was started
     */
    boolean matches(Container container, Instant since);
  }

  /**
   * The container with a name.
   *
   * @param blocksNextRun whether the next start fails while that container exists
   */
  public record Named(String name, boolean blocksNextRun) implements Selector {
    @Override
    public boolean matches(Container container, Instant since) {
      return container.name().equals(name) || (isId() && container.id().startsWith(name));
    }

    boolean isId() {
      return ID.matcher(name).matches();
    }
  }

  /**
   * The containers of a Compose project.
   *
   * @param listCommand prints their ids
   * @param services empty for all
   */
  public record Project(List<String> listCommand, List<String> services) implements Selector {
    @Override
    public boolean matches(Container container, Instant since) {
      return services.isEmpty() || services.contains(container.service());
    }
  }

  /**
   * Any new container of an image that the client's arguments name. It may be that of another
   * program.
   *
   * @param arguments empty if the image is unknown
   */
  public record Unnamed(List<String> arguments) implements Selector {
    @Override
    public boolean matches(Container container, Instant since) {
      return !container.created().isBefore(since)
          && (arguments.isEmpty()
              || ID.matcher(container.image()).matches()
              || arguments.stream().anyMatch(word -> mayName(word, container.image())));
    }

    private static boolean mayName(String word, String image) {
      return ShellScript.isUnresolved(word)
          || ID.matcher(word).matches()
          || shortName(word).equals(shortName(image));
    }

    /** Engines add a registry and a tag to the name of an image. */
    private static String shortName(String image) {
      return image.substring(image.lastIndexOf('/') + 1).replaceFirst("[:@].*", "");
    }
  }

  /** Any new container of {@code compose run}. It may be that of another program. */
  public record OneOff() implements Selector {
    @Override
    public boolean matches(Container container, Instant since) {
      return container.isOneOff() && !container.created().isBefore(since);
    }
  }

  public boolean canAskEngine() {
    return !engine.isEmpty();
  }

  /** Checks whether the selected containers are certainly those of this client. */
  public boolean isIdentified() {
    return selector instanceof Named || selector instanceof Project;
  }
}
