package dev.agwp.server.http.connection;

import jakarta.ws.rs.container.ContainerRequestContext;
import java.net.InetAddress;
import java.util.function.BooleanSupplier;
import org.glassfish.grizzly.Connection;

/** The connection a request came on, as far as one can know whether somebody still listens at its other end. */
public final class ClientConnection {
  public static final String PROPERTY = "agwp.connection";

  private ClientConnection() {}

  /** Where the request comes from: its caller, or the proxy before this server. */
  public static InetAddress address(ContainerRequestContext request) {
    return OpenConnection.of((Connection<?>) request.getProperty(PROPERTY)).address();
  }

  /** Tells, whenever and by whichever thread it is asked, whether the caller of this request has closed its connection before its answer. */
  public static BooleanSupplier gone(ContainerRequestContext request) {
    OpenConnection client = OpenConnection.of((Connection<?>) request.getProperty(PROPERTY));
    long number = client.requests();
    return () -> !client.connection().isOpen() || client.hasLeftDuring(number);
  }

  /** Tells, whenever asked, whether the caller has yet to take some of what was written to it. */
  public static BooleanSupplier behind(ContainerRequestContext request) {
    OpenConnection client = OpenConnection.of((Connection<?>) request.getProperty(PROPERTY));
    return () -> client.unread().bytes() > 0;
  }
}
