package dev.agwp.sdk.nullness;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * In the annotated class or package, a type excludes null unless it is {@link Nullable}.
 *
 * <p>The meaning is that of JSpecify's annotation, and NullAway recognizes both by their simple name. The Kotlin compiler enforces JSpecify's and
 * ignores this one, so Kotlin code that was written for a release without nullness annotations still compiles.
 */
@Documented
@Target({ElementType.PACKAGE, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface NullMarked {
}
