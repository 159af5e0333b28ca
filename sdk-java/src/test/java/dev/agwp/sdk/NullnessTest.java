package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The public API declares what may be null, for NullAway and for its reference pages. */
final class NullnessTest {
  private static final Path CLASSES = Path.of("target/classes");

  @Test
  void every_public_class_but_the_raw_calls_says_what_may_be_null() throws IOException, ClassNotFoundException {
    List<Class<?>> offered = classes().stream().filter(type -> Modifier.isPublic(type.getModifiers()) && !type.isAnnotation()).toList();

    assertThat(offered).contains(Job.class, Worker.Builder.class)
        .allSatisfy(type -> assertThat(isMarked(type)).as(type.getName()).isNotEqualTo(type.getPackageName().contains(".internal")));
  }

  @Test
  void a_field_of_a_message_may_be_null_just_where_the_contract_does_not_require_it() throws IOException, ClassNotFoundException {
    List<Method> getters = classes().stream().flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> method.isAnnotationPresent(JsonProperty.class) && method.getParameterCount() == 0).toList();

    assertThat(getters).isNotEmpty().allSatisfy(getter -> assertThat(isNullable(getter.getAnnotatedReturnType())).as(getter.toString())
        .isNotEqualTo(getter.getAnnotation(JsonProperty.class).required()));
  }

  @Test
  void a_value_in_a_payload_may_be_null() throws NoSuchMethodException {
    for (Method getter : List.of(Job.class.getMethod("getPayload"), Job.class.getMethod("getAdditionalProperties"),
        ClaimedJob.class.getMethod("payload"))) {
      assertThat(((AnnotatedParameterizedType) getter.getAnnotatedReturnType()).getAnnotatedActualTypeArguments())
          .extracting(NullnessTest::isNullable).as(getter.toString()).containsExactly(false, true);
    }
  }

  /** Every class of the SDK. */
  private static List<Class<?>> classes() throws IOException, ClassNotFoundException {
    List<Class<?>> classes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(CLASSES)) {
      for (String file : files.map(each -> CLASSES.relativize(each).toString()).filter(name -> name.endsWith(".class")).toList()) {
        classes.add(Class.forName(file.replace(".class", "").replace(File.separatorChar, '.'), false, AgwpClient.class.getClassLoader()));
      }
    }
    return classes;
  }

  private static boolean isMarked(Class<?> type) {
    return type.getNestHost().isAnnotationPresent(NullMarked.class) || type.getPackage().isAnnotationPresent(NullMarked.class);
  }

  private static boolean isNullable(AnnotatedType type) {
    return type.isAnnotationPresent(Nullable.class);
  }
}
