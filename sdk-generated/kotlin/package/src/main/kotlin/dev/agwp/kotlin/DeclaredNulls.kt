package dev.agwp.kotlin

import java.lang.reflect.Field
import java.util.Collections
import java.util.IdentityHashMap
import kotlin.reflect.KClass
import kotlin.reflect.KType
import kotlin.reflect.KTypeParameter
import kotlin.reflect.full.isSubtypeOf
import kotlin.reflect.full.memberProperties
import kotlin.reflect.full.primaryConstructor
import kotlin.reflect.full.withNullability
import kotlin.reflect.jvm.javaField

/**
 * Where a Kotlin type allows null. Jackson sees only Java types, so it accepts null in `List<List<String>>`, in `Box<String>` and as a whole value.
 *
 * @param arguments one for each type argument; null if any value is allowed
 * @param parameter the index of the enclosing class's type parameter that this type stands for, or -1
 */
internal class DeclaredNulls private constructor(
  private val name: String?,
  private val allowsNull: Boolean,
  private val arguments: List<DeclaredNulls?>,
  private val parameter: Int = -1,
) {
  /** Describes the first null that the type forbids, starting with its path, such as `.rows[0][1]`. Returns null if there is none. */
  fun violation(value: Any?): String? = violation(value, Collections.newSetFromMap(IdentityHashMap(4)))

  private fun violation(value: Any?, visited: MutableSet<Any>): String? =
    when (value) {
      null -> if (allowsNull) null else ": is missing or null; expected $name"

      is Array<*> -> violation(value.asList(), visited)

      is Collection<*> -> arguments.singleOrNull()?.let { element ->
        value.withIndex().firstNotNullOfOrNull { (index, item) -> element.violation(item, visited)?.let { "[$index]$it" } }
      }

      is Map<*, *> -> arguments.getOrNull(1)?.let { element ->
        value.firstNotNullOfOrNull { (key, item) -> element.violation(item, visited)?.let { ".$key$it" } }
      }

      else -> Properties.get(value.javaClass).takeIf { it.isNotEmpty() && visited.add(value) }?.firstNotNullOfOrNull { (field, declared) ->
        declared.resolve(arguments)?.violation(field.get(value), visited)?.let { ".${field.name}$it" }
      }
    }

  private fun resolve(actual: List<DeclaredNulls?>): DeclaredNulls? =
    when {
      parameter >= 0 -> actual.getOrNull(parameter)?.let { DeclaredNulls(it.name, allowsNull || it.allowsNull, it.arguments) }
      arguments.isEmpty() -> this
      else -> DeclaredNulls(name, allowsNull, arguments.map { it?.resolve(actual) })
    }

  /** The constructor properties of each Kotlin class. */
  private object Properties : ClassValue<List<Pair<Field, DeclaredNulls>>>() {
    override fun computeValue(type: Class<*>): List<Pair<Field, DeclaredNulls>> {
      // A value class may be stored unboxed, where null can be a valid value.
      if (!type.isAnnotationPresent(Metadata::class.java) || type.isEnum || type.kotlin.isValue) return emptyList()
      val names = type.kotlin.primaryConstructor?.parameters.orEmpty().map { it.name }
      val properties = type.kotlin.memberProperties.filter { it.name in names && (it.returnType.classifier as? KClass<*>)?.isValue != true }
      return properties.mapNotNull { property ->
        val field = property.javaField?.takeIf { !it.type.isPrimitive && it.trySetAccessible() }
        field?.let { it to of(property.returnType, type.kotlin.typeParameters) }
      }
    }
  }

  companion object {
    /** @param parameters the type parameters of the class that declares the type */
    fun of(type: KType, parameters: List<KTypeParameter> = emptyList()): DeclaredNulls {
      val classifier = type.classifier
      if (classifier is KTypeParameter) {
        val index = parameters.indexOfFirst { it.name == classifier.name }
        return DeclaredNulls(null, type.isMarkedNullable || index < 0, emptyList(), index)
      }
      // A platform type, such as the result of a Java method, allows null without being marked nullable.
      val allowsNull = type.withNullability(true).isSubtypeOf(type)
      val arguments = type.arguments.map { argument -> argument.type?.let { of(it, parameters) } }
      return DeclaredNulls((classifier as? KClass<*>)?.simpleName, allowsNull, arguments)
    }
  }
}
