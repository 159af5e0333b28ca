package dev.agwp.server.lease;

import java.util.List;

/** An acquire that waits and all that it asks for, as a row for a statement. */
record WaitingRanges(long ticket, String repo, List<PathRange> ranges) {}
