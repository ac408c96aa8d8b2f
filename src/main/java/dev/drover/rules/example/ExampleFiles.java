package dev.drover.rules.example;

import dev.drover.format.FolderWalk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Tells files of rule examples from other YAML files. */
public final class ExampleFiles {
  /** Ends the names of the files that Drover writes. Other names of YAML files are allowed. */
  public static final String SUFFIX = ".examples.yaml";

  private static final Pattern OWN_KEY =
      Pattern.compile("(?m)(?:^ +|[{,] *)(fires|given|concludes|silent) *:");
  private static final Pattern KEY_OF_OTHER_FILE =
      Pattern.compile("(?m)^(?:\\{\\s*)?[\"']?(?:scenario|steps|cluster|nodes|resources)[\"']? *:");

  private ExampleFiles() {}

  /** Returns whether a file looks like one with examples, even if it has mistakes. */
  public static boolean contains(Path file) {
    // A pipe can be read only once.
    if (!file.toString().matches("(?is).*\\.ya?ml") || !Files.isRegularFile(file)) {
      return false;
    }
    String text = FolderWalk.readBeginning(file);
    long ownKeys = OWN_KEY.matcher(text).results().map(key -> key.group(1)).distinct().count();
    return (ownKeys > 1 || file.toString().endsWith(SUFFIX))
        && !KEY_OF_OTHER_FILE.matcher(text).find();
  }
}
