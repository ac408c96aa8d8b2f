package dev.drover.daemon.command.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.model.config.Configuration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NewSettingsCheckTest {
  private static Configuration cloneWith(String settings) {
    return ConfigurationTextReader.read(
        "c.yaml",
        "{nodes: [a], resources: [{clone: c, of: {primitive: p, agent: 'lsb:x'}, %s}]}"
            .formatted(settings));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '#',
      value = {
        "parameters: {pin: '***'} | the mask `***` in `pin`",
        "parameters: {dsn: 'host=db password=***'} | the mask `***` in `dsn`",
        "parameters: {url: 'postgres://u:***@db'} | the mask `***` in `url`",
        "parameters: {url: 'https://example.org/***'} | the mask `***` in `url`",
        "options: {clone-max: 10001} | `10001`, expected at most 10000 for clone-max",
      })
  void rejectsSettingUnlessStored(String settings, String found) {
    Configuration configuration = cloneWith(settings);

    String message =
        assertThrows(
                IllegalArgumentException.class,
                () -> NewSettingsCheck.check("c.yaml", configuration, Configuration.EMPTY))
            .getMessage();

    assertTrue(message.startsWith("c.yaml: c: found " + found), message);
    assertDoesNotThrow(() -> NewSettingsCheck.check("c.yaml", configuration, cloneWith(settings)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{password: 'a***b'}", "{banner: '*** closed ***'}"})
  void acceptsOtherAsterisks(String parameters) {
    assertDoesNotThrow(() ->
        NewSettingsCheck.check(
            "c.yaml", cloneWith("parameters: " + parameters), Configuration.EMPTY));
  }
}
