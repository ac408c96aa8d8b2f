package dev.drover.change.edit;

import dev.drover.format.InputException;

/** Changes a part of a configuration. It may be called again if the configuration has changed. */
@FunctionalInterface
public interface ConfigurationEdit {
  /**
   * Changes a document.
   *
   * @throws InputException if the change does not fit the configuration
   * @throws InvalidWordsException if the words of the command are invalid
   */
  void apply(ClusterDocument document) throws InputException;
}
