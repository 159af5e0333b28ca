package dev.agwp.server.http.connection;

import dev.agwp.server.http.connection.OpenConnection.What;
import dev.agwp.server.http.tls.WholeRecords;
import java.io.IOException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.ssl.SSLBaseFilter;
import org.glassfish.grizzly.ssl.SSLConnectionContext;
import org.glassfish.grizzly.ssl.SSLEngineConfigurator;
import org.glassfish.grizzly.ssl.SSLUtils;

/** TLS for a listener: gives the handshake the time of a head, and learns from it who the client is. There is no second one. */
public final class Handshakes extends SSLBaseFilter {
  /** Each is answered, whether its client reads or not. A client needs one after many gigabytes. */
  private static final int KEY_UPDATES_MAX = 32;
  /** The handshake, and what Grizzly takes for more of them. */
  private static final Attribute<Integer> BEGUN = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("agwp.handshakes", 0);

  private final Limits limits;

  public Handshakes(SSLEngineConfigurator engines, Limits limits) {
    super(engines);
    this.limits = limits;
  }

  @Override
  public NextAction handleRead(FilterChainContext context) throws IOException {
    SSLEngine engine = SSLUtils.getSSLEngine(context.getConnection());
    // In TLS 1.3 a client that has said its last may still read. Grizzly would keep all that it sends after that.
    if (engine != null && engine.isInboundDone()) {
      return context.getStopAction();
    }
    Buffer records = WholeRecords.with(context.getConnection(), context.getMessage());
    context.setMessage(records);
    return records.hasRemaining() ? super.handleRead(context) : context.getStopAction();
  }

  @Override
  @SuppressWarnings("rawtypes")
  protected void notifyHandshakeStart(Connection connection) {
    BEGUN.set(connection, BEGUN.get(connection) + 1);
    if (BEGUN.get(connection) == 1) {
      OpenConnection.of(connection).owes(What.HEAD, limits.head());
    }
  }

  /**
   * For what comes after the handshake: new keys of TLS 1.3, or an end, take one step. A renegotiation takes more, for which Grizzly would wait
   * without a limit, on a thread that reads for all.
   *
   * @return what has come behind it, which Grizzly would drop
   */
  @Override
  protected Buffer doHandshakeSync(SSLConnectionContext tls, FilterChainContext context, Buffer none, long timeoutMs) throws IOException {
    if (BEGUN.get(context.getConnection()) > 1 + KEY_UPDATES_MAX) {
      throw new SSLException("too many key updates");
    }
    doHandshakeStep(tls, context, none);
    if (SSLUtils.isHandshaking(tls.getSslEngine())) {
      throw new SSLException("renegotiation is not supported");
    }
    return context.getMessage();
  }

  @Override
  protected void notifyHandshakeComplete(Connection<?> connection, SSLEngine engine) {
    if (BEGUN.get(connection) > 1) {
      return;
    }
    OpenConnection client = OpenConnection.of(connection);
    client.pays();
    X509Certificate certificate = certificate(engine.getSession());
    if (certificate == null) {
      return;
    }
    String principal = ClientCertificate.principal(certificate);
    if (principal == null) {
      connection.terminateSilently();
    } else {
      client.isOf(principal);
    }
  }

  /** Null when the client sent none; the handshake has failed with one that cannot be verified. */
  private static X509Certificate certificate(SSLSession session) {
    try {
      return (X509Certificate) session.getPeerCertificates()[0];
    } catch (SSLPeerUnverifiedException none) {
      return null;
    }
  }
}
