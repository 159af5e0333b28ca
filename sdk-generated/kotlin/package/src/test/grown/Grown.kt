import dev.agwp.kotlin.AgwpClient
import dev.agwp.kotlin.AgwpException
import kotlinx.coroutines.flow.toList

/** Uses what GrownContractTest adds to the contract. */
suspend fun main() = AgwpClient(System.getenv("AGWP_SERVER")).use { client ->
  println(client.listShelvesAll(room = "r1", pageSize = 2).toList().joinToString(" ") { it.name })
  println(client.enqueueJob(queue = "q", shelf = "top").shelf)
  try {
    println(client.listShelves(room = "locked"))
  } catch (refused: AgwpException) {
    println("${refused.code}: ${refused.message}")
  }
}
