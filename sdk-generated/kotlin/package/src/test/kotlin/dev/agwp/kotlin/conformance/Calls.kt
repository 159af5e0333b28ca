package dev.agwp.kotlin.conformance

import com.fasterxml.jackson.databind.DeserializationFeature
import com.fasterxml.jackson.databind.JsonNode
import dev.agwp.kotlin.AgwpClient
import dev.agwp.kotlin.AgwpException
import dev.agwp.kotlin.Operations
import dev.agwp.kotlin.infrastructure.Serializer
import java.lang.reflect.InvocationTargetException
import kotlin.reflect.KParameter
import kotlin.reflect.full.callSuspendBy
import kotlin.reflect.full.declaredFunctions
import kotlin.reflect.full.instanceParameter
import kotlin.reflect.full.valueParameters
import kotlin.reflect.jvm.jvmErasure

/** A field that this SDK does not know is an error here, as it is for the compiler. */
private val STRICT = Serializer.jacksonObjectMapper.copy().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
private val CLIENTS = HashMap<Pair<String, String?>, AgwpClient>()

/** Makes one call of the client by its operationId, and tells what came of it. */
internal suspend fun call(order: JsonNode) {
  val id = "id" to order["id"]
  try {
    val answer = answerTo(order) ?: return tell("missing", id)
    tell("answer", id, "body" to if (answer is ByteArray) mapOf("body" to answer) else STRICT.valueToTree<JsonNode>(answer))
  } catch (refused: AgwpException) {
    val type = typeOf(refused).takeIf { it == "LostClaim" || it == "NoAnswer" } ?: "Agwp"
    tell("refused", id, "type" to type, "code" to refused.code, "status" to refused.status, "detail" to refused.message, "reason" to refused.reason)
  } catch (malformed: IllegalArgumentException) {
    tell("invalid", id, "message" to malformed.message)
  }
}

private suspend fun answerTo(order: JsonNode): Any? {
  val client = CLIENTS.computeIfAbsent(order["server"].asText() to order.path("token").textValue()) { (server, token) ->
    AgwpClient(server, token = token?.let { { it } })
  }
  val operation = Operations::class.declaredFunctions.filter { it.name == order["operation"].asText() }
    .maxByOrNull { function -> function.valueParameters.any { it.name == "request" } } ?: return null
  val arguments = operation.valueParameters.mapNotNull { parameter ->
    given(order, parameter)?.let { parameter to STRICT.convertValue(it, parameter.type.jvmErasure.javaObjectType) }
  }
  try {
    return operation.callSuspendBy(arguments.toMap() + (operation.instanceParameter!! to client))
  } catch (thrown: InvocationTargetException) {
    throw thrown.targetException
  }
}

private fun given(order: JsonNode, parameter: KParameter): JsonNode? {
  val name = parameter.name!!.replace(Regex("[A-Z]")) { "_" + it.value.lowercase() }
  return if (name == "request") order["request"] else order["path_parameters"][name] ?: order["query"][name]
}
