package dev.agwp.server.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.app.AgwpCommand;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.PgBouncer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other roles that can access the tables, and row-level security that hides them. */
@CiTier
final class ExposedTablesTest {
  private static final String WARNING = "other roles can read or write";

  @Test
  void default_privileges_are_reported_at_start_and_by_doctor_and_the_suggested_sql_removes_them(@TempDir Path directory) throws IOException {
    try (TestDatabase database = TestDatabase.emptyPostgresql(); PgBouncer pooler = new PgBouncer(database, directory);
        LogLines log = LogLines.of(SetUp.class)) {
      String anon = role(database);
      database.change("alter default privileges in schema public grant all on tables to " + anon);

      Api api = database.serve();
      AgwpCommand.Ran doctor = AgwpCommand.here("doctor", "--server", api.base().toString(), "--db", pooler.url());

      String fix = "revoke all on all tables in schema public from " + anon + ";";
      assertThat(log.lines()).asString().contains(WARNING, fix);
      assertThat(doctor.out()).containsPattern("warning +set-up +" + WARNING).contains(fix);
      assertThat(doctor.status()).isZero();
      database.change(fix);
      assertThat(fixes(database.url())).isEmpty();
    }
  }

  @Test
  void public_and_column_privileges_are_reported_and_other_applications_are_left_alone() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      String reader = role(database);
      database.change("create table invoice (n int); grant select on invoice to public");
      assertThat(fixes(database.url())).isEmpty();

      database.change("grant insert on access_token to public; grant select (secret) on webhook to " + reader);

      List<String> fixes = fixes(database.url());
      assertThat(fixes).containsExactly("revoke all on public.access_token, public.webhook from public, " + reader + ";");
      database.change(fixes.get(0));
      assertThat(fixes(database.url())).isEmpty();
    }
  }

  @Test
  void a_group_is_reported_only_if_the_server_does_not_depend_on_it() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      String group = role(database);
      String server = role(database);
      String url = database.url().replaceFirst("user=\\w+", "user=" + server);
      database.change("grant all on job to " + group + "; grant " + group + " to " + server);
      assertThat(fixes(url)).isEmpty();

      database.change("alter table job owner to " + server);

      assertThat(fixes(url)).singleElement().asString().endsWith("from " + group + ";");
    }
  }

  @Test
  void server_does_not_start_while_every_role_can_read_a_table() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("grant select on job to public; grant select on queue to " + role(database) + "; create table invoice (n int)");
      String fix = "revoke all on public.job from public;";

      assertThatThrownBy(database::serve).isInstanceOf(CannotOpenDatabase.class).hasMessageEndingWith(fix);

      database.change(fix);
      database.serve().aQueuedJob();
    }
  }

  @Test
  void server_does_not_start_while_the_anonymous_role_of_a_data_api_can_read_a_table() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("create role anon; grant select on job to anon");

      assertThatThrownBy(database::serve).isInstanceOf(CannotOpenDatabase.class).hasMessageEndingWith("from anon;");
    }
  }

  @Test
  void row_level_security_stops_a_start_and_hides_no_rows_from_a_running_server() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      String server = role(database);
      database.change("grant pg_read_all_data, pg_write_all_data to " + server);
      database.change("alter database " + database.rows("select current_database()").get(0) + " set role = " + server);
      Api api = database.serve();
      String jobId = api.aQueuedJob();

      database.change("set role none; alter table access_token enable row level security; alter table job enable row level security");

      assertThatThrownBy(database::serve).isInstanceOf(CannotOpenDatabase.class).hasMessageContainingAll("access_token, job", "bypassrls");
      assertThat(api.get("/v1/jobs/" + jobId).status()).isEqualTo(500);
    }
  }

  private static String role(TestDatabase database) {
    String name = "r" + UUID.randomUUID().toString().replace("-", "");
    database.change("create role " + name + " login");
    return name;
  }

  private static List<String> fixes(String url) {
    try (Database opened = AgwpDatabase.openToRead(url)) {
      return SetUp.warnings(opened).stream().filter(warning -> warning.startsWith(WARNING))
          .map(warning -> warning.substring(warning.indexOf("revoke"))).toList();
    }
  }
}
