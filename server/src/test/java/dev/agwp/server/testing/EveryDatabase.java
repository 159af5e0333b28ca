package dev.agwp.server.testing;

import dev.agwp.testing.CiTier;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * A test that runs on SQLite and on a real PostgreSQL, each time with an empty {@link TestDatabase} of its own; with {@code -Ddatabase=sqlite} or
 * {@code -Ddatabase=postgresql} on that one alone. The default tier uses PostgreSQL only in the packages where the two databases differ most.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest(name = "{0}")
@ArgumentsSource(EveryDatabase.Databases.class)
public @interface EveryDatabase {

  final class Databases implements ArgumentsProvider {
    private static final Map<String, Supplier<TestDatabase>> ALL =
        new TreeMap<>(Map.of("sqlite", TestDatabase::sqlite, "postgresql", TestDatabase::postgresql));
    private static final Set<String> ON_POSTGRESQL_IN_EVERY_TIER = Set.of("audit", "job", "lease", "queue", "storage");

    @Override
    public Stream<Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
      String only = System.getProperty("database", usesPostgresql(context.getRequiredTestClass()) ? null : "sqlite");
      if (only != null && !ALL.containsKey(only)) {
        throw new IllegalArgumentException("-Ddatabase must be one of " + ALL.keySet() + ", got " + only);
      }
      return ALL.entrySet().stream().filter(each -> only == null || each.getKey().equals(only)).map(each -> Arguments.of(each.getValue().get()));
    }

    private static boolean usesPostgresql(Class<?> test) {
      return CiTier.ENABLED || ON_POSTGRESQL_IN_EVERY_TIER.contains(test.getPackageName().replace("dev.agwp.server.", ""));
    }
  }
}
