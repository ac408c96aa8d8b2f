package dev.drover.analysis.observation;

import dev.drover.transport.peer.Address;

/**
 * The proof that a machine is on.
 *
 * @param isPortOpen whether a program accepts connections at the address
 */
public record MachineAnswer(Address address, boolean isPortOpen) {}
