package dev.drover.testing;

import dev.drover.format.InputException;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.example.ExampleReader;
import dev.drover.rules.example.ExampleResult;
import dev.drover.rules.example.ExampleRunner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The results of the rule examples in one run of {@code drover test}.
 *
 * @param invalidFiles the mistakes of each file that cannot be read
 */
record ExampleRun(List<ExampleResult> results, Map<Path, InputException> invalidFiles) {
  static final ExampleRun NONE = new ExampleRun(List.of(), Map.of());

  /** Reads and runs the examples of some files. A file with mistakes does not stop the others. */
  static ExampleRun of(List<Path> files, RuleEngine rules) {
    List<ExampleResult> results = new ArrayList<>();
    Map<Path, InputException> invalidFiles = new LinkedHashMap<>();
    for (Path file : files) {
      try {
        ExampleReader.read(file, rules)
            .forEach(example -> results.add(ExampleRunner.run(example, rules)));
      } catch (InputException invalid) {
        invalidFiles.put(file, invalid);
      }
    }
    return new ExampleRun(results, invalidFiles);
  }

  Stream<String> warnings() {
    return results.stream().flatMap(result -> result.warnings().stream()).map(Object::toString);
  }
}
