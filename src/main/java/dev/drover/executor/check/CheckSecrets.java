package dev.drover.executor.check;

import dev.drover.executor.SecretFiles;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Secrets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a check for one run, with the content of each secret file. Nothing may store
 * them.
 *
 * @param problem why a file cannot be used; null if all can
 */
record CheckSecrets(Map<String, String> settings, @Nullable String problem) {
  /** Settings are secret by the names of their options, whatever the check is called. */
  private static final String ANY_NAME = "any";

  static CheckSecrets read(Map<String, String> configured) {
    CheckConfig check = new CheckConfig(ANY_NAME, configured);
    SecretFiles files =
        SecretFiles.read(
            configured, (key, value) -> Secrets.isFileReference(check.option(key), value));
    return new CheckSecrets(files.parameters(), files.problem());
  }

  /** Masks a text of the server, which may repeat what it has received. */
  String mask(String text) {
    return Secrets.of(new CheckConfig(ANY_NAME, settings).toOptions()).maskText(text);
  }

  /** Leaves out the secrets. */
  @Override
  public String toString() {
    return "CheckSecrets" + settings.keySet();
  }
}
