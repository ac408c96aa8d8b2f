package dev.drover.cli.starter;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a shared disk in the forms of {@code /etc/fstab}. */
final class SharedDisk {
  /** Names with other characters are escaped in {@code /dev/disk}. */
  private static final Pattern TAG = Pattern.compile("((?:PART)?(?:UUID|LABEL))=(\\w[\\w.-]*)");

  private static final Pattern EXPORT = Pattern.compile("(\\w[\\w.-]*|\\[[\\p{XDigit}:]+]):/\\S*");

  private SharedDisk() {}

  /** Returns the {@code device} for the agent {@code Filesystem}. */
  static String parse(String text, String fileSystem) {
    Matcher tag = TAG.matcher(text);
    if (tag.matches()) {
      return "/dev/disk/by-" + tag.group(1).toLowerCase(Locale.ROOT) + "/" + tag.group(2);
    }
    if (EXPORT.matcher(text).matches()) {
      if (!fileSystem.matches("nfs4?|glusterfs")) {
        throw OptionValues.invalid("--disk", text, "also `--fstype nfs` for an export of a server");
      }
      return text;
    }
    if (!text.startsWith("/")) {
      throw OptionValues.invalid(
          "--disk",
          text,
          "an absolute path such as /dev/disk/by-label/data, UUID=ID or HOST:/PATH");
    }
    return OptionValues.absolutePath("--disk", text);
  }
}
