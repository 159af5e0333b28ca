package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.List;

/**
 * The server applied the request without fields that it does not know. Do not retry the call; upgrade the server. The code is
 * {@code unimplemented}, the reason is {@code ignored_fields}, and the status is that of the successful response.
 */
@NullMarked
public final class IgnoredFieldsException extends AgwpException {
  private static final long serialVersionUID = 1;

  private final String[] fields;
  private final transient @Nullable Object result;

  IgnoredFieldsException(Refusal refusal, List<String> fields, Object result) {
    super(refusal, null);
    this.fields = fields.toArray(String[]::new);
    this.result = result;
  }

  /** The ignored fields and query parameters, such as {@code jobs[0].timezone}. A last item {@code ...} stands for more. */
  public List<String> fields() {
    return List.of(fields);
  }

  /** The operation's response, such as a {@code Job} or an {@code EnqueueJobsResponse}. Null only if this exception was deserialized. */
  public @Nullable Object result() {
    return result;
  }
}
