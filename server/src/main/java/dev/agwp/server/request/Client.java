package dev.agwp.server.request;

import jakarta.annotation.Nullable;
import java.net.InetAddress;

/** The other end of the connection on which a request arrived. Any thread may call these methods. */
public interface Client {
  /** The address of the caller, or of the proxy in front of this server. */
  InetAddress address();

  /** The principal of the verified client certificate, or null without one. */
  @Nullable
  String certificatePrincipal();

  /** Whether the client has closed the connection without waiting for the response. */
  boolean hasDisconnected();

  /** Whether the client has yet to read some of what was written to it. */
  boolean hasUnreadData();
}
