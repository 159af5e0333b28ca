package dev.agwp.server.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.testing.CiTier;

/** Webhooks and schedules that stand still fail no call and leave no job waiting. */
@CiTier
final class StalledWorkTest {
  private static final String WEBHOOK = "/v1/webhooks/hook";
  private static final String SCHEDULE = "/v1/schedules/yearly";

  @EveryDatabase
  void a_webhook_shows_from_its_tenth_failure_until_it_is_paused(TestDatabase database) {
    Api api = database.serve(Webhooks.LOOPBACK);
    api.patch(WEBHOOK, Webhooks.PAUSED).ok();
    api.aQueuedJob();
    database.change("update webhook set paused = false, failures = 8");
    await().until(() -> database.number("select failures from webhook") == 9);
    assertThat(gauge(api, "agwp_webhooks_failing")).isZero();

    database.change("update webhook set next_at = 0");

    await().until(() -> gauge(api, "agwp_webhooks_failing") == 1);
    assertThat(gauge(api, "agwp_webhooks_unattended")).isZero();
    assertThat(doctor(api)).containsPattern("warning +webhooks ");
    api.patch(WEBHOOK, Webhooks.PAUSED).ok();
    assertThat(doctor(api)).doesNotContain("webhooks");
  }

  @EveryDatabase
  void so_does_one_for_which_no_server_has_a_webhook_host_any_more(TestDatabase database) {
    Api before = database.serve(Webhooks.LOOPBACK);
    before.patch(WEBHOOK, Webhooks.PAUSED).ok();
    before.aQueuedJob();
    before.server().close();
    Api api = database.serve();
    assertThat(gauge(api, "agwp_webhooks_unattended")).isZero();

    database.change("update webhook set paused = false");

    await().until(() -> gauge(api, "agwp_webhooks_unattended") == 1);
    database.change("update webhook set after_seq = (select seq from audit_head)");
    assertThat(gauge(api, "agwp_webhooks_unattended")).as("with nothing to send").isZero();
  }

  @EveryDatabase
  void a_schedule_that_no_server_can_run_shows_until_it_is_mended(TestDatabase database) {
    Api api = database.serve();
    api.patch(SCHEDULE, "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"q\"}}").ok();
    assertThat(gauge(api, "agwp_schedules_overdue_seconds")).isZero();

    database.change("update schedule set time_zone = 'Mars/Olympus', next_at = " + (System.currentTimeMillis() - 3_600_000));

    assertThat(gauge(api, "agwp_schedules_overdue_seconds")).isBetween(3_599.0, 3_700.0);
    assertThat(doctor(api)).containsPattern("warning +schedules ");
    api.patch(SCHEDULE, "{\"time_zone\": \"UTC\"}").ok();
    await().until(() -> gauge(api, "agwp_schedules_overdue_seconds") == 0);
  }

  private static double gauge(Api api, String name) {
    return Double.parseDouble(api.get("/metrics").text().replaceAll("(?s).*\n" + name + " (\\S+).*", "$1"));
  }

  private static String doctor(Api api) {
    return AgwpCommand.here("doctor", "--server", api.base().toString()).out();
  }
}
