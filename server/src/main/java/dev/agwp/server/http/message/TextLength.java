package dev.agwp.server.http.message;

import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.constraints.Size;

/**
 * {@code minLength} and {@code maxLength} count code points, as JSON Schema has it. Hibernate Validator would count an emoji twice; it finds this
 * one in META-INF/services, and takes it for texts.
 */
public final class TextLength implements ConstraintValidator<Size, String> {
  private Size allowed;

  static int of(String text) {
    return text.codePointCount(0, text.length());
  }

  @Override
  public void initialize(Size size) {
    allowed = size;
  }

  @Override
  public boolean isValid(String text, ConstraintValidatorContext context) {
    return text == null || of(text) >= allowed.min() && of(text) <= allowed.max();
  }
}
