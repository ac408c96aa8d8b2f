package dev.drover.change;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.cib.CibPositionFinder;
import dev.drover.format.cib.CibReader;
import dev.drover.format.yaml.ClusterFilePositionFinder;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.state.ClusterStateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads configuration files whose text is replicated. */
public final class ConfigurationTextReader {
  private ConfigurationTextReader() {}

  /** Returns whether members read a file as a CIB. They all go by its name, not its content. */
  public static boolean isCibName(String name) {
    return name.endsWith(".xml");
  }

  /** Reads a configuration and the state of its nodes. Accepts what a cluster may have stored. */
  public static ClusterState readState(
      String name, String text, boolean isCib, Consumer<InputProblem> onWarning)
      throws IOException, InputException {
    return isCib
        ? CibReader.read(
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), name, onWarning)
        : ClusterFileReader.readStored(text, name, onWarning);
  }

  /**
   * Reads a configuration.
   *
   * @param name the name of the file; one that ends with {@code .xml} is a CIB of Pacemaker
   * @throws IllegalArgumentException if the text is invalid
   */
  public static Configuration read(String name, String text) {
    return read(name, text, mistake -> {});
  }

  /**
   * Reads a configuration.
   *
   * @param name the name of the file; one that ends with {@code .xml} is a CIB of Pacemaker
   * @param onWarning receives the parts that have no effect, which a stored text may have
   * @throws IllegalArgumentException if the text is invalid
   */
  public static Configuration read(String name, String text, Consumer<InputProblem> onWarning) {
    try {
      return readState(name, text, isCibName(name), onWarning).configuration();
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns a function that finds parts of a configuration in its text.
   *
   * @param name the name of the file; one that ends with {@code .xml} is a CIB of Pacemaker
   * @return finds nothing if the text is invalid
   */
  public static StatePositionFinder positions(String name, String text) {
    return positions(name, text, isCibName(name));
  }

  /** Returns the same for a text whose name does not tell its format. */
  public static StatePositionFinder positions(String name, String text, boolean isCib) {
    try {
      return isCib
          ? new CibPositionFinder(
              new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), name)
          : new ClusterFilePositionFinder(text, name);
    } catch (InputException | IOException invalid) {
      return StatePositionFinder.NONE;
    }
  }

  /**
   * Reads a configuration once, and returns the same result if the same text is read again. A
   * leader checks a configuration before it is replicated, and uses it right afterwards.
   * Thread-safe.
   */
  public static final class CachedConfigurationReader
      implements ClusterStateMachine.ConfigurationReader {
    private record CachedConfiguration(String name, String text, Configuration configuration) {
      boolean matches(String otherName, String otherText) {
        return name.equals(otherName) && text.equals(otherText);
      }
    }

    private final ClusterStateMachine.ConfigurationReader reader;
    private volatile @Nullable CachedConfiguration latest;

    public CachedConfigurationReader(ClusterStateMachine.ConfigurationReader reader) {
      this.reader = reader;
    }

    @Override
    public Configuration read(String name, String text) {
      CachedConfiguration known = latest;
      if (known != null && known.matches(name, text)) {
        return known.configuration;
      }
      Configuration read = reader.read(name, text);
      latest = new CachedConfiguration(name, text, read);
      return read;
    }
  }
}
