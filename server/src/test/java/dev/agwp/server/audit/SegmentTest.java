package dev.agwp.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.message.AuditEvent;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** A log of which servers with {@code --compress} have sealed a part. */
final class SegmentTest {
  /** Events 1 to 3 and 604 to 605 are rows of their own; segments end at 253, 503 and 603. */
  private static ALog mixed(TestDatabase file) {
    return new ALog(file).write(3).seal().writeTogether(600).sealCompressed().write(2).seal();
  }

  @EveryDatabase
  void every_page_of_a_compressed_log_is_that_of_a_plain_one(TestDatabase file) {
    try (ALog log = mixed(file); TestDatabase other = TestDatabase.sqlite(); ALog plain = new ALog(other).writeTogether(605).seal()) {
      assertThat(file.rows("select seq from audit_event order by seq")).containsExactly("1", "2", "3", "253", "503", "603", "604", "605");
      for (long after : new long[] {0, 2, 3, 4, 252, 253, 254, 602, 604, 605, Long.MAX_VALUE}) {
        for (int limit : new int[] {1, 2, 250, 251, 1_000}) {
          assertThat(page(log, after, limit)).as(limit + " after " + after).hasSize((int) Math.max(0, Math.min(limit, 605 - after)))
              .isEqualTo(page(plain, after, limit));
        }
      }
      assertThat(log.verify(log.checkpoint())).isEqualTo(new VerifyLog.Verdict(605, null, null));
    }
  }

  @EveryDatabase
  void a_segment_that_was_changed_or_deleted_is_told_from_its_first_event_on(TestDatabase file) {
    try (ALog log = mixed(file)) {
      List<EventRow> events = log.database().read(tx -> AuditMapper.of(tx).events(252, 251));
      List<byte[]> preimages = new ArrayList<>(events.stream().skip(1).map(EventRow::preimage).toList());
      Collections.swap(preimages, 100, 101);
      byte[] swapped = Segment.pack(events.get(0).chainHash(), preimages);
      byte[] bomb = Segment.pack(events.get(0).chainHash(), Collections.nCopies(250, new byte[140_000]));
      byte[] longer = swapped.clone();
      longer[1]++;
      AuditRows.unlock(file);

      for (byte[] forged : List.of(swapped, Arrays.copyOf(swapped, 100), bomb, longer)) {
        file.change("update audit_event set preimage = " + AuditRows.sql(file, forged) + " where seq = 503");
        assertThat(log.verify().message()).startsWith("event 254 does not match its hash");
      }
      file.change("delete from audit_event where seq = 503");
      assertThat(log.verify().message()).isEqualTo("event 254 is missing: the next event is 504");
    }
  }

  @EveryDatabase
  void a_log_that_is_cut_within_a_segment_keeps_the_rest_of_it(TestDatabase file) {
    try (ALog log = mixed(file)) {
      log.database().inTransaction(tx -> {
        AuditMapper audit = AuditMapper.of(tx);
        byte[] hash = audit.events(299, 1).get(0).chainHash();
        audit.noteCut(300, hash, CutRow.checkpoint(audit.head(), 300, hash).text());
        return audit.removeCut(300, 5_000);
      });

      assertThat(file.number("select min(seq) from audit_event")).isEqualTo(503);
      assertThat(log.verify()).isEqualTo(new VerifyLog.Verdict(605, null, null));
    }
  }

  private static List<AuditEvent> page(ALog log, long after, int limit) {
    return log.database().read(tx -> AuditMapper.of(tx).events(after, limit)).stream().map(EventRow::toMessage).toList();
  }
}
