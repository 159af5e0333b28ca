package dev.agwp.spring;

import java.util.Set;
import java.util.stream.Stream;
import org.springframework.core.ReactiveAdapterRegistry;

/** Recognizes futures and reactive types, whose work is unfinished or has not started when a handler returns them. */
final class AsynchronousTypes {
  /** Names, because the libraries are optional. Spring's registry knows most of these types only if Reactor is present. */
  private static final Set<String> SUPERTYPES = Set.of("java.util.concurrent.Future", "java.util.concurrent.CompletionStage",
      "java.util.concurrent.Flow$Publisher", "org.reactivestreams.Publisher", "kotlinx.coroutines.Job", "kotlinx.coroutines.flow.Flow");

  private static final ClassValue<Boolean> CACHE = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return SUPERTYPES.contains(type.getName()) || ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null
          || Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces())).anyMatch(AsynchronousTypes::includes);
    }
  };

  private AsynchronousTypes() {}

  static boolean includes(Class<?> type) {
    return CACHE.get(type);
  }
}
