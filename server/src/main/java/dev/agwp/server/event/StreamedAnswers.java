package dev.agwp.server.event;

import dev.agwp.server.message.WatchEventsResponse;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.glassfish.jersey.server.CloseableService;

/** Makes a stream of the answer of watchEvents for who asks for one. The generated method can answer a message only; refusals stay JSON. */
@PreMatching
@Priority(Priorities.HEADER_DECORATOR)
public final class StreamedAnswers implements ContainerRequestFilter, ContainerResponseFilter {
  private static final String PROPERTY = "agwp.eventStream";

  @Inject
  private Provider<CloseableService> afterwards;

  static boolean isAsked(ContainerRequestContext request) {
    return request.getProperty(PROPERTY) != null;
  }

  static void goOnAs(ContainerRequestContext request, EventStream stream) {
    request.setProperty(PROPERTY, stream);
  }

  /** As the first of Accept: generated clients name all that the contract has, and want JSON. */
  @Override
  public void filter(ContainerRequestContext request) {
    if (request.getMethod().equals("GET") && request.getUriInfo().getPath(false).equals("v1/events")
        && String.valueOf(request.getHeaderString(HttpHeaders.ACCEPT)).toLowerCase(Locale.ROOT).startsWith(MediaType.SERVER_SENT_EVENTS)) {
      request.setProperty(PROPERTY, true);
      request.getHeaders().putSingle(HttpHeaders.ACCEPT, MediaType.APPLICATION_JSON);
    }
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (response.getEntity() instanceof WatchEventsResponse first && request.getProperty(PROPERTY) instanceof EventStream stream) {
      // Jersey keeps what it is to close for as long as the stream lasts, and must not keep the page with it.
      AtomicReference<WatchEventsResponse> page = new AtomicReference<>(first);
      // Once it has suspended the answer: one that another thread closes just before stays suspended for good.
      afterwards.get().add(() -> stream.beginWith(page.getAndSet(null)));
      response.setEntity(stream.output(), response.getEntityAnnotations(), MediaType.SERVER_SENT_EVENTS_TYPE);
      // Else nginx holds events back until its buffer is full.
      response.getHeaders().putSingle("X-Accel-Buffering", "no");
      response.getHeaders().putSingle("Connection", "close");
    }
  }
}
