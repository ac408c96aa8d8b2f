package dev.drover.cli.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.loading.SimulationInput;
import dev.drover.testing.TestFiles;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that shipped clusters, scenarios and features mean the same however they are saved. */
class SavedFilesTest {
  private static final List<Path> SHIPPED =
      List.of(Path.of("features"), Path.of("scenarios"), Path.of("docs/recipes"));

  private static final UnaryOperator<String> WINDOWS_LINES = text -> text.replace("\n", "\r\n");

  /** The ways in which editors save a text without a change of its content. */
  private enum SavingWay {
    WINDOWS_LINE_ENDS(WINDOWS_LINES, StandardCharsets.UTF_8),
    BYTE_ORDER_MARK(text -> "\uFEFF" + text, StandardCharsets.UTF_8),
    WINDOWS_UNICODE(text -> "\uFEFF" + WINDOWS_LINES.apply(text), StandardCharsets.UTF_16LE),
    BIG_ENDIAN_UTF_16(text -> text, StandardCharsets.UTF_16),
    TRAILING_BLANKS(text -> text.replace("\n", "  \n"), StandardCharsets.UTF_8),
    NO_LAST_LINE_END(String::stripTrailing, StandardCharsets.UTF_8);

    private final UnaryOperator<String> change;
    private final Charset charset;

    SavingWay(UnaryOperator<String> change, Charset charset) {
      this.change = change;
      this.charset = charset;
    }

    void save(Path original, Path copy) throws IOException {
      Files.createDirectories(copy.getParent());
      Files.writeString(copy, change.apply(Files.readString(original)), charset);
    }
  }

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  @Tag(TestLevel.SWEEPS)
  void filesMeanTheSameHoweverTheyAreSaved(SavingWay way) throws IOException, InputException {
    List<Path> files = shippedFiles();
    for (Path file : files) {
      way.save(file, folder.resolve(file));
    }
    for (Path file : files) {
      assertEquals(read(file), read(folder.resolve(file)), file::toString);
    }
    assertEquals(
        TestFiles.find(SHIPPED),
        TestFiles.find(SHIPPED.stream().map(folder::resolve).toList()).stream()
            .map(folder::relativize)
            .toList());
  }

  private static List<Path> shippedFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path folder : SHIPPED) {
      try (Stream<Path> below = Files.walk(folder)) {
        below
            .filter(file -> file.toString().matches(".*\\.(yaml|xml|feature)"))
            .forEach(files::add);
      }
    }
    return files;
  }

  private static Object read(Path file) throws IOException, InputException {
    if (file.toString().endsWith(".feature")) {
      return TestFiles.read(file, warning -> {});
    }
    SimulationInput input = SimulationInput.read(file);
    return input instanceof SimulationInput.ScenarioInput scenario
        ? List.of(scenario.scenario(), scenario.warnings())
        : input;
  }
}
