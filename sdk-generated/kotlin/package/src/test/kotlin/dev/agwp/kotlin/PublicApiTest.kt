package dev.agwp.kotlin

import kotlin.reflect.KClass
import kotlin.reflect.KVisibility.PUBLIC
import kotlin.reflect.full.declaredFunctions
import kotlin.reflect.full.memberProperties
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

/** The Java SDK is a runtime dependency, so users could not compile against a signature that names one of its types. */
class PublicApiTest {
  private val publicTypes = listOf(
    Operations::class,
    AgwpClient::class,
    AgwpException::class,
    IgnoredFieldsException::class,
    InvalidStepException::class,
    SignalTimeoutException::class,
    InvalidSignalException::class,
    WaitingException::class,
    Worker::class,
    WorkerListener::class,
    ClaimedJob::class,
    Decimal::class,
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
  fun no_public_signature_names_a_type_of_the_java_sdk() {
    val named = publicTypes.flatMap { type -> functionsOf(type) + type.supertypes + type.memberProperties.filter { it.visibility == PUBLIC } }

    assertEquals(emptyList<Any>(), named.filter { "dev.agwp.sdk" in it.toString() })
  }

  private fun functionsOf(type: KClass<*>) = (type.constructors + type.declaredFunctions).filter { it.visibility == PUBLIC }
}
