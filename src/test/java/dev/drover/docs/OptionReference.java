package dev.drover.docs;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionUse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Generates the manual's descriptions of options from their catalogue. */
final class OptionReference {
  private OptionReference() {}

  static String render(OptionScope scope) {
    List<OptionDefinition> options = new ArrayList<>(OptionCatalogue.load().inScopes(scope));
    options.sort(Comparator.comparing(OptionDefinition::name));
    List<String> paragraphs = new ArrayList<>();
    List<String> ignored = new ArrayList<>();
    for (OptionDefinition option : options) {
      if (option.use().target() == OptionUse.Target.NOWHERE) {
        ignored.add(option.name());
        ignored.addAll(option.formerNames());
      } else {
        paragraphs.addAll(List.of("### " + option.name(), option.meaning(), describeUse(option)));
      }
    }
    if (!ignored.isEmpty()) {
      paragraphs.add("### Ignored " + scope.label() + " options");
      paragraphs.add(
          "Drover accepts these options of Pacemaker, but they have no effect: "
              + quote(ignored)
              + ".");
    }
    return String.join("\n\n", paragraphs);
  }

  private static String describeUse(OptionDefinition option) {
    StringBuilder text = new StringBuilder(describeValues(option));
    if (option.defaultValue() != null) {
      text.append(" Default: `%s`.".formatted(option.defaultValue()));
    }
    if (option.use().target() != OptionUse.Target.EVERYWHERE) {
      text.append(" It applies only to %s.".formatted(option.use().target().description()));
    }
    if (!option.formerNames().isEmpty()) {
      text.append(" Former name: %s.".formatted(quote(option.formerNames())));
    }
    return text.toString();
  }

  private static String describeValues(OptionDefinition option) {
    return switch (option.type()) {
      case CHOICE -> "Values: " + quote(option.values()) + ".";
      case SIGNED_DURATION -> "Type: duration.";
      case INSTANT -> "Type: time.";
      default -> "Type: " + option.type().name().toLowerCase(Locale.ROOT) + ".";
    };
  }

  private static String quote(List<String> words) {
    return "`" + String.join("`, `", words) + "`";
  }
}
