package dev.agwp.kotlin

import kotlin.time.Duration.Companion.seconds
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

class NamedJobTypesTest {
  private val unnamed = jobType<Unit>("mail") { priority = 1 }
  private val welcome = unnamed.named("welcome")
  private val router = Router { listOf(unnamed, welcome).forEach { type -> handle(type) { Outcome.Passed(type.name) } } }

  @Test
  fun a_named_type_keeps_its_defaults_and_needs_a_valid_name() {
    assertEquals(unnamed.request(Unit).copy(type = "welcome"), welcome.request(Unit))
    assertThrows<IllegalArgumentException> { unnamed.named("a b") }
  }

  @Test
  fun a_queue_has_one_handler_for_each_type() {
    val duplicate = assertThrows<IllegalArgumentException> { Router { repeat(2) { handle(welcome) {} } } }

    assertEquals("the queue mail already has a handler for the type welcome", duplicate.message)
    assertEquals(listOf("mail"), router.queues)
  }

  @Test
  fun a_job_without_a_type_does_not_reach_a_named_handler() = inTime {
    val outcome = TestJob(unnamed.request(Unit)).run(Router { handle(welcome) {} })

    assertTrue("no handler is registered for the queue mail and jobs without a type" in outcome.toString(), outcome.toString())
  }

  @Test
  fun an_unknown_type_is_postponed_by_at_most_five_minutes() = inTime {
    val job = TestJob(unnamed.named("digest").request(Unit), attempts = 301)

    assertEquals(Outcome.postpone(300.seconds), job.run(router))
    assertEquals("This worker has no handler for the type digest, so it postponed the job by 300 s.\n", job.log)
  }

  @Test
  fun the_children_of_a_test_job_are_routed_by_type() = inTime {
    val job = TestJob(unnamed.request(Unit)).withChildren(router)

    assertEquals(Outcome.Passed("welcome"), job.run { Outcome.Passed(it.children("send", listOf(welcome.request(Unit))).single().summary) })
  }
}
