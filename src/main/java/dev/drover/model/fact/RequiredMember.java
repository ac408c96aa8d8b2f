package dev.drover.model.fact;

/**
 * A resource that must run with a group or bundle needs this member on its node. Without this fact,
 * any member is enough.
 *
 * @param collective the id of the group or bundle
 * @param member the member's id
 */
public record RequiredMember(String collective, String member) {}
