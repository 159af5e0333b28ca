package dev.agwp.server.request;

import static java.util.Objects.requireNonNull;

import dev.agwp.server.caller.Caller;
import jakarta.annotation.Nullable;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.util.function.BooleanSupplier;

/** The state of one request, apart from its arguments. Every generated resource method receives it as the first parameter. */
public final class RequestContext {
  /** The request property in which filters find the context. */
  public static final String PROPERTY = "agwp.context";

  private final Client client;
  private final Deadline deadline;
  private final RequestMemory memory;
  @Nullable
  private ContainerRequestContext http;
  @Nullable
  private Caller caller;
  private BooleanSupplier credentialExpired = () -> false;

  public RequestContext(Client client, Deadline deadline, RequestMemory memory) {
    this.client = client;
    this.deadline = deadline;
    this.memory = memory;
  }

  /** Returns the context of a request that Jersey is processing. */
  public static RequestContext of(ContainerRequestContext request) {
    RequestContext context = (RequestContext) request.getProperty(PROPERTY);
    context.http = request;
    return context;
  }

  /**
   * Sets the caller.
   *
   * @param credentialExpired checks whether the credential has become invalid while a long poll waits
   */
  public void authenticate(Caller authenticated, BooleanSupplier credentialExpired) {
    this.caller = authenticated;
    this.credentialExpired = credentialExpired;
  }

  /** The authenticated caller. Only operations of the contract have one. */
  public Caller caller() {
    return requireNonNull(caller, "the request is not authenticated");
  }

  public Client client() {
    return client;
  }

  /** Pass this to every transaction of the request. */
  public Deadline deadline() {
    return deadline;
  }

  public RequestMemory memory() {
    return memory;
  }

  /** The request's headers and properties. */
  public ContainerRequestContext http() {
    return requireNonNull(http, "Jersey has not received the request");
  }

  /** Whether a long poll must end without a result, because the client has disconnected or its credential has expired. */
  public boolean isAbandoned() {
    return client.hasDisconnected() || credentialExpired.getAsBoolean();
  }
}
