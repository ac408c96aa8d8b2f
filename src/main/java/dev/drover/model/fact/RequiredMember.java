package dev.drover.model.fact;

/**
 * A resource that must run with a group needs this member on its node. Without this fact, any
 * {@link LeadingMember} is enough.
 *
 * @param collective the group's id
 * @param member the member's id
 */
public record RequiredMember(String collective, String member) {}
