package dev.agwp.server.http.grizzly;

import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import dev.agwp.server.request.Client;
import dev.agwp.server.request.MemoryBudget;
import dev.agwp.server.request.MemoryBudget.Reservation;
import dev.agwp.server.request.MemoryBudget.Use;
import dev.agwp.server.request.RequestMemory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.EmptyCompletionHandler;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.WriteResult;
import org.glassfish.grizzly.asyncqueue.WritableMessage;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.nio.transport.TCPNIOTransport;
import org.glassfish.grizzly.ssl.SSLUtils;

/** A client's connection: what the client is to send us by when, how much of a body has come, and who it is. */
public final class OpenConnection {
  private static final Attribute<OpenConnection> OF_CONNECTION =
      Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("agwp.openConnection");
  private static final Debt NONE = new Debt(What.NOTHING, 0);
  private static final Debt OVERDUE = new Debt(What.TOO_LATE, 0);
  private static final int DISCARDING_READS_MAX = 16;

  /** What a client owes us; TOO_LATE when its connection is being closed because it did not come. */
  enum What { NOTHING, HEAD, BODY, END, TOO_LATE }

  private record Debt(What what, long byNanos) {}

  private final Connection<?> connection;
  private final InetAddress address;
  // The thread that reads and the one that looks at the clock meet here: one of them gets the debt.
  private final AtomicReference<Debt> debt = new AtomicReference<>(NONE);
  private final Reservation bodyMemory;
  private final Reservation unreadMemory;
  private final AtomicInteger pendingFlushes = new AtomicInteger();
  private final Unread unread;
  private final LastRead lastRead;
  /** In blocks: an array that doubles would take twice of what is counted. */
  private ByteArrayBuilder body;
  private RequestHead head;
  private volatile String principal;
  private volatile boolean answering;
  private volatile boolean spare;
  private long requests;
  private long answersBegun;
  private boolean lostBytes;
  private volatile RequestMemory ofWaitingRequest;

  private OpenConnection(Connection<?> connection, MemoryBudget budget) {
    this.connection = connection;
    bodyMemory = budget.reserve(Use.INCOMING);
    unreadMemory = budget.reserveUnread();
    address = ((InetSocketAddress) connection.getPeerAddress()).getAddress();
    lastRead = new LastRead(budget);
    unread = new Unread(((NIOConnection) connection).getAsyncWriteQueue()::spaceInBytes, () -> SSLUtils.getSSLEngine(connection) != null);
  }

  static OpenConnection begin(Connection<?> connection, MemoryBudget budget) {
    OpenConnection client = new OpenConnection(connection, budget);
    OF_CONNECTION.set(connection, client);
    return client;
  }

  public static OpenConnection of(Connection<?> connection) {
    return OF_CONNECTION.get(connection);
  }

  Connection<?> connection() {
    return connection;
  }

  InetAddress address() {
    return address;
  }

  /** From now on, in place of what was owed before. */
  void owes(What what, Duration within) {
    debt.updateAndGet(before -> before == OVERDUE ? OVERDUE : new Debt(what, System.nanoTime() + within.toNanos()));
  }

  boolean owes(What what) {
    return debt.get().what() == what;
  }

  /** What was owed has come. False when it came too late. */
  boolean pays() {
    return debt.get() == NONE || debt.updateAndGet(before -> before == OVERDUE ? OVERDUE : NONE) == NONE;
  }

  /** Nothing that it sends is taken any more. */
  void giveUp() {
    debt.set(OVERDUE);
  }

  /** What is owed and did not come in time, told once; else NOTHING. */
  What overdue(long nowNanos) {
    Debt owed = debt.get();
    boolean late = owed != NONE && owed != OVERDUE && nowNanos - owed.byNanos() >= 0;
    return late && debt.compareAndSet(owed, OVERDUE) ? owed.what() : What.NOTHING;
  }

  /** The head of the request that is coming. */
  RequestHead head() {
    if (head == null) {
      head = new RequestHead();
    }
    return head;
  }

  /** Whether an answer to the head that is coming must have no body. */
  boolean asksForHeadersOnly() {
    return head != null && head.asksForHeadersOnly();
  }

  void forgetHead() {
    head = null;
  }

  /** Takes over a part of a body; answers how many bytes of it there are now. */
  int keep(Buffer part) {
    if (body == null) {
      body = new ByteArrayBuilder();
    }
    byte[] bytes = new byte[part.remaining()];
    part.get(bytes);
    body.write(bytes);
    bodyMemory.resize(body.size());
    return body.size();
  }

  byte[] takeBody() {
    byte[] whole = body.toByteArray();
    body = null;
    return whole;
  }

  void dropBody() {
    body = null;
  }

  /** What {@link #keep} has taken counts no longer: it is being worked on, or thrown away. */
  public void letGo() {
    bodyMemory.resize(0);
  }

  LastRead lastRead() {
    return lastRead;
  }

  /** The answers that the client has not taken. */
  public Unread unread() {
    return unread;
  }

  /** It has sent a request that is to be answered. */
  synchronized void asks() {
    answering = true;
    requests++;
  }

  /** How many it has sent, the one that is being answered among them. */
  public synchronized long requests() {
    return requests;
  }

  /** Before bytes of an answer are written. False when it must be the last, since bytes of a request behind it are lost. */
  synchronized boolean answerBegins() {
    answersBegun = requests;
    return !lostBytes;
  }

  /**
   * Whether the client has closed its end while the request with this number is being answered. Grizzly does not look then, so this reads from
   * the socket. Who has sent a request ahead loses it, is told {@code Connection: close}, and sends it again (RFC 9112, 9.3.2).
   */
  synchronized boolean hasLeftDuring(long request) {
    if (answersBegun >= request && !owes(What.TOO_LATE)) {
      // What comes now is its next request. After the beginning of a stream none is taken.
      return false;
    }
    try {
      SocketChannel channel = (SocketChannel) ((NIOConnection) connection).getChannel();
      int bytes = channel.read(ByteBuffer.allocate(1));
      lostBytes |= bytes > 0;
      // The end may lie behind the rest; and closed with that unread the connection would be reset, in the middle of the answer.
      for (int reads = 0; bytes > 0 && reads < DISCARDING_READS_MAX; reads++) {
        bytes = channel.read(ByteBuffer.allocate(Limits.HEAD_BYTES_MAX));
      }
      // Over TLS they are a record: as a rule the one with which a client ends, since none sends requests ahead.
      return bytes < 0 || lostBytes && SSLUtils.getSSLEngine(connection) != null;
    } catch (IOException reset) {
      return true;
    }
  }

  /**
   * Answers the request with this number in place of the thread that has it, unless that has begun to. The connection is closed then, so what that
   * thread writes later goes nowhere.
   */
  public synchronized void answerInstead(long request, Buffer answer) {
    if (answersBegun < request) {
      giveUp();
      connection.write(answer);
      connection.closeSilently();
    }
  }

  /** Its request has been answered, as far as that is in our hands. */
  public void isAnswered() {
    answering = false;
    if (countUnread() > 0) {
      pendingFlushes.incrementAndGet();
      // The write queue completes an empty write after everything before it. If the write fails, the connection is closed.
      NIOConnection socket = (NIOConnection) connection;
      ((TCPNIOTransport) socket.getTransport()).getAsyncQueueIO().getWriter().write(socket, Buffers.EMPTY_BUFFER, new EmptyCompletionHandler<>() {
        @Override
        public void completed(WriteResult<WritableMessage, SocketAddress> flushed) {
          if (pendingFlushes.decrementAndGet() == 0) {
            unreadMemory.resize(0);
          }
        }
      });
    }
  }

  /** Updates and returns the memory that is reserved for unread responses. */
  long countUnread() {
    long bytes = unread.heldBytes();
    unreadMemory.resize(bytes);
    return bytes;
  }

  /** Grizzly never finishes a long poll whose connection was reset, so the connection must return that request's memory. */
  public synchronized void releaseOnClose(RequestMemory memory) {
    if (!memory.isClosed()) {
      ofWaitingRequest = memory;
      if (unreadMemory.isClosed()) {
        memory.close();
      }
    }
  }

  /** Returns all memory of a closed connection. */
  void releaseMemory() {
    bodyMemory.close();
    unreadMemory.close();
    lastRead.close();
    RequestMemory waiting = ofWaitingRequest;
    if (waiting != null) {
      waiting.close();
    }
  }

  /** Whether no request of it is on its way or being answered. */
  boolean isBetweenRequests() {
    return !answering && owes(What.NOTHING);
  }

  /** Whether it waits for an answer, or has one to take. */
  boolean isBusy() {
    return answering || unread.bytes() > 0;
  }

  /** Whether it is one more than may be open: it has one request, which is refused unless it is of a supervisor or a holder. */
  public boolean isSpare() {
    return spare;
  }

  void takesSparePlace() {
    spare = true;
    owes(What.HEAD, Limits.SPARE_HEAD);
  }

  /** The client as the request that is being served sees it. */
  public Client forCurrentRequest() {
    long request = requests();
    return new Client() {
      @Override
      public InetAddress address() {
        return address;
      }

      @Override
      public String certificatePrincipal() {
        return principal;
      }

      @Override
      public boolean hasDisconnected() {
        return !connection.isOpen() || hasLeftDuring(request);
      }

      @Override
      public boolean hasUnreadData() {
        return unread.bytes() > 0;
      }
    };
  }

  void isOf(String name) {
    principal = name;
  }
}
