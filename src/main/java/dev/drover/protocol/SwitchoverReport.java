package dev.drover.protocol;

import dev.drover.protocol.ResponseData.ChangePreview;
import java.util.List;

/**
 * Describes a switchover that the leader has accepted.
 *
 * @param promotes whether the promoted role moves, and not the whole resource
 * @param progress has ended already if the resource is on that node
 * @param effect the first actions, for people
 * @param preview the same for programs
 * @param outages a line for each other service that will be down afterwards
 */
public record SwitchoverReport(
    SwitchoverId id,
    boolean promotes,
    SwitchoverProgress progress,
    String effect,
    ChangePreview preview,
    List<String> outages) {}
