package dev.agwp.server.http.grizzly;

import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.http.HttpContent;
import org.glassfish.grizzly.http.HttpHeader;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.ParsingResult;
import org.glassfish.grizzly.http.TransferEncoding;

/**
 * Bodies in chunks, read by {@link ChunkReader} and written by Grizzly. Grizzly's own reader refuses chunk extensions, and skips whatever
 * stands between the end of a chunk and that of its line.
 */
final class Chunks implements TransferEncoding {
  private static final String READER = "agwp.chunkReader";

  private final TransferEncoding grizzly;

  Chunks(TransferEncoding grizzly) {
    this.grizzly = grizzly;
  }

  @Override
  public boolean wantDecode(HttpHeader header) {
    return grizzly.wantDecode(header);
  }

  @Override
  public ParsingResult parsePacket(FilterChainContext context, HttpHeader header, Buffer input) {
    HttpRequestPacket request = (HttpRequestPacket) header;
    if (request.getAttribute(READER) == null) {
      request.setAttribute(READER, new ChunkReader());
    }
    ChunkReader reader = (ChunkReader) request.getAttribute(READER);
    Buffer data = reader.read(input);
    Buffer rest = input.hasRemaining() ? input.split(input.position()) : null;
    input.tryDispose();
    return ParsingResult.create(HttpContent.builder(header).content(data).last(reader.isAtEnd()).build(), rest);
  }

  @Override
  public boolean wantEncode(HttpHeader header) {
    return grizzly.wantEncode(header);
  }

  @Override
  public void prepareSerialize(FilterChainContext context, HttpHeader header, HttpContent content) {
    grizzly.prepareSerialize(context, header, content);
  }

  @Override
  public Buffer serializePacket(FilterChainContext context, HttpContent content) {
    return grizzly.serializePacket(context, content);
  }
}
