package dev.drover.model.sample;

import java.util.List;

/** The conclusion of a generated rule: the values of its variables in one match. */
public record Matched(String rule, List<?> values) {}
