package dev.agwp.server.allowance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What answers count as that their clients have not taken, and whose go when they are too many. */
final class UnreadTest {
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
    Client client = new Client(true, 1_000);
    client.isSent(500);
    client.left = 1;
    assertThat(client.unread.heldBytes()).isEqualTo(4_500);

    client.left = 0;
    assertThat(client.unread.heldBytes()).isZero();
    client.isSent(10);
    assertThat(client.unread.heldBytes()).isEqualTo(30);
    assertThat(new Client(false, 1_000).unread.heldBytes()).isEqualTo(1_000);
  }

  @Test
  void those_go_who_have_left_theirs_lying_for_the_longest_and_not_who_was_just_given_a_large_one() {
    Client oldest = new Client(true, 1_000);
    Client older = new Client(true, 1_000);
    Client large = new Client(true, 5_000);
    List<Client> all = List.of(large, oldest, older);

    assertThat(Unread.beyond(11_000, all, client -> client.unread)).isEmpty();
    assertThat(Unread.beyond(10_999, all, client -> client.unread)).containsExactly(oldest);
    assertThat(Unread.beyond(5_000, all, client -> client.unread)).containsExactlyInAnyOrder(oldest, older);
  }
}
