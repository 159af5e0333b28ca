package dev.agwp.server.http.connection;

import dev.agwp.server.http.connection.OpenConnection.What;
import dev.agwp.server.http.tls.ClientRecords;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.CloseListener;
import org.glassfish.grizzly.CloseType;
import org.glassfish.grizzly.Closeable;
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
  private static final Attribute<ClientRecords> RECORDS = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("agwp.records");

  private final Limits limits;
  private final AtomicLong heldBytes = new AtomicLong();

  public Handshakes(SSLEngineConfigurator engines, Limits limits) {
    super(engines);
    this.limits = limits;
  }

  /** Grizzly is given a record at a time, so that it is known which of them have data. */
  @Override
  public NextAction handleRead(FilterChainContext context) throws IOException {
    Buffer data = records(context.getConnection()).data(context.getMessage(), context.getMemoryManager(), record -> open(context, record));
    context.setMessage(data);
    return data.hasRemaining() ? context.getInvokeAction() : context.getStopAction();
  }

  private Buffer open(FilterChainContext context, Buffer record) throws IOException {
    SSLEngine engine = SSLUtils.getSSLEngine(context.getConnection());
    // In TLS 1.3 a client that has said its last may still read. Grizzly would keep all that it sends after that.
    if (engine != null && engine.isInboundDone()) {
      return null;
    }
    context.setMessage(record);
    return super.handleRead(context).type() == context.getInvokeAction().type() ? context.getMessage() : null;
  }

  private ClientRecords records(Connection<?> connection) {
    ClientRecords known = RECORDS.get(connection);
    if (known != null) {
      return known;
    }
    ClientRecords records = new ClientRecords(more -> heldBytes.addAndGet(more) <= limits.heldBytesMax() / 2);
    RECORDS.set(connection, records);
    connection.addCloseListener((CloseListener<Closeable, CloseType>) (closed, how) -> records.close());
    return records;
  }

  @Override
  @SuppressWarnings("rawtypes")
  protected void notifyHandshakeStart(Connection connection) {
    if (!records(connection).isEstablished()) {
      OpenConnection.of(connection).owes(What.HEAD, limits.head());
    }
  }

  /**
   * For what comes after the handshake: new keys of TLS 1.3, or an end, are answered with one record. A renegotiation takes more, for which Grizzly
   * would wait without a limit, on a thread that reads for all; and so do thousands of key updates in one record.
   */
  @Override
  protected Buffer doHandshakeSync(SSLConnectionContext tls, FilterChainContext context, Buffer none, long timeoutMs) throws IOException {
    // As Grizzly does to write: records must be sent in the order in which they were made.
    synchronized (context.getConnection()) {
      if (tls.getSslEngine().getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
        context.write(ClientRecords.compact(SSLUtils.handshakeWrap(context.getConnection(), tls, null), context.getMemoryManager()));
      }
    }
    if (SSLUtils.isHandshaking(tls.getSslEngine())) {
      throw new SSLException("renegotiation is not supported");
    }
    return null;
  }

  @Override
  protected void notifyHandshakeComplete(Connection<?> connection, SSLEngine engine) {
    if (records(connection).isEstablished()) {
      return;
    }
    records(connection).establish();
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
