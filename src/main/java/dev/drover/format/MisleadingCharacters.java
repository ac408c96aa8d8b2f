package dev.drover.format;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Names characters that are invisible, or that look like others. Web pages and word processors put
 * them into text, and a message that only quotes such text seems to reject a correct line.
 */
public final class MisleadingCharacters {
  private static final int MAX_NAMED = 3;

  private MisleadingCharacters() {}

  /**
   * Returns a text such as "a no-break space (U+00A0): replace it with a space", if there is any.
   */
  public static Optional<String> describe(String text) {
    List<String> found =
        text.codePoints()
            .filter(character -> remedy(character) != null)
            .distinct()
            .limit(MAX_NAMED)
            .mapToObj(character ->
                "%s (U+%04X): %s".formatted(name(character), character, remedy(character)))
            .toList();
    return found.isEmpty() ? Optional.empty() : Optional.of(String.join("; and ", found));
  }

  /** Returns the index of the first such character; -1 if there is none. */
  public static int indexIn(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (remedy(text.codePointAt(i)) != null) {
        return i;
      }
    }
    return -1;
  }

  private static @Nullable String remedy(int character) {
    String replacement =
        switch (character) {
          case '\t' -> "a space";
          case 0x201C, 0x201D, 0x201E, 0x201F, 0x2033, 0x00AB, 0x00BB, 0xFF02 -> "`\"`";
          case 0x2018, 0x2019, 0x201A, 0x201B, 0x2032, 0x00B4 -> "`'`";
          case 0x2010, 0x2011, 0x2012, 0x2013, 0x2014, 0x2212 -> "`-`";
          case 0xFF1A -> "`:`";
          case 0xFF0C -> "`,`";
          default -> character != ' ' && Character.isSpaceChar(character) ? "a space" : null;
        };
    if (replacement != null) {
      return "replace it with " + replacement;
    }
    return Character.getType(character) == Character.FORMAT ? "delete it" : null;
  }

  private static String name(int character) {
    String name =
        switch (character) {
          case '\t' -> "tab";
          case 0x200B -> "zero-width space";
          case 0xFEFF -> "byte order mark";
          case 0x2018, 0x2019, 0x201A, 0x201B, 0x201C, 0x201D, 0x201E, 0x201F ->
              "typographic quotation mark";
          default ->
              String.valueOf(Character.getName(character))
                  .toLowerCase(Locale.ROOT)
                  .replace("zero width", "zero-width");
        };
    return ("aeiou".indexOf(name.charAt(0)) < 0 ? "a " : "an ") + name;
  }
}
