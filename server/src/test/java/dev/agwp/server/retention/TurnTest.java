package dev.agwp.server.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.TestDatabase;
import org.junit.jupiter.api.Test;

/** One at a time removes what is old, of all replicas. */
final class TurnTest {
  @Test
  void while_one_has_the_turn_no_other_gets_it_or_can_give_it_back() {
    try (TestDatabase file = TestDatabase.postgresql(); Database database = AgwpDatabase.open(file.url())) {
      Turn first = Turn.eachMinute(database, null);
      Turn second = Turn.eachMinute(database, null);
      assertThat(first.isTime()).isTrue();
      assertThat(first.take()).isTrue();

      second.rest();
      assertThat(second.isTime()).isFalse();
      assertThat(second.take()).isFalse();

      Turn third = Turn.eachMinute(database, null);
      assertThat(third.take()).isFalse();
      assertThat(third.isTime()).as("it does not ask again at once").isFalse();

      first.release();
      assertThat(second.take()).isTrue();
      assertThat(first.isTime()).isFalse();
      second.rest();
      assertThat(first.take()).isTrue();
    }
  }

  @Test
  void on_sqlite_a_turn_that_was_never_given_back_keeps_nobody() {
    try (TestDatabase file = TestDatabase.sqlite(); Database database = AgwpDatabase.open(file.url())) {
      Turn.eachMinute(database, null).take();

      assertThat(Turn.eachMinute(database, null).take()).isTrue();
    }
  }

  @Test
  void who_begins_anew_while_it_has_the_turn_rests_and_gives_it_back() {
    try (TestDatabase file = TestDatabase.postgresql(); Database database = AgwpDatabase.open(file.url())) {
      Turn brokenOff = Turn.eachMinute(database, null);
      assertThat(brokenOff.take()).isTrue();

      assertThat(brokenOff.isTime()).isFalse();

      Turn other = Turn.eachMinute(database, null);
      await().until(other::take);
    }
  }
}
