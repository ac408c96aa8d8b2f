package dev.drover.model.sample;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An input fact with a field of each common type, for generated conditions. */
public record Item(
    int id,
    int size,
    long time,
    String name,
    @Nullable String label,
    boolean ready,
    List<String> tags) {}
