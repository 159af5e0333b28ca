package dev.agwp.server.http.message;

import dev.agwp.server.request.RequestContext;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.IOException;

/** What an operation says of its answer beside the message it returns: a status other than 200, a media type of its own. */
public final class Answer implements ContainerResponseFilter, WriterInterceptor {
  private static final String STATUS = "agwp.status";
  private static final String MEDIA_TYPE = "agwp.mediaType";
  private static final String TEXT = "agwp.text";
  private static final MediaType TEXT_TYPE = MediaType.TEXT_PLAIN_TYPE.withCharset("utf-8");
  private static final int OK = 200;

  public static void status(RequestContext context, int status) {
    context.http().setProperty(STATUS, status);
  }

  public static void mediaType(RequestContext context, String mediaType) {
    context.http().setProperty(MEDIA_TYPE, mediaType);
  }

  /** Sends these bytes as {@code text/plain} instead of the message that the operation returns. */
  public static void plainText(RequestContext context, byte[] text) {
    context.http().setProperty(TEXT, text);
  }

  /** Jersey counts only what fits its buffer, and Grizzly sends all else in chunks, also in HTTP/1.0, which has none (RFC 9112, 6.1). */
  static void length(MultivaluedMap<String, Object> headers, byte[] body) {
    headers.putSingle(HttpHeaders.CONTENT_LENGTH, body.length);
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (response.getStatus() != OK) {
      return;
    }
    if (request.getProperty(STATUS) instanceof Integer status) {
      response.setStatus(status);
    }
    if (request.getProperty(TEXT) instanceof byte[] text) {
      request.removeProperty(TEXT);
      response.setEntity(text, response.getEntityAnnotations(), TEXT_TYPE);
    }
    if (request.getProperty(MEDIA_TYPE) instanceof String mediaType) {
      response.getHeaders().putSingle(HttpHeaders.CONTENT_TYPE, MediaType.valueOf(mediaType));
      // The type is the worker's word: no browser is to run what it finds under it.
      response.getHeaders().putSingle("Content-Disposition", "attachment");
    }
  }

  /** Jersey keeps for good each type for which it has chosen a writer. The header stays as it is. */
  @Override
  public void aroundWriteTo(WriterInterceptorContext body) throws IOException {
    if (body.getEntity() instanceof byte[] && body.getProperty(MEDIA_TYPE) != null) {
      body.setMediaType(MediaType.APPLICATION_OCTET_STREAM_TYPE);
    }
    if (body.getEntity() instanceof byte[] bytes) {
      length(body.getHeaders(), bytes);
    }
    body.proceed();
  }
}
