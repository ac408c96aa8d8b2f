package dev.drover.cli.starter;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A fencing device of a starter.
 *
 * @param secretFiles the files that the parameters refer to, and that the operator has yet to fill
 */
record StarterDevice(
    String name,
    String node,
    int level,
    String agent,
    Map<String, String> parameters,
    List<Path> secretFiles) {}
