package dev.drover.cli.starter;

import dev.drover.format.yaml.YamlNodes;
import org.jspecify.annotations.Nullable;

/**
 * Names the parts of a starter's service.
 *
 * @param service the name that all parts begin with; null if the service is alone in its file
 */
record StarterNames(@Nullable String service) {
  static final String OPTION = "--name";

  StarterNames {
    // Words such as `no` would need quotes, which they cannot have in `start no`.
    if (service != null
        && (!service.matches("[A-Za-z_][\\w.-]{0,63}")
            || !YamlNodes.formatText(service).equals(service)
            || service.matches("true|false"))) {
      throw OptionValues.invalid(
          OPTION,
          service,
          "a name such as shop: a letter, then at most 63 letters, digits and `_.-`, and no word of YAML such as `no`");
    }
  }

  boolean isNamed() {
    return service != null;
  }

  /** Returns the name of the part that stands for the whole service. */
  String main(String unnamed) {
    return service == null ? unnamed : service;
  }

  /** Returns the name of any other part. */
  String part(String name) {
    return service == null ? name : service + "-" + name;
  }
}
