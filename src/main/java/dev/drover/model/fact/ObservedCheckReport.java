package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A health check with {@code on-fail: report} has failed on a node, and has not passed since.
 *
 * @param resource the resource's name, without an instance number
 * @param check the name of the check
 * @param nodeName the node's name
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedCheckReport(String resource, String check, String nodeName) {}
