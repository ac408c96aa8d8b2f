package dev.drover.model.signer;

import dev.drover.model.config.Configuration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The directory in which a signer and its follower must have their database on each node.
 *
 * @param path an absolute path on the node
 */
public record DataDirectory(String path, DatabaseLayout layout) {
  private static final String PREFIX = "signer-database-";
  private static final String PATH = PREFIX + "directory";
  private static final String LAYOUT = PREFIX + "layout";

  /** The variable of a follower's monitor with the attribute that needs this database. */
  public static final String BLOCK_ATTRIBUTE = PREFIX + "attribute";

  /** Returns the directory of a signer; empty unless it has a valid one. */
  public static Optional<DataDirectory> of(SignerConfig signer, Configuration configuration) {
    if (signer.dataDirectory().isEmpty()
        || PathMistake.findInDataDirectory(signer, configuration).isPresent()) {
      return Optional.empty();
    }
    return signer
        .chainIn(configuration)
        .flatMap(DatabaseLayout::of)
        .map(layout -> new DataDirectory(signer.dataDirectory(), layout));
  }

  /** Returns the variables with which the monitors of signers and followers run, by primitive. */
  public static Map<String, Map<String, String>> variablesOfMonitors(Configuration configuration) {
    Map<String, Map<String, String>> all = new HashMap<>();
    for (SignerConfig signer : SignerConfig.in(configuration)) {
      DataDirectory directory = of(signer, configuration).orElse(null);
      if (directory != null) {
        Map<String, String> ofFollower = new TreeMap<>(directory.toVariables());
        ofFollower.put(BLOCK_ATTRIBUTE, signer.attribute());
        signer.followers().forEach(follower -> all.put(follower, ofFollower));
        // The signer's own blocks are those of the database that it uses, wherever that is.
        all.put(signer.resource(), directory.toVariables());
      }
    }
    return all;
  }

  /** Whether a name is that of one of those variables. */
  public static boolean isVariable(String name) {
    return name.startsWith(PREFIX);
  }

  /** Returns the variables that {@link #in} reads. */
  public Map<String, String> toVariables() {
    return new TreeMap<>(Map.of(PATH, path, LAYOUT, layout.name()));
  }

  /** Returns the directory that the variables of an operation name, unless it is a follower's. */
  public static Optional<DataDirectory> ofSigner(Map<String, String> variables) {
    return variables.containsKey(BLOCK_ATTRIBUTE) ? Optional.empty() : in(variables);
  }

  /** Returns the directory that some variables name, if this release knows its layout. */
  public static Optional<DataDirectory> in(Map<String, String> variables) {
    return Stream.of(DatabaseLayout.values())
        .filter(layout -> layout.name().equals(variables.get(LAYOUT)))
        .findFirst()
        .flatMap(layout ->
            Optional.ofNullable(variables.get(PATH)).map(path -> new DataDirectory(path, layout)));
  }
}
