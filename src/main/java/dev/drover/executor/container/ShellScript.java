package dev.drover.executor.container;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a shell script into simple commands, without running it. Quotes and redirections are
 * removed, and known variables are replaced. Any other substitution stays in its word.
 */
final class ShellScript {
  private static final Pattern VARIABLE = Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)})");
  private static final Pattern SUBSTITUTION =
      Pattern.compile("\\$\\((?:[^()]++|\\([^()]*+\\))*+\\)|`[^`]*+`|\\$\\{[^}]*+}");
  private static final Pattern REDIRECTION = Pattern.compile("[\\d&]?[<>]+&?\\s*[^\\s;&|()]*");
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)([A-Za-z_]\\w*)=(.*)");

  private final String text;
  private final Map<String, String> variables;
  private final List<List<String>> commands = new ArrayList<>();
  private final List<String> words = new ArrayList<>();
  private final StringBuilder word = new StringBuilder();
  private boolean hasQuotes;
  private boolean isInDoubleQuotes;
  private int position;

  private ShellScript(String text, Map<String, String> variables) {
    this.text = text;
    this.variables = new HashMap<>(variables);
  }

  /** Returns the words of each command. */
  static List<List<String>> split(String text, Map<String, String> variables) {
    ShellScript script = new ShellScript(text, variables);
    while (script.position < text.length()) {
      script.readNext();
    }
    script.endCommand();
    return script.commands;
  }

  /** Checks whether the value of a word is known only when its command runs. */
  static boolean isUnresolved(String word) {
    return word.contains("$") || word.contains("`");
  }

  static boolean isAssignment(String word) {
    return ASSIGNMENT.matcher(word).matches();
  }

  private void readNext() {
    Matcher variable = matcher(VARIABLE);
    Matcher substitution = matcher(SUBSTITUTION);
    Matcher redirection = matcher(REDIRECTION);
    if (variable.lookingAt()) {
      String name = variable.group(1) == null ? variable.group(2) : variable.group(1);
      appendValue(variables.getOrDefault(name, variable.group()));
      position = variable.end();
    } else if (substitution.lookingAt()) {
      word.append(substitution.group());
      position = substitution.end();
    } else if (!isInDoubleQuotes && word.isEmpty() && redirection.lookingAt()) {
      position = redirection.end();
    } else {
      readCharacter(text.charAt(position++));
    }
  }

  private void readCharacter(char character) {
    if (character == '\\' && position < text.length()) {
      word.append(text.charAt(position++));
    } else if (character == '"') {
      hasQuotes = true;
      isInDoubleQuotes = !isInDoubleQuotes;
    } else if (isInDoubleQuotes) {
      word.append(character);
    } else if (character == '\'') {
      int quote = text.indexOf('\'', position);
      int end = quote < 0 ? text.length() : quote;
      word.append(text, position, end);
      hasQuotes = true;
      position = end + 1;
    } else if (";&|()\n".indexOf(character) >= 0) {
      endCommand();
    } else if (character == '<' || character == '>') {
      // The next step reads the redirection.
      endWord();
      position--;
    } else {
      appendUnquoted(character);
    }
  }

  private void appendValue(String value) {
    if (isInDoubleQuotes || isAssignment(word.toString())) {
      word.append(value);
    } else {
      value.chars().forEach(character -> appendUnquoted((char) character));
    }
  }

  private void appendUnquoted(char character) {
    if (Character.isWhitespace(character)) {
      endWord();
    } else {
      word.append(character);
    }
  }

  private void endWord() {
    if (hasQuotes || !word.isEmpty()) {
      words.add(word.toString());
    }
    word.setLength(0);
    hasQuotes = false;
  }

  private void endCommand() {
    endWord();
    if (words.stream().allMatch(each -> each.equals("export") || isAssignment(each))) {
      words.stream()
          .map(ASSIGNMENT::matcher)
          .filter(Matcher::matches)
          .forEach(assignment -> variables.put(assignment.group(1), assignment.group(2)));
    }
    if (!words.isEmpty()) {
      commands.add(List.copyOf(words));
    }
    words.clear();
  }

  private Matcher matcher(Pattern pattern) {
    return pattern.matcher(text).region(position, text.length());
  }
}
