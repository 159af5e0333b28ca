package dev.agwp.server.operations;

/**
 * What the servers should have done by themselves, and no call would tell of.
 *
 * @param failingWebhooks whose last ten deliveries failed, or whose receiver wants no more (410) or none for over five minutes
 * @param unattendedWebhooks that have events to look at, and had no turn for a minute; so has any for a moment after a quiet time
 * @param scheduleOverdueMs since when the oldest run of a schedule is due; 0 for none
 */
public record StalledWork(long failingWebhooks, long unattendedWebhooks, long scheduleOverdueMs) {}
