package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a released jar offers stays (ADR-0042). At a release, {@code target/offered.txt} becomes the next {@code released.txt}. */
final class ReleasedSurfaceTest {
  private static final Path CLASSES = Path.of("target/classes");

  @Test
  void what_the_released_jar_offers_is_offered_with_the_same_types() throws IOException, ClassNotFoundException {
    Set<String> offered = offered();
    Files.write(Path.of("target/offered.txt"), offered);

    assertThat(Files.readAllLines(Path.of("src/test/resources/released.txt"))).isNotEmpty().filteredOn(line -> !offered.contains(line)).isEmpty();
  }

  private static Set<String> offered() throws IOException, ClassNotFoundException {
    Set<String> offered = new TreeSet<>();
    for (Class<?> type : classes()) {
      if (Modifier.isPublic(type.getModifiers()) && isOurs(type)) {
        surfaceOf(type).forEach(line -> offered.add((type.getName() + ": " + line).replaceAll("dev\\.agwp\\.sdk\\.|java\\.(lang|util)\\.", "")));
      }
    }
    return offered;
  }

  /** All that the jar holds. */
  static List<Class<?>> classes() throws IOException, ClassNotFoundException {
    List<Class<?>> classes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(CLASSES)) {
      for (String file : files.map(each -> CLASSES.relativize(each).toString()).filter(name -> name.endsWith(".class")).toList()) {
        classes.add(Class.forName(file.replace(".class", "").replace(File.separatorChar, '.'), false, AgwpClient.class.getClassLoader()));
      }
    }
    return classes;
  }

  private static List<String> surfaceOf(Class<?> type) {
    List<String> lines = new ArrayList<>(List.of(Modifier.toString(type.getModifiers())));
    for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
      lines.add("is " + each.getName());
      Stream.of(each.getInterfaces()).forEach(implemented -> lines.add("is " + implemented.getName()));
      if (!isOurs(each)) {
        break;
      }
    }
    Stream.of(type.getConstructors()).forEach(constructor -> lines.add("new" + signatureOf(constructor)));
    Stream.of(type.getFields()).filter(field -> isOurs(field.getDeclaringClass()))
        .forEach(field -> lines.add(named(field, field.getGenericType())));
    Stream.of(type.getMethods()).filter(method -> !method.isSynthetic())
        .filter(method -> isOurs(method.getDeclaringClass()))
        .forEach(method -> lines.add(named(method, method.getGenericReturnType()) + signatureOf(method)));
    return lines;
  }

  // The stock calls grow with the contract, and nothing is promised of them.
  private static boolean isOurs(Class<?> type) {
    return type.getName().startsWith("dev.agwp.") && !type.getPackageName().endsWith(".stock");
  }

  private static String named(Member member, Type type) {
    return (Modifier.toString(member.getModifiers() & (Modifier.STATIC | Modifier.ABSTRACT)) + " " + type.getTypeName()).strip()
        + " " + member.getName();
  }

  private static String signatureOf(Executable called) {
    Type[] thrown = called.getGenericExceptionTypes();
    return "(" + namesOf(called.getGenericParameterTypes()) + ")" + (thrown.length == 0 ? "" : " throws " + namesOf(thrown));
  }

  private static String namesOf(Type[] types) {
    return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
  }
}
