package dev.agwp.server.job.bulk;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import com.fasterxml.jackson.core.JsonParser;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.message.ChangeJobsRequest;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.spec.Contract;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Refuses fields that changeJobs does not know, which all other operations ignore: a filter with a typing error would cancel a whole queue. */
public final class UnknownFields implements ReaderInterceptor {
  private final List<String> known;

  public UnknownFields(Contract contract) {
    known = contract.schema("ChangeJobsRequest").path("properties").propertyStream().map(Map.Entry::getKey).toList();
  }

  @Override
  public Object aroundReadFrom(ReaderInterceptorContext body) throws IOException {
    if (body.getType() != ChangeJobsRequest.class || !body.getMediaType().isCompatible(MediaType.APPLICATION_JSON_TYPE)) {
      return body.proceed();
    }
    byte[] bytes = body.getInputStream().readAllBytes();
    body.setInputStream(new ByteArrayInputStream(bytes));
    Object request = body.proceed();
    try (JsonParser fields = Json.MAPPER.createParser(bytes)) {
      fields.nextToken();
      for (String name = fields.nextFieldName(); name != null; name = fields.nextFieldName()) {
        if (!known.contains(name)) {
          throw new ApiException(INVALID_ARGUMENT, "the request has no field " + Quoted.text(name) + "; valid fields: " + String.join(", ", known));
        }
        fields.nextToken();
        fields.skipChildren();
      }
    }
    return request;
  }
}
