package dev.agwp.kotlin

import com.fasterxml.jackson.annotation.JsonAnyGetter
import com.fasterxml.jackson.annotation.JsonAnySetter

/** A response of the server. Fields that this SDK does not know are kept in [unknownFields]. */
open class Message<K, V> {
  @field:JsonAnySetter
  @get:JsonAnyGetter
  val unknownFields: Map<K, V> = LinkedHashMap()
}
