package dev.drover.rules;

import dev.drover.rules.source.RuleFolder;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the rules that were compiled during the build. Their classes are ordinary classes of the
 * jar, so that Java can keep them in a class data archive.
 *
 * @param compatibilityHash a hash of everything that compiled rules depend on: the fact classes,
 *     the compiler and checks for rules, and the version of Drools
 * @param rulesHash the hash of the rule files; empty if the build had no rules
 * @param parts the encoded form of {@link #ruleNames}, which only edited rules need
 * @param models the classes that describe the rules, in the order of their stages
 */
record PrecompiledRules(
    String compatibilityHash, String rulesHash, String parts, List<ModelClass> models) {
  /** A class that describes the rules of some stages. */
  record ModelClass(String name, List<String> stages) {
    private static ModelClass parse(String line) {
      List<String> words = List.of(line.split(" ", -1));
      return new ModelClass(words.get(0), words.subList(1, words.size()));
    }

    private String toLine() {
      return name + " " + String.join(" ", stages);
    }
  }

  /**
   * The resource with the list. Its lines are the compatibility hash, the rules hash, the parts,
   * and each model class with its stages.
   */
  static final String LIST_RESOURCE = "META-INF/drover/rules";

  /** The resource with the text of the rules. */
  static final String SOURCE_RESOURCE = "META-INF/drover/rule-sources";

  /** Reads the list; null if there is none yet, as during the build. */
  static @Nullable PrecompiledRules find() {
    try (InputStream list = PrecompiledRules.class.getResourceAsStream("/" + LIST_RESOURCE)) {
      if (list == null) {
        return null;
      }
      List<String> lines = new String(list.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
      return new PrecompiledRules(
          lines.get(0),
          lines.get(1),
          lines.get(2),
          lines.stream().skip(3).map(ModelClass::parse).toList());
    } catch (IOException unreadable) {
      return null;
    }
  }

  /** Returns the names of the classes that describe rules of these stages. */
  List<String> modelClasses(Predicate<String> stages) {
    return models.stream()
        .filter(model -> model.stages.stream().anyMatch(stages))
        .map(ModelClass::name)
        .toList();
  }

  /** Compares the texts, which a new process does much faster than it computes their hash. */
  boolean wereCompiledFrom(RuleFolder folder) {
    try (InputStream source = PrecompiledRules.class.getResourceAsStream("/" + SOURCE_RESOURCE)) {
      return source != null && Arrays.equals(source.readAllBytes(), folder.toBytes());
    } catch (IOException unreadable) {
      return false;
    }
  }

  /**
   * Returns the names of the rules by the id of their part. The hash of a declared fact's class is
   * listed like a part without rules.
   */
  Map<String, List<String>> ruleNames() {
    Map<String, List<String>> names = new HashMap<>();
    for (String part : parts.split(" ", -1)) {
      List<String> cells = List.of(part.split(",", -1));
      names.put(
          cells.get(0),
          cells.stream()
              .skip(1)
              .map(name -> URLDecoder.decode(name, StandardCharsets.UTF_8))
              .toList());
    }
    return names;
  }

  static String encode(Map<String, List<String>> ruleNames) {
    return ruleNames.entrySet().stream()
        .map(part ->
            part.getKey()
                + part.getValue().stream()
                    .map(name -> "," + URLEncoder.encode(name, StandardCharsets.UTF_8))
                    .collect(Collectors.joining()))
        .collect(Collectors.joining(" "));
  }

  String toText() {
    return Stream.concat(
            Stream.of(compatibilityHash, rulesHash, parts), models.stream().map(ModelClass::toLine))
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
