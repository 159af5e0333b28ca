import com.example.orders.Charge
import com.example.orders.Currency
import com.example.orders.Payment
import dev.agwp.kotlin.AgwpClient
import dev.agwp.kotlin.Decimal
import dev.agwp.kotlin.JobType
import dev.agwp.kotlin.Router
import dev.agwp.kotlin.Worker
import java.time.Duration
import java.time.Instant
import kotlin.time.Duration.Companion.seconds

// tag::use
val charge = JobType("orders", Charge::class).named("charge").returning(Payment::class)

val router = Router {
  handle(charge) { Payment(it.amount, it.currency, it.placedAt + it.holdFor, it.holdFor, it.signature, it.note) }
}
// end::use

/** Enqueues two charges, works on those and on the job JOB_ID, and prints each payment. */
suspend fun main() {
  val plain = Charge(
    orderId = "o-1042",
    amount = Decimal("0.00000001"),
    currency = Currency.EUR,
    placedAt = Instant.parse("2027-03-27T09:00:00.123456789Z"),
    holdFor = Duration.ofHours(36).plusMillis(500),
    signature = "00fbff10".hexToByteArray(),
  )
  val noted = plain.copy(amount = Decimal("12345678901234567.890"), note = "Grüße")
  AgwpClient(System.getenv("AGWP_SERVER")).use { client ->
    val jobIds = listOf(System.getenv("JOB_ID")) + listOf(noted, plain).map { client.enqueue(charge, it).jobId }
    repeat(jobIds.size) { Worker(client, "cashier-1", router).runOne() }
    for (jobId in jobIds) {
      with(client.awaitResult(charge, jobId, 30.seconds)) {
        println("paid $amount ${currency.value} $expiresAt $heldFor ${receipt.toHexString()} ${if (note == null) "-" else "noted"}")
      }
    }
  }
}
