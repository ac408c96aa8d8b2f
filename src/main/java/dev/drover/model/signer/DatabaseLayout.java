package dev.drover.model.signer;

import dev.drover.model.config.BlockTimeFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The fixed place of a client's database in its data directory. The names of the files in it depend
 * on the storage engine, so only the place counts.
 */
public enum DatabaseLayout {
  /** Below {@code --node_dir}, by the ids of the chain and the network. */
  ICON("\\p{XDigit}+", "db", "\\p{XDigit}+"),

  /** Below {@code db_dir}. The database is a directory, or with some engines a single file. */
  COMETBFT("blockstore(?:\\.db)?");

  @SuppressWarnings("ImmutableEnumChecker") // an immutable list
  private final List<String> levels;

  private final Pattern openFile;

  DatabaseLayout(String... levels) {
    this.levels = List.of(levels);
    openFile = Pattern.compile("(.*)/" + String.join("/", levels) + "(?:/[^/]+)?");
  }

  /** Returns the layout of a chain; empty if its signer shares no database with a follower. */
  static Optional<DatabaseLayout> of(BlockTimeFormat chain) {
    return switch (chain) {
      case ICON -> Optional.of(ICON);
      case COMETBFT -> Optional.of(COMETBFT);
      case ETHEREUM -> Optional.empty();
    };
  }

  /** Returns a regular expression for each name on the way from the directory to the database. */
  public List<String> levels() {
    return levels;
  }

  /** Returns the data directory to which a file belongs; empty if it is part of no database. */
  public Optional<String> findDirectoryOf(String file) {
    Matcher parts = openFile.matcher(file);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(parts.group(1).isEmpty() ? "/" : parts.group(1));
  }
}
