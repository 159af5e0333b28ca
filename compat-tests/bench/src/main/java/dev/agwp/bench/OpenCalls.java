package dev.agwp.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Thousands of small calls at once on one thread, each sent whether those before it are answered or not. */
final class OpenCalls implements AutoCloseable {
  /** The status of a call whose connection ended without an answer. */
  static final int NO_ANSWER = 0;

  private static final String END_OF_HEAD = "\r\n\r\n";
  private static final String LENGTH = "\r\nContent-Length: ";
  private static final int STATUS_AT = "HTTP/1.1 ".length();
  private static final int STATUS_DIGITS = 3;
  /** The server closes one after 75 s, and a call that is sent just then has no answer. */
  private static final long IDLE_NANOS_MAX = Duration.ofSeconds(60).toNanos();

  private final InetSocketAddress server;
  private final Selector selector = Selector.open();
  private final Deque<Line> idle = new ArrayDeque<>();
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(16 * 1024);
  private int open;

  /** Is told the answer, and may call again. */
  interface Answered {
    void with(int status, String answer) throws IOException;
  }

  private static final class Line {
    private final SocketChannel channel;
    private String read = "";
    /** Null while it is idle. */
    private Answered waits;
    private long answeredNanos;

    private Line(SocketChannel channel) {
      this.channel = channel;
    }
  }

  OpenCalls(URI server) throws IOException {
    this.server = new InetSocketAddress(server.getHost(), server.getPort());
  }

  void post(String path, String json, Answered answered) throws IOException {
    send("POST " + path + " HTTP/1.1\r\nHost: a\r\nContent-Type: application/json" + LENGTH + json.length() + END_OF_HEAD + json, answered);
  }

  void get(String path, Answered answered) throws IOException {
    send("GET " + path + " HTTP/1.1\r\nHost: a" + END_OF_HEAD, answered);
  }

  /** How many calls are not answered yet. */
  int open() {
    return open;
  }

  private void send(String request, Answered answered) throws IOException {
    while (!idle.isEmpty() && System.nanoTime() - idle.peekLast().answeredNanos > IDLE_NANOS_MAX) {
      idle.removeLast().channel.close();
    }
    Line line = idle.isEmpty() ? connect() : idle.pop();
    line.waits = answered;
    open++;
    // It is small, and the socket is empty.
    line.channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.ISO_8859_1)));
  }

  private Line connect() throws IOException {
    Line line = new Line(SocketChannel.open(server));
    line.channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false).register(selector, SelectionKey.OP_READ, line);
    return line;
  }

  /** Tells of the answers that have come, or come within a millisecond. */
  void listen() throws IOException {
    selector.select(1);
    for (SelectionKey key : selector.selectedKeys()) {
      if (key.isValid()) {
        read((Line) key.attachment());
      }
    }
    selector.selectedKeys().clear();
  }

  private void read(Line line) throws IOException {
    if (hasEnded(line)) {
      line.channel.close();
      idle.remove(line);
      tell(line, NO_ANSWER);
      return;
    }
    line.read += StandardCharsets.ISO_8859_1.decode(buffer.flip());
    int head = line.read.indexOf(END_OF_HEAD);
    if (head < 0 || line.read.length() < head + END_OF_HEAD.length() + length(line.read)) {
      return;
    }
    if (line.read.contains("\r\nConnection: close")) {
      line.channel.close();
    } else {
      line.answeredNanos = System.nanoTime();
      idle.push(line);
    }
    tell(line, Integer.parseInt(line.read, STATUS_AT, STATUS_AT + STATUS_DIGITS, 10));
  }

  private boolean hasEnded(Line line) {
    try {
      return line.channel.read(buffer.clear()) < 0;
    } catch (IOException reset) {
      return true;
    }
  }

  private static int length(String answer) throws IOException {
    int at = answer.indexOf(LENGTH);
    if (at < 0) {
      throw new IOException("an answer does not tell its length: " + answer);
    }
    return Integer.parseInt(answer, at + LENGTH.length(), answer.indexOf('\r', at + LENGTH.length()), 10);
  }

  private void tell(Line line, int status) throws IOException {
    Answered waits = line.waits;
    String answer = line.read;
    line.waits = null;
    line.read = "";
    if (waits != null) {
      open--;
      waits.with(status, answer);
    }
  }

  @Override
  public void close() throws IOException {
    for (SelectionKey key : selector.keys()) {
      key.channel().close();
    }
    selector.close();
  }
}
