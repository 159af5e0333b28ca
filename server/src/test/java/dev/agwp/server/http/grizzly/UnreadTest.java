package dev.agwp.server.http.grizzly;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What answers count as that their clients have not taken, and whose go when they are too many. */
final class UnreadTest {
  private static final int MEGABYTE = 1_000_000;

  private static final class Client {
    private final Unread unread;
    private int left;

    Client(boolean isEncrypted, int bytes) {
      unread = new Unread(() -> left, () -> isEncrypted);
      isSent(bytes);
    }

    void isSent(int bytes) {
      unread.grows(bytes);
      left += bytes;
    }
  }

  @Test
  void an_answer_counts_whole_until_its_last_byte_is_taken_and_three_times_with_tls() {
    Client client = new Client(true, MEGABYTE);
    client.isSent(MEGABYTE);
    client.left = 1;
    assertThat(client.unread.heldBytes()).isEqualTo(6 * MEGABYTE);

    client.left = 0;
    assertThat(client.unread.heldBytes()).isZero();
    client.isSent(MEGABYTE);
    assertThat(client.unread.heldBytes()).isEqualTo(3 * MEGABYTE);
    assertThat(new Client(false, MEGABYTE).unread.heldBytes()).isEqualTo(2 * MEGABYTE);
  }

  @Test
  void what_a_client_has_taken_counts_no_longer_though_it_is_always_an_answer_behind() {
    Client client = new Client(true, MEGABYTE);
    for (int i = 0; i < 10; i++) {
      client.isSent(MEGABYTE);
      client.left -= MEGABYTE;
    }

    assertThat(client.unread.heldBytes()).isEqualTo(6 * MEGABYTE);
  }

  @Test
  void a_write_of_a_byte_counts_as_the_buffers_that_it_keeps() {
    Client client = new Client(false, 1);
    client.isSent(1);

    assertThat(client.unread.heldBytes()).isEqualTo(2 * Unread.MEMORY_PER_WRITE_MIN);
  }

  @Test
  void who_reads_stays_though_it_was_first_and_has_the_most_and_of_those_who_do_not_the_earliest_go() {
    Client reads = new Client(false, 2 * MEGABYTE);
    Client first = new Client(false, MEGABYTE);
    Client second = new Client(false, MEGABYTE);
    List<Client> all = List.of(second, reads, first);
    assertThat(toGo(4 * MEGABYTE, all, Duration.ZERO)).isEmpty();

    reads.left--;

    assertThat(toGo(4 * MEGABYTE - 1, all, Duration.ZERO)).containsExactly(first);
  }

  @Test
  void those_who_have_stalled_may_hold_half_as_much() {
    List<Client> all = List.of(new Client(false, MEGABYTE), new Client(false, MEGABYTE));

    assertThat(toGo(2 * MEGABYTE, all, Duration.ZERO)).isEmpty();
    assertThat(toGo(2 * MEGABYTE, all, Unread.STALLED_AFTER)).containsExactly(all.get(0));
  }

  private static List<Client> toGo(long stalledBytesMax, List<Client> all, Duration later) {
    return Unread.beyond(stalledBytesMax, all, client -> client.unread, System.nanoTime() + later.toNanos());
  }
}
