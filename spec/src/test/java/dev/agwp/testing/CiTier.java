package dev.agwp.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that a plain {@code mvn verify} leaves out, because it is slow or needs more than a JDK and Maven. It runs when the environment
 * variable {@code CI} is set, as in {@code .ci/run}, and with {@code -Dthorough}. CONTRIBUTING.md describes the tiers.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("ci")
public @interface CiTier {
  /** Whether this run includes the CI tier, for tests that run with more parameters there. */
  boolean ENABLED = Command.inCi() || Thorough.ASKED;
}
