package dev.agwp.cli.contracts;

import java.util.List;

/**
 * One difference between two contracts.
 *
 * @param location {@code FILE:LINE} in the new contract
 * @param message what changed, as full sentences
 * @param breaks empty if the change is harmless
 * @param advice how to make the change without a break; empty if there is no special way
 */
record ContractChange(String location, String message, List<Party> breaks, String advice) {
  boolean mayRejectPayloads() {
    return breaks.contains(Party.PRODUCERS) || breaks.contains(Party.UNKNOWN);
  }
}
