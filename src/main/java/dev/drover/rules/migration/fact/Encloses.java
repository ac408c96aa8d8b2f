package dev.drover.rules.migration.fact;

/** A group, clone or bundle contains a resource, directly or not. */
public record Encloses(String outer, String inner) {}
