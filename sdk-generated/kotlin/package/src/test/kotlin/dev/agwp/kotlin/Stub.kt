package dev.agwp.kotlin

import com.sun.net.httpserver.HttpServer
import java.net.InetAddress
import java.net.InetSocketAddress
import java.util.concurrent.CopyOnWriteArrayList
import kotlin.time.Duration.Companion.seconds
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout

/** The real server that all tests share. */
internal val SERVER: String get() = System.getenv("AGWP_SERVER") ?: error("AGWP_SERVER must name a server")

/** On one thread, and not for ever. */
internal fun inTime(test: suspend CoroutineScope.() -> Unit) = runBlocking { withTimeout(90.seconds, test) }

/** For what no server sends when it is asked to: gives these answers, one after the other, and keeps what came. */
internal class Stub(vararg answers: Answer) : AutoCloseable {
  class Answer(
    val status: Int,
    val body: String = "",
    val retryAfterSeconds: Long? = null,
    val requestId: String? = null,
    val ignored: String? = null,
  )

  class Seen(val address: String, val authorization: String?, val body: String)

  private val http = HttpServer.create(InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0)
  val seen = CopyOnWriteArrayList<Seen>()
  val url = "http://127.0.0.1:${http.address.port}"

  init {
    http.createContext("/") { call ->
      val answer = answers[minOf(seen.size, answers.lastIndex)]
      seen += Seen(call.requestURI.toString(), call.requestHeaders.getFirst("Authorization"), call.requestBody.readBytes().decodeToString())
      answer.retryAfterSeconds?.let { call.responseHeaders["Retry-After"] = "$it" }
      answer.requestId?.let { call.responseHeaders["X-Request-Id"] = it }
      answer.ignored?.let { call.responseHeaders["Agwp-Ignored-Fields"] = it }
      call.sendResponseHeaders(answer.status, 0)
      call.responseBody.use { it.write(answer.body.toByteArray()) }
    }
    http.start()
  }

  override fun close() = http.stop(0)
}
