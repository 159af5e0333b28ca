package dev.agwp.sdk.internal;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.agwp.sdk.nullness.Nullable;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A type, and where its collections, maps and arrays may contain null. Jackson does not see the annotations of type arguments.
 *
 * @param nullableElements for each level of nesting, whether its elements may be null
 */
public record ValueType(Type type, List<Boolean> nullableElements) {
  /** A class cannot carry annotations, so only the elements of an array of Objects may be null. */
  public static ValueType of(Class<?> type) {
    List<Boolean> nullable = new ArrayList<>();
    for (Class<?> element = type.getComponentType(); element != null; element = element.getComponentType()) {
      nullable.add(element == Object.class);
    }
    return new ValueType(type, nullable);
  }

  public static ValueType of(TypeReference<?> reference) {
    return reference.getClass().getAnnotatedSuperclass() instanceof AnnotatedParameterizedType declared
        ? new ValueType(reference.getType(), of(declared.getAnnotatedActualTypeArguments()[0]).nullableElements())
        : new ValueType(reference.getType(), List.of());
  }

  static ValueType of(AnnotatedType type) {
    List<Boolean> nullable = new ArrayList<>();
    for (AnnotatedType element = elementOf(type); element != null; element = elementOf(element)) {
      // An Object stands for any JSON value.
      nullable.add(element.getType() == Object.class || isNullable(element));
    }
    return new ValueType(type.getType(), nullable);
  }

  static boolean isNullable(AnnotatedElement element) {
    return Arrays.stream(element.getAnnotations()).anyMatch(annotation -> annotation.annotationType().getSimpleName().equals("Nullable"));
  }

  private static @Nullable AnnotatedType elementOf(AnnotatedType type) {
    if (type instanceof AnnotatedArrayType array) {
      return array.getAnnotatedGenericComponentType();
    }
    if (!(type instanceof AnnotatedParameterizedType generic)) {
      return null;
    }
    Class<?> raw = TypeFactory.rawClass(type.getType());
    AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
    if (arguments.length == 0 || !(raw == Optional.class || Collection.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw))) {
      return null;
    }
    AnnotatedType last = arguments[arguments.length - 1];
    AnnotatedType[] bounds = last instanceof AnnotatedWildcardType wildcard ? wildcard.getAnnotatedUpperBounds() : new AnnotatedType[] {last};
    return bounds.length == 0 ? null : bounds[0];
  }

  /** Throws if a decoded value contains null where the type does not allow it. */
  public void requireElements(@Nullable Object value) throws JsonMappingException {
    requireElements(value, 0);
  }

  private void requireElements(@Nullable Object container, int level) throws JsonMappingException {
    if (level == nullableElements.size()) {
      return;
    }
    if (container instanceof Optional<?> optional) {
      requireElements(optional.orElse(null), level + 1);
    } else if (container instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        requireElement(entry.getValue(), level, new JsonMappingException.Reference(map, String.valueOf(entry.getKey())));
      }
    } else if (container instanceof Object[] array) {
      requireElements(Arrays.asList(array), level);
    } else if (container instanceof Collection<?> elements) {
      int index = 0;
      for (Object element : elements) {
        requireElement(element, level, new JsonMappingException.Reference(elements, index++));
      }
    }
  }

  private void requireElement(@Nullable Object element, int level, JsonMappingException.Reference position) throws JsonMappingException {
    if (element == null && !nullableElements.get(level)) {
      throw JsonMappingException.wrapWithPath(new DecodingRules.Violation("is null, and the element type is not @Nullable"), position);
    }
    try {
      requireElements(element, level + 1);
    } catch (JsonMappingException nested) {
      throw JsonMappingException.wrapWithPath(nested, position);
    }
  }
}
