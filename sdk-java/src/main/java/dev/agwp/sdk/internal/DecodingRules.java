package dev.agwp.sdk.internal;

import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.util.Arrays;
import java.util.stream.Collectors;

/** The rules by which a typed value arrives unchanged or not at all, and the messages of their errors. Public only for the Kotlin SDK. */
public final class DecodingRules {
  private DecodingRules() {}

  /** JSON does not fit its type. The message contains no value. */
  public static final class Mismatch extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    /** Creates the exception. The message must not contain a value. */
    public Mismatch(String message) {
      super(message);
    }
  }

  /** A violation of these rules within Jackson, which adds the path. The message contains no value. */
  public static final class Violation extends MismatchedInputException {
    private static final long serialVersionUID = 1;

    /** Creates the exception. The message must not contain a value. */
    public Violation(String message) {
      super(null, message);
    }
  }

  /** Makes the mapper reject conversions between kinds of JSON values, and returns it. */
  public static ObjectMapper apply(ObjectMapper mapper) {
    return mapper.enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES, DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS,
        DeserializationFeature.FAIL_ON_INVALID_SUBTYPE)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT, DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
        .registerModule(new SimpleModule("agwp-exact-scalars").setDeserializerModifier(new ExactScalar.Modifier()));
  }

  /** Returns the path of a decoding error and what was expected there. Jackson's own messages, and those of constructors, can contain values. */
  public static String describe(String root, Throwable failed) {
    if (failed instanceof Mismatch) {
      return String.valueOf(failed.getMessage());
    }
    Throwable error = unwrap(failed);
    return path(root, error) + ": " + problem(error);
  }

  /** Like {@link #describe}, for an encoding error. */
  public static String describeUnwritable(String root, Throwable failed) {
    if (failed instanceof Mismatch) {
      return String.valueOf(failed.getMessage());
    }
    Throwable error = unwrap(failed);
    String why = error instanceof InvalidDefinitionException type ? type.getOriginalMessage() : origin(error);
    return path(root, error) + " cannot be written as JSON: " + why;
  }

  /** ObjectMapper.convertValue wraps its errors. */
  private static Throwable unwrap(Throwable failed) {
    return failed instanceof IllegalArgumentException && failed.getCause() instanceof JsonMappingException cause ? cause : failed;
  }

  private static String path(String root, Throwable error) {
    if (!(error instanceof JsonMappingException located)) {
      return root;
    }
    // The path of a cyclic value is as long as the stack is deep.
    return located.getPath().stream().limit(64).map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
        .collect(Collectors.joining("", root, ""));
  }

  private static String problem(Throwable error) {
    if (error instanceof Violation || error instanceof InvalidDefinitionException) {
      return ((JsonMappingException) error).getOriginalMessage();
    }
    if (error instanceof UnrecognizedPropertyException) {
      return "unknown field";
    }
    if (error instanceof InvalidTypeIdException subtype && subtype.getBaseType() != null) {
      return "expected a known subtype of " + subtype.getBaseType().getRawClass().getSimpleName();
    }
    if (error instanceof MismatchedInputException mismatch) {
      return mismatch.getTargetType() == null ? "is missing or has another type" : "expected " + mismatch.getTargetType().getSimpleName();
    }
    if ((error instanceof InputCoercionException ? error : error.getCause()) instanceof InputCoercionException overflow) {
      return "is out of the range of " + overflow.getTargetType().getSimpleName();
    }
    return "rejected with " + origin(error);
  }

  /** Returns the class of the underlying exception and the code that threw it, in place of its message. */
  private static String origin(Throwable error) {
    Throwable cause = error instanceof JsonMappingException && error.getCause() != null ? error.getCause() : error;
    return cause.getClass().getSimpleName() + Arrays.stream(cause.getStackTrace()).filter(frame -> !frame.getClassName().startsWith("java."))
        .findFirst().map(frame -> " at " + frame).orElse("");
  }
}
