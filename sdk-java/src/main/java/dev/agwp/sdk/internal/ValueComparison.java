package dev.agwp.sdk.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.sdk.nullness.Nullable;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the first difference between a value and its decoded copy, also in arrays and in classes without {@code equals}. */
final class ValueComparison {
  /** The objects that are being compared, so that a back reference ends the descent. */
  private final Set<Object> ancestors = Collections.newSetFromMap(new IdentityHashMap<>());
  /** Whether {@code equals} has accepted an enclosing value. Only a lost subclass then counts, which its base class can hide. */
  private boolean isWithinEqualValue;

  /** Returns a path and what happens there, such as {@code .ids[0] would arrive with another value}. Values may be secret, so none is named. */
  Optional<String> difference(@Nullable Object sent, @Nullable Object received) {
    if (sent == null || received == null) {
      return sent == null && received == null ? Optional.empty() : unlessEqual(otherType(sent, received));
    }
    if (!ancestors.add(sent)) {
      return Optional.empty();
    }
    boolean wasWithinEqualValue = isWithinEqualValue;
    isWithinEqualValue = wasWithinEqualValue || Objects.deepEquals(sent, received);
    try {
      return compare(sent, received);
    } finally {
      isWithinEqualValue = wasWithinEqualValue;
      ancestors.remove(sent);
    }
  }

  private Optional<String> compare(Object sent, Object received) {
    if (sent instanceof Number one && received instanceof Number other) {
      // An untyped field cannot keep the class of a number, and JSON has no negative zero. Only two BigDecimals also have a scale to compare.
      // A negative scale is not compared, because a decimal string has no exponent.
      boolean keepsScale = one instanceof BigDecimal decimal && decimal.scale() >= 0 && other instanceof BigDecimal;
      return sameValue(isWithinEqualValue || (!keepsScale && haveSameValue(one, other)));
    }
    if (sent instanceof JsonNode one && received instanceof JsonNode other) {
      return sameValue(
          one.equals((a, b) -> a.equals(b) || (a.isNumber() && b.isNumber() && haveSameValue(a.numberValue(), b.numberValue())) ? 0 : 1, other));
    }
    if (sent instanceof Map<?, ?> one && received instanceof Map<?, ?> other) {
      return !one.keySet().equals(other.keySet()) ? unlessEqual(" would arrive with other keys")
          : first(one.keySet().stream().map(key -> at("." + key, one.get(key), other.get(key))));
    }
    if (sent instanceof Collection<?> one && received instanceof Set<?> other) {
      return sameValue(one.size() == other.size()
          && one.stream().allMatch(item -> other.contains(item) || other.stream().anyMatch(copy -> difference(item, copy).isEmpty())));
    }
    if (sent instanceof Collection<?> one && received instanceof Collection<?> other) {
      return compareItems(one.toArray(), other.toArray());
    }
    if (!sent.getClass().equals(received.getClass())) {
      return received.getClass().isInstance(sent) ? Optional.of(otherType(sent, received)) : unlessEqual(otherType(sent, received));
    }
    if (sent instanceof Optional<?> one && received instanceof Optional<?> other) {
      return difference(one.orElse(null), other.orElse(null));
    }
    return sent.getClass().isArray() ? compareItems(sent, received) : compareFields(sent, received);
  }

  private Optional<String> compareItems(Object sent, Object received) {
    int length = Array.getLength(sent);
    return length != Array.getLength(received) ? unlessEqual(" would arrive with another length")
        : first(IntStream.range(0, length).mapToObj(i -> at("[" + i + "]", Array.get(sent, i), Array.get(received, i))));
  }

  private Optional<String> compareFields(Object sent, Object received) {
    // Compilers and agents put a dollar sign in the names of their own fields, such as the delegate of a lazy Kotlin property.
    List<Field> fields = Stream.<Class<?>>iterate(sent.getClass(), Objects::nonNull, Class::getSuperclass)
        .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
        .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0 && !field.getName().contains("$")).toList();
    try {
      if (sent.getClass().getName().startsWith("java.") || !fields.stream().allMatch(Field::trySetAccessible)) {
        // Only equals can decide, and it has found a difference unless it compares identities.
        return sameValue(!(sent instanceof Enum) && sent.getClass().getMethod("equals", Object.class).getDeclaringClass() == Object.class);
      }
      for (Field field : fields) {
        Optional<String> difference = at("." + field.getName(), field.get(sent), field.get(received));
        if (difference.isPresent()) {
          return difference;
        }
      }
      return Optional.empty();
    } catch (ReflectiveOperationException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private Optional<String> at(String step, @Nullable Object sent, @Nullable Object received) {
    return difference(sent, received).map(difference -> step + difference);
  }

  private static boolean haveSameValue(Number one, Number other) {
    return new BigDecimal(one.toString()).compareTo(new BigDecimal(other.toString())) == 0;
  }

  private static Optional<String> first(Stream<Optional<String>> differences) {
    return differences.flatMap(Optional::stream).findFirst();
  }

  private Optional<String> sameValue(boolean isSame) {
    return isSame ? Optional.empty() : unlessEqual(" would arrive with another value");
  }

  private Optional<String> unlessEqual(String difference) {
    return isWithinEqualValue ? Optional.empty() : Optional.of(difference);
  }

  private static String otherType(@Nullable Object sent, @Nullable Object received) {
    return " would arrive as " + typeName(received) + " instead of " + typeName(sent);
  }

  private static String typeName(@Nullable Object value) {
    return value == null ? "null" : value.getClass().getTypeName();
  }
}
