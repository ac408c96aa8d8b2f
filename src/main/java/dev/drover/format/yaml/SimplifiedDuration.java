package dev.drover.format.yaml;

import dev.drover.format.yaml.YamlNode.TextPosition;

/**
 * A duration with a fraction or several units in a cluster file. Release 0.4.0 cannot read it.
 *
 * @param key the name of its setting
 * @param simple the same duration in a form that all releases read
 */
public record SimplifiedDuration(
    String key, String written, String simple, TextPosition position) {}
