package dev.agwp.kotlin

import com.fasterxml.jackson.annotation.JsonAnyGetter
import com.fasterxml.jackson.annotation.JsonAnySetter
import com.fasterxml.jackson.core.JsonFactory
import com.fasterxml.jackson.core.JsonProcessingException
import com.fasterxml.jackson.core.StreamReadConstraints
import com.fasterxml.jackson.databind.ObjectMapper
import com.fasterxml.jackson.module.kotlin.readValue
import dev.agwp.kotlin.infrastructure.ApiClient
import dev.agwp.kotlin.infrastructure.Serializer
import dev.agwp.kotlin.models.Problem
import java.io.IOException
import java.math.BigInteger
import java.util.concurrent.TimeUnit
import okhttp3.Interceptor
import okhttp3.OkHttpClient
import okhttp3.Response
import retrofit2.Call

/** Calls that block and are sent once: one property for each tag of the contract. Threads may share it. [AgwpClient] suspends and repeats. */
class Agwp(server: String, http: OkHttpClient.Builder = http()) : Tags(ApiClient(server, http, readerOfAnyPayload())) {
  companion object {
    /** A claim waits at most 60 seconds for a job; the answer needs some time too. */
    private const val ANSWER_SECONDS = 90L

    /** To build on, for a proxy or an interceptor. OkHttp would send a call again on a new connection, which is not safe for all of them. */
    @JvmStatic
    fun http(): OkHttpClient.Builder =
      OkHttpClient.Builder().readTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).retryOnConnectionFailure(false)
        .addInterceptor(Interceptor(::unlessMadeARead))
        .addNetworkInterceptor(Interceptor(::withSomeTimeToWait))
  }
}

/** After 301 to 303 OkHttp asks with GET, and what that reads would pass for the answer to a change. */
private fun unlessMadeARead(chain: Interceptor.Chain): Response {
  val answer = chain.proceed(chain.request())
  if (answer.priorResponse != null && answer.request.method == "GET" && chain.request().method != "GET") {
    answer.close()
    throw IOException("a redirect has made a GET of the ${chain.request().method}; name the server by the address where it is, and with https if so")
  }
  return answer
}

/** After a 503 that names no time to wait OkHttp would send the call again, and at more seconds than an Int has it throws. */
private fun withSomeTimeToWait(chain: Interceptor.Chain): Response {
  val answer = chain.proceed(chain.request())
  val seconds = answer.header("Retry-After")?.toBigIntegerOrNull() ?: return answer
  return answer.newBuilder().header("Retry-After", "${seconds.coerceIn(BigInteger.ONE, Int.MAX_VALUE.toBigInteger())}").build()
}

/** No key and no number is longer than its payload may be. */
private const val PAYLOAD_BYTES_MAX = 256 * 1024

/** One that could not be read would cost all jobs of its claim their attempt. A table of keys would refuse a payload with many of one hash. */
private fun readerOfAnyPayload(): ObjectMapper {
  val limits = StreamReadConstraints.builder().maxNumberLength(PAYLOAD_BYTES_MAX).maxNameLength(PAYLOAD_BYTES_MAX).build()
  val mapper = Serializer.jacksonObjectMapper.copy()
  @Suppress("DEPRECATION") // A JsonMapper cannot be copied with another factory. In this order: new limits make the table of keys anew.
  mapper.factory.disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).setStreamReadConstraints(limits)
  return mapper
}

/**
 * Sends the call and waits for the answer.
 *
 * @throws AgwpException when the server refused it
 * @throws IOException when no answer came, or none that can be read: whether the server did it is not known
 */
fun <T : Any> Call<T>.answer(): T {
  val response = execute()
  if (!response.isSuccessful) {
    throw AgwpException(response.code(), problemIn(response.errorBody()?.string().orEmpty()), response.headers()["X-Request-Id"])
  }
  return response.body() ?: throw IOException("${response.code()} came without an answer of the contract; check any proxy before the server")
}

internal fun problemIn(body: String): Problem? =
  try {
    Serializer.jacksonObjectMapper.readValue<Problem?>(body)
  } catch (noProblem: JsonProcessingException) {
    // Something between the client and the server answered.
    null
  }

/** An answer of the server. What a later release adds to it is kept in [unknownFields]. */
open class Message<K, V> {
  @field:JsonAnySetter
  @get:JsonAnyGetter
  val unknownFields: Map<K, V> = LinkedHashMap()
}
