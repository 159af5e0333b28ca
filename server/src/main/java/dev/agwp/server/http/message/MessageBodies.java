package dev.agwp.server.http.message;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonMappingException;
import dev.agwp.server.message.Job;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.spec.MalformedMessage;
import dev.agwp.spec.Transcoder;
import dev.agwp.spec.WireSchema;
import jakarta.annotation.Priority;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyReader;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;

/**
 * Reads and writes the generated messages as JSON and as Protobuf.
 *
 * <p>A request in Protobuf becomes the JSON it stands for first, so both formats pass the same strict checks.
 */
@Consumes({"application/json", "application/x-protobuf"})
@Produces({"application/json", "application/x-protobuf"})
@Priority(Priorities.USER + 1) // The last interceptor, because it does not proceed to the others.
public final class MessageBodies implements ReaderInterceptor, MessageBodyReader<Object>, MessageBodyWriter<Object> {
  /** Of a request in Protobuf. With all its lists full the largest has little more than half as many. */
  static final int FIELDS_MAX = 250_000;

  private static final Package MESSAGES = Job.class.getPackage();

  private final WireSchema wire;
  private final Transcoder transcoder;
  private final ProtobufWriter protobuf;
  private final FieldRules rules;

  public MessageBodies(WireSchema wire, FieldRules rules) {
    this.wire = wire;
    this.transcoder = new Transcoder(wire);
    this.protobuf = new ProtobufWriter(wire, Json.MAPPER);
    this.rules = rules;
  }

  /**
   * Reserves memory, parses the body and reports its unknown fields. A reader cannot do this, because it has no access to the request. Jersey
   * calls {@link #readFrom} instead if the body is empty.
   */
  @Override
  public Object aroundReadFrom(ReaderInterceptorContext body) throws IOException {
    if (!isMessage(body.getType())) {
      return body.proceed();
    }
    byte[] bytes = body.getInputStream().readAllBytes();
    int fields = Format.PROTOBUF.is(body.getMediaType()) ? transcoder.fields(body.getType().getSimpleName(), bytes) : 0;
    if (fields > FIELDS_MAX) {
      throw new ApiException(INVALID_ARGUMENT, "the body has more than " + FIELDS_MAX + " fields and items; no valid request has that many");
    }
    ((RequestContext) body.getProperty(RequestContext.PROPERTY)).memory().requireToParse(bytes, fields);
    return read(body.getType(), body.getMediaType(), bytes, UnknownInput.listener(body));
  }

  @Override
  public boolean isReadable(Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType) {
    return isMessage(type);
  }

  @Override
  public Object readFrom(Class<Object> type, Type genericType, Annotation[] annotations, MediaType mediaType,
      MultivaluedMap<String, String> headers, InputStream body) throws IOException {
    return read(type, mediaType, body.readAllBytes(), UnknownInput.Listener.NONE);
  }

  private Object read(Class<?> type, MediaType mediaType, byte[] bytes, UnknownInput.Listener unknownFields) throws IOException {
    String schema = type.getSimpleName();
    JsonParser parser = parser(schema, mediaType, bytes);
    if (Format.PROTOBUF.is(mediaType)) {
      UnknownProtobufFields.report(wire.message(schema), bytes, unknownFields);
    }
    try {
      return Json.read(new CheckedParser(parser, rules.of(type), unknownFields), type);
    } catch (JsonMappingException misfit) {
      throw rules.explain(schema, misfit, parser(schema, mediaType, bytes));
    }
  }

  private JsonParser parser(String schema, MediaType mediaType, byte[] bytes) throws IOException {
    return Format.PROTOBUF.is(mediaType) ? fromProtobuf(schema, bytes) : Json.parser(bytes);
  }

  private JsonParser fromProtobuf(String schema, byte[] bytes) {
    try {
      return transcoder.toTokens(schema, bytes);
    } catch (MalformedMessage malformed) {
      String field = malformed.field();
      ApiException refused = new ApiException(INVALID_ARGUMENT, malformed.getMessage());
      throw field.isEmpty() ? refused : refused.at(field);
    }
  }

  @Override
  public boolean isWriteable(Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType) {
    return isMessage(type);
  }

  @Override
  public void writeTo(Object message, Class<?> type, Type genericType, Annotation[] annotations, MediaType mediaType,
      MultivaluedMap<String, Object> headers, OutputStream body) throws IOException {
    byte[] bytes = bytes(message, Format.PROTOBUF.is(mediaType) ? Format.PROTOBUF : Format.JSON);
    Answer.length(headers, bytes);
    body.write(bytes);
  }

  byte[] bytes(Object message, Format format) throws IOException {
    return switch (format) {
      case JSON -> Json.MAPPER.writeValueAsBytes(message);
      case PROTOBUF -> protobuf.bytes(message).toByteArray();
    };
  }

  private static boolean isMessage(Class<?> type) {
    return MESSAGES.equals(type.getPackage());
  }
}
