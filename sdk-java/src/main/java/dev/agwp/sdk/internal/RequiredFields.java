package dev.agwp.sdk.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.ClassUtil;
import com.fasterxml.jackson.databind.util.NameTransformer;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Rejects an object in which a field that is not optional is missing or null. Jackson can require only the parameters of a constructor. */
@SuppressWarnings("serial") // Mappers are never serialized.
public final class RequiredFields extends DelegatingDeserializer {
  private final List<BeanPropertyDefinition> definitions;
  /** By the class of the decoded object, which is not the class of the definitions if a builder creates it. */
  private final Map<Class<?>, List<Property>> properties = new ConcurrentHashMap<>();

  private RequiredFields(JsonDeserializer<?> standard, List<BeanPropertyDefinition> definitions) {
    super(standard);
    this.definitions = definitions;
  }

  /** Returns a module that checks the classes which the predicate accepts. */
  public static SimpleModule module(Predicate<Class<?>> appliesTo) {
    return new SimpleModule("agwp-required-fields").setDeserializerModifier(new BeanDeserializerModifier() {
      @Override
      public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> standard) {
        boolean hasFields = standard instanceof BeanDeserializerBase object && !object.getValueInstantiator().canCreateUsingDelegate();
        boolean isChecked = !bean.getBeanClass().getName().startsWith("java.") && appliesTo.test(bean.getBeanClass());
        return hasFields && isChecked ? new RequiredFields(standard, bean.findProperties()) : standard;
      }
    });
  }

  @Override
  protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
    return new RequiredFields(standard, definitions);
  }

  @Override
  @SuppressWarnings("unchecked") // The delegate reads the same type.
  public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
    return (JsonDeserializer<Object>) _delegatee.unwrappingDeserializer(names);
  }

  @Override
  public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    if (parser.currentToken().isScalarValue() || parser.hasToken(JsonToken.START_ARRAY)) {
      return super.deserialize(parser, context);
    }
    PresentFields present = new PresentFields(parser);
    Object object = super.deserialize(present, context);
    for (Property property : properties.computeIfAbsent(object.getClass(), type -> analyze(type, context.getConfig()))) {
      try {
        property.check(object, present.names);
      } catch (JsonMappingException | IllegalAccessException invalid) {
        throw JsonMappingException.wrapWithPath(invalid, object, property.names().get(0));
      }
    }
    return object;
  }

  private List<Property> analyze(Class<?> type, DeserializationConfig config) {
    List<Property> analyzed = new ArrayList<>();
    for (BeanPropertyDefinition definition : definitions) {
      SettableBeanProperty settable = ((BeanDeserializerBase) _delegatee).findProperty(definition.getName());
      boolean isBackReference = definition.findReferenceType() != null && definition.findReferenceType().isBackReference();
      if (settable != null && !settable.isIgnorable() && !isBackReference) {
        List<String> names =
            Stream.concat(Stream.of(definition.getName()), settable.findAliases(config).stream().map(PropertyName::getSimpleName)).toList();
        Field field = findField(type, definition.getInternalName());
        boolean nullable = (field != null && (ValueType.isNullable(field) || ValueType.isNullable(field.getAnnotatedType())))
            || Stream.of(definition.getConstructorParameter(), definition.getSetter(), definition.getGetter()).anyMatch(RequiredFields::isNullable);
        analyzed.add(new Property(names, settable.getType().getRawClass(), nullable, field != null && field.trySetAccessible() ? field : null,
            field == null ? ValueType.of(Object.class) : ValueType.of(field.getAnnotatedType())));
      }
    }
    return analyzed;
  }

  private static @Nullable Field findField(Class<?> type, String name) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass).flatMap(owner -> Arrays.stream(owner.getDeclaredFields()))
        .filter(field -> field.getName().equals(name) && !Modifier.isStatic(field.getModifiers())).findFirst().orElse(null);
  }

  /** Whether a constructor's parameter, a setter or a getter is annotated, on its declaration or on its type. */
  private static boolean isNullable(@Nullable AnnotatedMember member) {
    if (member == null) {
      return false;
    }
    if (member.getMember() instanceof Method getter && getter.getParameterCount() == 0) {
      return ValueType.isNullable(getter) || ValueType.isNullable(getter.getAnnotatedReturnType());
    }
    Parameter parameter = ((Executable) member.getMember()).getParameters()[member instanceof AnnotatedParameter at ? at.getIndex() : 0];
    return ValueType.isNullable(parameter) || ValueType.isNullable(parameter.getAnnotatedType());
  }

  /**
   * One field of a class.
   *
   * @param names the name in JSON, followed by its aliases
   * @param field null if the decoded value cannot be read
   */
  private record Property(List<String> names, Class<?> type, boolean nullable, @Nullable Field field, ValueType elements) {
    void check(Object object, Set<String> present) throws JsonMappingException, IllegalAccessException {
      Object value = field == null ? null : field.get(object);
      elements.requireElements(value);
      boolean hasValue = value != null && !(type.isPrimitive() && value.equals(ClassUtil.defaultValue(type)));
      if (hasValue || nullable || !Collections.disjoint(present, names)) {
        return;
      }
      if (type != Optional.class) {
        throw new DecodingRules.Violation("is missing or null; expected " + type.getSimpleName() + ", or declare the field @Nullable");
      }
      if (field != null && !Modifier.isFinal(field.getModifiers())) {
        field.set(object, Optional.empty());
      }
    }
  }

  /** Records which fields of the current object have a value other than null. */
  private static final class PresentFields extends JsonParserDelegate {
    final Set<String> names = new HashSet<>();
    private int depth;
    private @Nullable String name;

    PresentFields(JsonParser parser) throws IOException {
      super(parser);
      // After a type's discriminator, the parser is already at the next field.
      name = parser.hasToken(JsonToken.FIELD_NAME) ? parser.currentName() : null;
    }

    @Override
    public @Nullable JsonToken nextToken() throws IOException {
      JsonToken token = delegate.nextToken();
      if (token == null) {
        return null;
      }
      if (depth == 0 && token == JsonToken.FIELD_NAME) {
        name = currentName();
      } else if (depth == 0 && name != null && token != JsonToken.VALUE_NULL && !token.isStructEnd()) {
        names.add(name);
      }
      if (token.isStructStart()) {
        depth++;
      } else if (token.isStructEnd()) {
        depth--;
      }
      return token;
    }

    @Override
    public @Nullable JsonToken nextValue() throws IOException {
      JsonToken token = nextToken();
      return token == JsonToken.FIELD_NAME ? nextToken() : token;
    }

    @Override
    public JsonParser skipChildren() throws IOException {
      if (hasToken(JsonToken.START_OBJECT) || hasToken(JsonToken.START_ARRAY)) {
        depth--;
      }
      delegate.skipChildren();
      return this;
    }
  }
}
