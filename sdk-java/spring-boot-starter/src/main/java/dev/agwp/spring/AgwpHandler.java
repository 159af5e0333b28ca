package dev.agwp.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a bean as the handler of a {@link dev.agwp.sdk.JobType} bean. The method takes the payload, optionally followed by a
 * {@link dev.agwp.sdk.ClaimedJob}. It returns nothing, the job's result or an {@link dev.agwp.sdk.Outcome}.
 *
 * <p>The worker calls the method through the bean's proxy, so annotations such as {@code @Transactional} apply.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface AgwpHandler {
  /** The name of the job type's bean. Defaults to the only job type whose payload type is the method's first parameter. */
  String value() default "";
}
