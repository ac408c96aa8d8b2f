package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.config.ConfigurationSettings.Owner;
import dev.drover.model.config.ConfigurationSettings.Setting;
import dev.drover.model.fact.ValueParser;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds and masks passwords and other secrets in values. Documents are masked before they are
 * written, so they stay valid. An instance also knows secrets that free text may repeat.
 */
public final class Secrets {
  public static final String MASK = "***";

  /** Precedes the path of a file that contains a secret. */
  public static final String FILE_PREFIX = "secret-file:";

  /** Knows no values, and masks only what looks like a secret. */
  public static final Secrets NONE = new Secrets(List.of());

  /** Stands for agents' metadata where there is none: no parameter counts as private. */
  public static final BiPredicate<AgentId, String> WITHOUT_METADATA = (agent, name) -> false;

  /** Shorter secrets of a configuration are not searched in texts, as they are parts of words. */
  private static final int MIN_LENGTH = 4;

  private static final String SECRET_WORD =
      "passw|passphrase|pass(?![a-z])|pwd|(?<![a-z])pw(?![a-z])|secret|token|community|credential|hexadecimal.kg";

  /** Matches the names of secrets, but not of files or scripts with one, nor of failure records. */
  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "(?is)(?!fail-count-|last-failure-|#check-|drover-check\\.|.*(script|file)$).*("
              + SECRET_WORD
              + "|(api|private|access)_?key|key$).*");

  /** Matches the secret settings of checks. Any header but the most common ones may be a key. */
  private static final Pattern SECRET_OF_CHECK =
      Pattern.compile(
          "(?is)drover-check\\.[^.]*\\.(token|password|header\\.(?!(host|accept|content-type|user-agent)$).*)");

  /** Matches the shell commands of checks and roles, in which any word may be a password. */
  private static final Pattern COMMAND_NAME =
      Pattern.compile("(?s)drover-check\\.[^.]*\\.command|drover-role\\..*");

  /**
   * Matches {@code NAME=VALUE}, {@code "NAME": "VALUE"}, {@code --NAME VALUE}, and the {@code
   * `NAME` of NODE is `VALUE`} of events that older releases have stored.
   */
  private static final Pattern SETTING =
      Pattern.compile(
          "(?i)((?:"
              + SECRET_WORD
              + "|key)[\\w.-]{0,60})"
              + "(?:[\"'`]?(?: ?[=:] ?| (?:of [^ `]{1,99} )?is (?=`))|(?<=--[\\w.-]{1,99}) )"
              // Drover's own errors continue in this way after a name or a path.
              + "(?!(?<=`: )expected )"
              + "(?:\"([^\"\n]*)|'([^'\n]*)|`([^`\n]*)|([^\\s\"'`]+))");

  private static final Pattern PRIVATE_KEY =
      Pattern.compile("(?s)(-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*-----|\\z))");

  /** Matches a password, or a token in place of the user. */
  private static final Pattern URL_CREDENTIAL =
      Pattern.compile(
          "://[^\\s/:@]{0,200}(?:@[^\\s/:@]{1,200})?:(\\S{1,1000})@|https?://([^\\s/:@]{1,1000})@");

  private static final Pattern URL_PATH = Pattern.compile("https?://[^\\s/]{1,1000}/([^\\s\"'`]+)");

  /** Matches a part of a URL that suggests that its path grants access. */
  private static final Pattern SECRET_URL =
      Pattern.compile("(?i)hook|/\\*\\*\\*$|/(?=[\\w:-]{0,99}\\d)[\\w:-]{20,}(?:[/?]|$)");

  /** The longest first, because a secret may be a part of another one. */
  private final List<String> values;

  private Secrets(List<String> values) {
    this.values =
        values.stream()
            .filter(value -> !value.isBlank() && ValueParser.parseBoolean(value).isEmpty())
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
  }

  /** Returns the secrets among the parameters of an agent. */
  public static Secrets of(Map<String, String> parameters) {
    return new Secrets(
        settings(parameters).stream()
            .flatMap(each -> find(each, WITHOUT_METADATA).stream())
            .toList());
  }

  /** Returns secrets with these values, except those that are too short to be searched. */
  public static Secrets ofValues(Collection<String> values) {
    return new Secrets(values.stream().filter(value -> value.length() >= MIN_LENGTH).toList());
  }

  /** Returns the arguments of a shell command that may be secrets, which its errors may repeat. */
  public static Secrets ofCommand(String command) {
    return new Secrets(
        SecretArguments.in(command).filter(word -> word.length() >= MIN_LENGTH).toList());
  }

  /**
   * Returns the secrets of a cluster.
   *
   * @param attributes transient attributes of each node
   * @param isPrivate whether an agent declares a parameter as private
   */
  public static Secrets of(
      Configuration configuration,
      List<Map<String, String>> attributes,
      BiPredicate<AgentId, String> isPrivate) {
    List<Setting> settings = ConfigurationSettings.list(configuration);
    attributes.forEach(each -> settings.addAll(settings(each)));
    // To mask a name that everybody knows would reveal that it is also a password.
    Set<String> names = new HashSet<>();
    configuration.nodes().forEach(node -> names.add(node.name()));
    settings.forEach(setting -> names.add(setting.owner().name()));
    return new Secrets(
        settings.stream()
            .flatMap(setting -> find(setting, isPrivate).stream())
            .filter(secret -> secret.length() >= MIN_LENGTH && !names.contains(secret))
            .toList());
  }

  private static List<Setting> settings(Map<String, String> values) {
    return values.entrySet().stream().map(each -> setting(each.getKey(), each.getValue())).toList();
  }

  /** Returns a setting that belongs to no agent or alert, such as a transient attribute. */
  public static Setting setting(String name, String value) {
    return new Setting(Owner.named(""), name, value);
  }

  /** Masks the known secrets in a text, and whatever else looks like a secret. */
  public String maskText(String text) {
    return replaceParts(maskKnown(text), false, secret -> MASK);
  }

  /** Masks only the known secrets in a text. */
  public String maskKnown(String text) {
    String masked = text;
    for (String secret : values) {
      masked = masked.replace(secret, MASK);
    }
    return masked;
  }

  /** Returns whether the whole value of a setting with this name is secret. */
  public static boolean isSecretName(String name) {
    return SECRET_NAME.matcher(name).matches() || SECRET_OF_CHECK.matcher(name).matches();
  }

  /** Whether a setting refers to a file. With another name, its value would not be masked. */
  public static boolean isFileReference(String name, String value) {
    return value.startsWith(FILE_PREFIX + "/") && isSecretName(name);
  }

  /** Masks the value of a setting, or its secret parts. */
  public static String maskValue(String name, String value) {
    return replace(setting(name, value), WITHOUT_METADATA, secret -> MASK);
  }

  /**
   * Replaces each secret in a configuration.
   *
   * @param isPrivate whether an agent declares a parameter as private
   */
  public static Configuration replace(
      Configuration configuration,
      BiPredicate<AgentId, String> isPrivate,
      UnaryOperator<String> replacement) {
    return ConfigurationSettings.replace(
        configuration, setting -> replace(setting, isPrivate, replacement));
  }

  /**
   * Returns whether a value has the mask in place of a secret, so that it was copied from output.
   */
  public static boolean isMasked(String name, String value) {
    return value.equals(MASK) || find(setting(name, value), WITHOUT_METADATA).contains(MASK);
  }

  private static List<String> find(Setting setting, BiPredicate<AgentId, String> isPrivate) {
    List<String> found = new ArrayList<>();
    UnaryOperator<String> collect =
        secret -> {
          found.add(secret);
          return secret;
        };
    if (isCommand(setting.name())) {
      replaceParts(setting.value(), false, collect);
      // A command of one word has no argument, and may be an ordinary word of other texts.
      if (setting.value().strip().contains(" ")) {
        found.add(setting.value());
      }
    } else {
      replace(setting, isPrivate, collect);
    }
    return found;
  }

  /** Whether an option is the shell command of a check or role. */
  public static boolean isCommand(String name) {
    return COMMAND_NAME.matcher(name).matches();
  }

  /** Replaces the value of a setting if it is secret, or else its secret parts. */
  public static String replace(
      Setting setting, BiPredicate<AgentId, String> isPrivate, UnaryOperator<String> replacement) {
    String name = setting.name();
    if (isSecretName(name)
        || isCommand(name)
        || setting.owner().agents().stream().anyMatch(agent -> isPrivate.test(agent, name))) {
      return replacement.apply(setting.value());
    }
    boolean isWebhook = setting.owner().isAlert() || SECRET_URL.matcher(name).find();
    return replaceParts(setting.value(), isWebhook, replacement);
  }

  /** Replaces private keys, credentials in URLs, and the values of settings within a text. */
  private static String replaceParts(
      String text, boolean isWebhook, UnaryOperator<String> replacement) {
    String result = replaceMatches(text, PRIVATE_KEY, match -> true, replacement);
    result = replaceMatches(result, URL_CREDENTIAL, match -> true, replacement);
    result =
        replaceMatches(
            result,
            URL_PATH,
            url -> isWebhook || SECRET_URL.matcher(url.group()).find(),
            replacement);
    return replaceMatches(result, SETTING, match -> isSecretName(match.group(1)), replacement);
  }

  /** Replaces the last group that each secret match contains. */
  private static String replaceMatches(
      String text,
      Pattern pattern,
      Predicate<MatchResult> isSecret,
      UnaryOperator<String> replacement) {
    StringBuilder result = new StringBuilder();
    int copied = 0;
    Matcher match = pattern.matcher(text);
    for (int start = 0; match.find(start); ) {
      int group = match.groupCount();
      while (match.group(group) == null) {
        group--;
      }
      // A value that is not secret may contain another setting.
      start = match.start(group);
      if (isSecret.test(match)) {
        result.append(text, copied, start).append(replacement.apply(match.group(group)));
        copied = match.end(group);
        start = copied;
      }
    }
    return result.append(text, copied, text.length()).toString();
  }
}
