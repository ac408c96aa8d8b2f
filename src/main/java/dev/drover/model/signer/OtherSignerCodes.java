package dev.drover.model.signer;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.SignerOptions;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the exit codes with which a unit's process says that it has detected another signer. */
public final class OtherSignerCodes {
  public static final String OPTION = SignerOptions.OTHER_SIGNER_EXIT_CODES;

  private static final int MAX_CODE = 255;

  private OtherSignerCodes() {}

  /** Whether a value of the option consists of codes from 1 to 255. */
  public static boolean isValid(String value) {
    return words(value)
        .allMatch(word -> word.matches("[1-9]\\d{0,2}") && Integer.parseInt(word) <= MAX_CODE);
  }

  /** Whether the options of a resource name an exit code. */
  public static boolean include(Map<String, String> options, int exitCode) {
    return words(options.getOrDefault(OPTION, "")).anyMatch(Integer.toString(exitCode)::equals);
  }

  /** Returns the names of the resources that have the option. */
  public static Stream<String> findResources(Configuration configuration) {
    return configuration
        .allResources()
        .filter(resource -> SettingSet.combine(resource.meta()).containsKey(OPTION))
        .map(ResourceConfig::id);
  }

  private static Stream<String> words(String value) {
    return Stream.of(value.strip().split("[,\\s]+", -1));
  }
}
