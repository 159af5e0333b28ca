package dev.agwp.spec.diff.generated;

/**
 * The type of an argument, a return value or a property.
 *
 * @param name as written in source, such as {@code List<Order>}
 * @param model the generated class or enum in it, such as {@code Order}; empty if there is none
 * @param source the place of the schema that determines the type
 */
record JavaType(String name, String model, String source) {
  JavaType inside(String prefix) {
    return new JavaType(prefix + name + ">", model, source);
  }
}
