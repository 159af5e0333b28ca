package dev.agwp.bench.measure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StatementsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      insert into attestation (job_id, body) values ($1, $2), ($3, $4)                                         | insert into attestation
      with held as materialized (select 1 from job for update skip locked), applied as materialized (select 1) update job set | \
          update job with held, applied
      select event_id, preimage from audit_pending order by event_id limit $1                                  | \
          select event_id, preimage from audit_pending order by …
      """)
  void a_statement_is_named_by_what_it_writes_and_by_its_steps(String statement, String name) {
    assertThat(Statements.nameOf(statement)).isEqualTo(name);
  }
}
