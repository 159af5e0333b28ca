// tag::quickstart
import dev.agwp.kotlin.AgwpClient
import dev.agwp.kotlin.JobType
import dev.agwp.kotlin.Router
import dev.agwp.kotlin.Worker
import kotlin.time.Duration.Companion.seconds

data class Greeting(val name: String, val salutation: String = "Hello")

val greet = JobType("greetings", Greeting::class) { maxAttempts = 3 }.named("greet").returning(String::class)

val router = Router {
  handle(greet) { greeting -> "${greeting.salutation}, ${greeting.name}" }
}

suspend fun main() {
  AgwpClient(System.getenv("AGWP_SERVER") ?: "http://127.0.0.1:8080").use { client ->
    val jobId = client.enqueue(greet, Greeting("Ada")).jobId
    Worker(client, "greeter-1", router).runOne() // A service calls runUntilSignal().
    val greeting: String = client.awaitResult(greet, jobId, 30.seconds)
    println("${client.getJob(jobId).state} $greeting")
  }
}
// end::quickstart
