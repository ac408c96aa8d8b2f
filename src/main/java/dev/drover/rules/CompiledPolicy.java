package dev.drover.rules;

import dev.drover.rules.compiler.CompiledRules;
import dev.drover.rules.source.BuiltInRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * The classes that one machine has compiled for a user's rules, so that others need not.
 *
 * @param installation a hash of the release, its built-in rules and the version of Java. Where that
 *     is the same, the same rules compile to the same classes and make the same decisions.
 * @param compilations each a {@link CompiledRules} in Base64
 */
public record CompiledPolicy(String installation, List<String> compilations) {
  /** Creates the value for classes that were compiled here. */
  public static CompiledPolicy of(List<CompiledRules> compilations) {
    List<String> encoded = new ArrayList<>();
    try {
      for (CompiledRules compiled : compilations) {
        encoded.add(Base64.getEncoder().encodeToString(compiled.toBytes()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new CompiledPolicy(describeThisInstallation(), encoded);
  }

  /** Reads the result of {@link #toText}. */
  public static CompiledPolicy parse(String text) {
    List<String> words = List.of(text.split(" ", -1));
    return new CompiledPolicy(words.get(0), words.subList(1, words.size()));
  }

  public String toText() {
    List<String> words = new ArrayList<>(List.of(installation));
    words.addAll(compilations);
    return String.join(" ", words);
  }

  public boolean fitsThisInstallation() {
    return installation.equals(describeThisInstallation());
  }

  /** Returns the compilations, without damaged ones, whose rules are then compiled again. */
  public List<CompiledRules> decode() {
    List<CompiledRules> decoded = new ArrayList<>();
    for (String text : compilations) {
      try {
        decoded.add(CompiledRules.fromBytes(Base64.getDecoder().decode(text)));
      } catch (IOException | IllegalArgumentException damaged) {
        // The compiler finds that these rules are missing.
      }
    }
    return decoded;
  }

  private static String describeThisInstallation() {
    PrecompiledRules packaged = PrecompiledRules.find();
    return BuiltInRules.read()
        .hash(
            "%s %s %d"
                .formatted(
                    CompiledPolicy.class.getPackage().getImplementationVersion(),
                    packaged == null ? "" : packaged.compatibilityHash(),
                    Runtime.version().feature()));
  }
}
