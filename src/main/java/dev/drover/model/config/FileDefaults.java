package dev.drover.model.config;

import java.util.List;

/**
 * States that a configuration has the {@link DefaultSettings} of a cluster file, and what they
 * leave alone because it happened before they applied.
 *
 * @param since the time from which they apply, in milliseconds since 1970
 * @param failed the primitives that had failures at that time
 * @param down those of them that ran nowhere
 * @param keepsOrders whether the file was stored before that time, so that its orders keep the
 *     meaning that they have in a CIB
 */
public record FileDefaults(
    long since, List<String> failed, List<String> down, boolean keepsOrders) {
  /** The defaults of a file without a past. */
  public static final FileDefaults ALWAYS = new FileDefaults(0, List.of(), List.of(), false);

  /** Returns the defaults of a file that an operator applies. */
  public FileDefaults forNextFile() {
    return new FileDefaults(since, failed, down, false);
  }
}
