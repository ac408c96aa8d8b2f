package dev.drover.model.sample;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A concluded fact with the fields of {@link Item}, which can disappear again. */
public record Part(
    int id,
    int size,
    long time,
    String name,
    @Nullable String label,
    boolean ready,
    List<String> tags) {}
