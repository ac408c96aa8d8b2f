package dev.drover.executor.process;

import dev.drover.model.config.Secrets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The variables of this process that its programs inherit: those for proxies, and those that {@link
 * #LIST} names. Their values may contain passwords.
 */
public final class SiteVariables {
  /** The variable with the names of further variables, separated by spaces or commas. */
  public static final String LIST = "DROVER_AGENT_VARIABLES";

  private static final Pattern PROXY = Pattern.compile("(?i)(https?|ftp|all|no)_proxy");

  static final SiteVariables OF_THIS_PROCESS = new SiteVariables(System.getenv());

  private final Map<String, String> values;
  private final Secrets secrets;

  SiteVariables(Map<String, String> environment) {
    List<String> listed = List.of(environment.getOrDefault(LIST, "").split("[\\s,]+"));
    values = new HashMap<>(environment);
    values.keySet().removeIf(name -> !listed.contains(name) && !PROXY.matcher(name).matches());
    // Programs also accept a proxy without a scheme.
    Map<String, String> urls = new HashMap<>(values);
    urls.replaceAll((name, value) ->
        PROXY.matcher(name).matches() && !value.contains("://") ? "http://" + value : value);
    secrets = Secrets.of(urls);
  }

  Map<String, String> values() {
    return values;
  }

  /** Masks the passwords among the values, which a program may repeat in an error message. */
  String mask(String text) {
    return secrets.maskKnown(text);
  }
}
