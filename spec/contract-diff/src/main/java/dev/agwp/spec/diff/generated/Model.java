package dev.agwp.spec.diff.generated;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A generated class or enum. */
final class Model {
  static final String ADDITIONAL_PROPERTIES = "getAdditionalProperties()";

  /**
   * @param origin the place of its declaration, which differs from its place in the model if allOf brings it in
   * @param nestedEnum its inline enum, or {@link Constants#NONE}
   */
  record Property(String name, JavaType type, boolean readOnly, String origin, Constants nestedEnum) {}

  /** @param names the {@code x-enum-varnames} of the values */
  record Constants(List<JsonNode> values, List<JsonNode> names, String valueType) {
    static final Constants NONE = new Constants(List.of(), List.of(), "");
  }

  /**
   * Something that source can refer to.
   *
   * @param value the enum value of a constant, or {@link #ADDITIONAL_PROPERTIES}; otherwise empty
   * @param isConstructor whether it is the constructor that takes the read-only properties
   */
  record Member(String place, String origin, JavaType type, String value, boolean isConstructor) {}

  final String name;
  final String place;
  final Map<String, Property> properties = new LinkedHashMap<>();
  final List<JavaType> variants = new ArrayList<>();
  final List<JavaType> parents = new ArrayList<>();
  boolean isOpen;
  Constants constants = Constants.NONE;

  Model(String name, String place) {
    this.name = name;
    this.place = place;
  }

  /** A quick test that spares most models the listing of their members. */
  boolean isSameAs(Model other) {
    return List.copyOf(properties.values()).equals(List.copyOf(other.properties.values())) && variants.equals(other.variants)
        && parents.equals(other.parents) && isOpen == other.isOpen && constants.equals(other.constants);
  }

  Map<String, Member> members() {
    Map<String, Member> members = new LinkedHashMap<>();
    JavaType none = new JavaType("", "", place);
    for (Property property : properties.values()) {
      String where = place + "." + property.name();
      String suffix = JavaNames.type(property.name());
      members.put(name + ".get" + suffix + "()", new Member(where, property.origin(), property.type(), "", false));
      if (!property.readOnly()) {
        members.put(name + ".set" + suffix + "()", new Member(where, property.origin(), property.type(), "", false));
      }
      addConstants(members, name + "." + suffix + "Enum", property.nestedEnum(), where, property.origin());
    }
    String readOnly = readOnlyProperties().stream().map(property -> JavaNames.variable(property.name())).collect(Collectors.joining(", "));
    if (!readOnly.isEmpty()) {
      members.put("new " + name + "(" + readOnly + ")", new Member(place, place, none, "", true));
    }
    variants.forEach(type -> members.put(name + ".get" + JavaNames.type(type.name()) + "()", new Member(place, place, type, "", false)));
    parents.forEach(type -> members.put(name + " extends " + type.name(), new Member(place, place, type, "", false)));
    if (isOpen) {
      members.put(name + "." + ADDITIONAL_PROPERTIES, new Member(place, place, none, ADDITIONAL_PROPERTIES, false));
    }
    addConstants(members, name, constants, place, place);
    return members;
  }

  /** Read-only properties have no setter. They are the arguments of a constructor instead. */
  List<Property> readOnlyProperties() {
    return properties.values().stream().filter(Property::readOnly).toList();
  }

  private static void addConstants(Map<String, Member> members, String owner, Constants constants, String place, String origin) {
    if (constants.values().isEmpty()) {
      return;
    }
    JavaType type = new JavaType(constants.valueType(), "", place);
    members.put(owner + ".getValue()", new Member(place, origin, type, "", false));
    for (int i = 0; i < constants.values().size(); i++) {
      JsonNode value = constants.values().get(i);
      String name = owner + "." + (i < constants.names().size() ? constants.names().get(i).asText() : JavaNames.constant(value));
      // Values such as "<" and ">" differ only in characters that the generator spells out.
      boolean ambiguous = name.endsWith("._") || members.containsKey(name);
      members.put(ambiguous ? owner + ".fromValue(" + value + ")" : name, new Member(place, origin, type, value.asText(), false));
    }
  }
}
