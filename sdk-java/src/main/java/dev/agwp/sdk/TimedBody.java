package dev.agwp.sdk;

import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.TimeUnit;

/** The body of an answer, if it is whole in time. The timeout of a request ends with the headers, and a silent connection would be read for ever. */
final class TimedBody implements BodySubscriber<byte[]> {
  private final BodySubscriber<byte[]> bytes = BodySubscribers.ofByteArray();
  private final CompletableFuture<byte[]> inTime;

  TimedBody(long leftNanos) {
    inTime = bytes.getBody().toCompletableFuture().copy().orTimeout(leftNanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public CompletionStage<byte[]> getBody() {
    return inTime;
  }

  @Override
  public void onSubscribe(Subscription connection) {
    bytes.onSubscribe(connection);
    inTime.exceptionally(late -> {
      connection.cancel();
      return null;
    });
  }

  @Override
  public void onNext(List<ByteBuffer> part) {
    bytes.onNext(part);
  }

  @Override
  public void onError(Throwable broken) {
    bytes.onError(broken);
  }

  @Override
  public void onComplete() {
    bytes.onComplete();
  }
}
