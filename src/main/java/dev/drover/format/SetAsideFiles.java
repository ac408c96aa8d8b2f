package dev.drover.format;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Recognizes the files in a directory of rules or tests that nobody expects Drover to read. */
public final class SetAsideFiles {
  /** Hidden files, documents, and what editors, package managers and people make of old files. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?is)\\..*|#.*#|.*~|.*\\.(md|adoc|rst|html|patch|diff)"
              + "|.*\\.(bak|backup|old|orig|rej|save|swp|tmp|off|disabled|example|sample|template|j2"
              + "|dpkg-\\w+|rpm\\w+)");

  private SetAsideFiles() {}

  public static boolean contains(Path file) {
    return NAME.matcher(String.valueOf(file.getFileName())).matches();
  }
}
