package dev.agwp.server.http.grizzly;

import dev.agwp.server.http.grizzly.OpenConnection.What;
import dev.agwp.server.request.MemoryBudget;
import java.io.IOException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.IOEvent;
import org.glassfish.grizzly.ProcessorExecutor;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.filterchain.FilterChain;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.ssl.SSLBaseFilter;
import org.glassfish.grizzly.ssl.SSLConnectionContext;
import org.glassfish.grizzly.ssl.SSLEngineConfigurator;
import org.glassfish.grizzly.ssl.SSLUtils;

/** TLS for a listener: gives the handshake its turn and the time of a head, and learns from it who the client is. There is no second one. */
final class Handshakes extends SSLBaseFilter {
  private static final Attribute<ClientRecords> RECORDS = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("agwp.records");

  private final Limits limits;
  private final RecordMemory memory;
  private final WaitingHandshakes waiting;

  Handshakes(SSLEngineConfigurator engines, Limits limits, MemoryBudget budget, WaitingHandshakes waiting) {
    super(engines);
    this.limits = limits;
    this.waiting = waiting;
    memory = new RecordMemory(budget);
  }

  @Override
  public NextAction handleAccept(FilterChainContext context) throws IOException {
    waiting.expect(context.getConnection());
    return super.handleAccept(context);
  }

  /** Grizzly is given a record at a time, so that it is known which of them have data. */
  @Override
  public NextAction handleRead(FilterChainContext context) throws IOException {
    if (!RECORDS.isSet(context.getConnection())) {
      awaitTurn(context.getConnection(), context.getFilterChain());
    }
    Buffer data = RECORDS.get(context.getConnection()).data(context.getMessage(), record -> {
      context.setMessage(record);
      return super.handleRead(context).type() == context.getInvokeAction().type() ? context.getMessage() : null;
    });
    context.setMessage(data);
    return data.hasRemaining() ? context.getInvokeAction() : context.getStopAction();
  }

  /** The time that it waits is not its client's fault. */
  private void awaitTurn(Connection<?> connection, FilterChain filters) {
    RECORDS.set(connection, new ClientRecords(connection, memory));
    OpenConnection.of(connection).owes(What.HEAD, limits.idle());
    waiting.add(connection, () -> begin(connection, filters));
  }

  /** As a read of no bytes, so that Grizzly deals with a failure as in any other. */
  private void begin(Connection<?> connection, FilterChain filters) {
    OpenConnection.of(connection).owes(What.HEAD, limits.head());
    RECORDS.get(connection).haveTheirTurn();
    FilterChainContext read = filters.obtainFilterChainContext(connection, 0, filters.size(), filters.indexOf(this));
    read.setMessage(Buffers.EMPTY_BUFFER);
    read.getInternalContext().setIoEvent(IOEvent.READ);
    ProcessorExecutor.execute(read.getInternalContext());
  }

  /** Grizzly keeps the 25 KB of a connection's last record until it copies what cannot be sent at once. So it is given an empty buffer to copy. */
  @Override
  public NextAction handleWrite(FilterChainContext context) throws IOException {
    Connection<?> connection = context.getConnection();
    synchronized (connection) {
      NextAction next = super.handleWrite(context);
      COPY_CLONER.clone(connection, Buffers.EMPTY_BUFFER);
      return next;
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
        context.write(RECORDS.get(context.getConnection()).compact(SSLUtils.handshakeWrap(context.getConnection(), tls, null)));
      }
    }
    if (SSLUtils.isHandshaking(tls.getSslEngine())) {
      throw new SSLException("renegotiation is not supported");
    }
    return null;
  }

  @Override
  protected void notifyHandshakeComplete(Connection<?> connection, SSLEngine engine) {
    if (RECORDS.get(connection).isEstablished()) {
      return;
    }
    OpenConnection client = OpenConnection.of(connection);
    client.pays();
    X509Certificate certificate = certificate(engine.getSession());
    RECORDS.get(connection).establish(certificate != null);
    if (certificate == null) {
      return;
    }
    String principal = ClientCertificate.principal(certificate);
    if (principal == null || ClientCertificate.hasExpired(certificate)) {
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
