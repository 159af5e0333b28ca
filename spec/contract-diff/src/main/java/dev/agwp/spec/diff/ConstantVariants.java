package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.List;

/** A {@code oneOf} or {@code anyOf} of constants, which is how OpenAPI 3.1 annotates the values of an enum. */
final class ConstantVariants {
  private ConstantVariants() {}

  /** Returns the equivalent enum, or the schema itself if it is not such a list. */
  static ObjectNode asEnum(Document document, ObjectNode schema) {
    if (schema.path(SchemaForm.VARIANTS).size() != 1 || schema.has("enum")) {
      return schema;
    }
    List<JsonNode> written = schema.get(SchemaForm.VARIANTS).get(0).valueStream().flatMap(JsonNode::valueStream).toList();
    List<ObjectNode> variants = written.stream().map(document::schema).toList();
    if (written.stream().anyMatch(variant -> variant.has("$ref")) || !variants.stream().allMatch(ConstantVariants::isConstant)) {
      return schema;
    }
    ObjectNode folded = schema.deepCopy().without(SchemaForm.VARIANTS);
    ArrayNode values = folded.putArray("enum");
    variants.forEach(variant -> values.add(variant.get("enum").get(0)));
    List<JsonNode> types = variants.stream().map(variant -> variant.path("type")).distinct().toList();
    if (types.size() == 1 && types.get(0).isTextual()) {
      folded.putIfAbsent("type", types.get(0));
    }
    return folded;
  }

  private static boolean isConstant(ObjectNode variant) {
    return variant.path("enum").size() == 1 && !variant.has("nullable")
        && variant.propertyStream().allMatch(member -> List.of("enum", "type").contains(member.getKey()) || SchemaForm.isNote(member.getKey()));
  }
}
