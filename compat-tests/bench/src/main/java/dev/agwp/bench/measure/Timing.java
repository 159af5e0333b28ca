package dev.agwp.bench.measure;

import java.time.Duration;

/** How long each measurement runs, and how long it warms up at most. */
public record Timing(double seconds, Duration warmUp) {}
