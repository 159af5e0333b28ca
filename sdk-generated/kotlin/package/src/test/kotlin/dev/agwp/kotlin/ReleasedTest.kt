package dev.agwp.kotlin

import dev.agwp.kotlin.apis.JobsApi
import java.io.File
import kotlin.reflect.KClass
import kotlin.reflect.KFunction
import kotlin.reflect.KVisibility.PUBLIC
import kotlin.reflect.full.declaredFunctions
import kotlin.reflect.full.memberProperties
import kotlin.reflect.full.primaryConstructor
import kotlin.reflect.full.valueParameters
import kotlin.reflect.jvm.jvmErasure
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

/** At a release, target/offered.txt becomes the next released.txt. */
class ReleasedTest {
  private val tags = Agwp::class.memberProperties.associate { it.name to it.returnType.jvmErasure }.filterValues { it.java.isInterface }
  private val ofCoroutines = listOf(
    Operations::class,
    AgwpClient::class,
    AgwpException::class,
    Worker::class,
    WorkerListener::class,
    ClaimedJob::class,
    TestServer::class,
    TestServer.Companion::class,
  ) + Outcome::class.nestedClasses

  @Test
  fun calls_that_were_written_for_the_released_jar_still_compile() {
    val calls = tags.flatMap { (tag, api) -> api.declaredFunctions.map { waysToCall("$tag.${it.name}", it) } }
    val messages = namesIn("models").map { Class.forName("dev.agwp.kotlin.models.$it").kotlin }.filter { it.isData }
    val offered = calls + messages.map { waysToCall("new", it.primaryConstructor!!) } +
      ofCoroutines.flatMap { type -> functionsOf(type).map { waysToCall("${type.simpleName}.${it.name}", it) } }
    File("target/offered.txt").writeText(offered.map { it.last() + "\n" }.sorted().joinToString(""))

    assertEquals(emptyList<String>(), File("src/test/released.txt").readLines() - offered.flatten().toSet())
  }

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

  /** With the required parameters, and with one more of the others each time. */
  private fun waysToCall(name: String, called: KFunction<*>): List<String> {
    val parameters = called.valueParameters
    return (parameters.indexOfLast { !it.isOptional } + 1..parameters.size).map { count ->
      val given = parameters.take(count).joinToString { "${it.name}: ${it.type}${if (it.isOptional) " = default" else ""}" }
      "$name($given): ${called.returnType}".replace(Regex("([a-z0-9]+\\.)+(?=[A-Z])"), "")
    }
  }
}
