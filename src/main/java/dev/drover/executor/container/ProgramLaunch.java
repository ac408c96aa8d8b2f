package dev.drover.executor.container;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a unit or project runs one program, as far as its definition shows.
 *
 * @param words the command line; it and the variables may contain secrets
 * @param mounts those of its container; null if it sees the machine's own files
 */
public record ProgramLaunch(
    List<String> words, Map<String, String> variables, @Nullable List<Mount> mounts) {

  /** A program of which nothing is known, so that it may use any file. */
  public static final ProgramLaunch UNKNOWN =
      new ProgramLaunch(List.of(), Map.of(), List.of(Mount.ANYTHING));

  /**
   * Something that a container sees at a path.
   *
   * @param source the path on the machine, or the volume's name; empty if that is unknown
   */
  public record Mount(Kind kind, String source, String target) {
    /** Stands for mounts of which not even the targets are known. */
    public static final Mount ANYTHING = new Mount(Kind.UNKNOWN, "", "");

    /** Lists what can be mounted. */
    public enum Kind {
      /** A file or directory of the machine. */
      PATH,
      /** A volume in the engine's own directory. */
      VOLUME,
      UNKNOWN
    }

    /** Creates the mount of a path, which counts as unknown unless it is absolute and literal. */
    static Mount ofPath(String source, String target) {
      if (!isLiteralPath(target)) {
        return ANYTHING;
      }
      return isLiteralPath(source)
          ? new Mount(Kind.PATH, source, target)
          : new Mount(Kind.UNKNOWN, "", target);
    }
  }

  /** Whether a word is an absolute path in which a shell would replace nothing. */
  public static boolean isLiteralPath(String word) {
    return word.matches("/[^$`*?\"'\\\\;&|<>(){}\\p{Cc}]*");
  }

  /** Leaves out what may be secret. */
  @Override
  public String toString() {
    return "a launch with the mounts " + mounts;
  }
}
