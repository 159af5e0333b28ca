package dev.agwp.kotlin

import dev.agwp.kotlin.apis.JobsApi
import java.io.File
import kotlin.reflect.KClass
import kotlin.reflect.KVisibility.PUBLIC
import kotlin.reflect.full.declaredFunctions
import kotlin.reflect.full.memberProperties
import kotlin.reflect.jvm.jvmErasure
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

/** Rules for the public API that a comparison of jars cannot check. */
class ReleasedTest {
  private val tags = Agwp::class.memberProperties.associate { it.name to it.returnType.jvmErasure }.filterValues { it.java.isInterface }
  private val ofCoroutines = listOf(
    Operations::class,
    AgwpClient::class,
    AgwpException::class,
    Worker::class,
    WorkerListener::class,
    ClaimedJob::class,
    JobType::class,
    JobTypeWithResult::class,
    JobResultException::class,
    RecordingClient::class,
    JobOptions::class,
    Router::class,
    Router.Builder::class,
    TestJob::class,
    FileLease::class,
    FencingGuard::class,
    TestServer::class,
    TestServer.Companion::class,
  ) + Outcome::class.nestedClasses

  @Test
  fun nothing_that_is_offered_names_a_type_of_the_sdk_for_java() {
    val named = ofCoroutines.flatMap { type -> functionsOf(type) + type.supertypes + type.memberProperties.filter { it.visibility == PUBLIC } }

    assertEquals(emptyList<Any>(), named.filter { "dev.agwp.sdk" in it.toString() })
  }

  @Test
  fun a_class_that_delegates_keeps_the_overrides_that_it_has() {
    val agwp = Agwp("http://localhost")
    class Mine : JobsApi by agwp.jobs {
      override fun listJobs(queue: String?, state: String?, pageSize: Int?, pageToken: String?) = agwp.jobs.listJobs("mine", state)
    }
    val jobs: JobsApi = Mine()

    assertEquals("queue=mine&state=dead", jobs.listJobs(state = "dead").request().url.query)
  }

  @Test
  fun each_tag_of_the_contract_is_a_property() {
    assertEquals(namesIn("apis").map { it.removeSuffix("Api").replaceFirstChar(Char::lowercase) }.toSet(), tags.keys)
  }

  private fun functionsOf(type: KClass<*>) = (type.constructors + type.declaredFunctions).filter { it.visibility == PUBLIC }

  private fun namesIn(folder: String) = File("src/main/kotlin/dev/agwp/kotlin/$folder").listFiles()!!.map { it.nameWithoutExtension }
}
