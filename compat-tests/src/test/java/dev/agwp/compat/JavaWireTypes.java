package dev.agwp.compat;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The wire types of drivers.md. */
final class JavaWireTypes {
  enum Color {
    @JsonProperty("red")
    RED,
    @JsonProperty("green")
    GREEN,
    @JsonProperty("blue")
    BLUE
  }

  interface Payload<T> {
    T value();
  }

  record Inner(long n) {}

  record OfInteger(Long value) implements Payload<Long> {}

  record OfDouble(Double value) implements Payload<Double> {}

  record OfBoolean(Boolean value) implements Payload<Boolean> {}

  record OfString(String value) implements Payload<String> {}

  record OfEnum(Color value) implements Payload<Color> {}

  record OfTime(Instant value) implements Payload<Instant> {}

  record OfDuration(Duration value) implements Payload<Duration> {}

  record OfDecimal(@JsonFormat(shape = JsonFormat.Shape.STRING) BigDecimal value) {}

  @SuppressWarnings("ArrayRecordComponent") // The portable type of bytes is an array.
  record OfBytes(byte[] value) implements Payload<byte[]> {}

  record OfList(List<Long> value) implements Payload<List<Long>> {}

  record OfNested(Inner value) implements Payload<Inner> {}

  record OfOptional(Optional<String> value) implements Payload<Optional<String>> {}

  record Echo<T>(String text, T echo) {}

  record DecimalEcho(String text, @JsonFormat(shape = JsonFormat.Shape.STRING) BigDecimal echo) {}

  private final JobRouter router;
  private final String queue;

  JavaWireTypes(JobRouter router, String queue) {
    this.router = router;
    this.queue = queue;
  }

  void register() {
    echo("integer", OfInteger.class, String::valueOf);
    echo("double", OfDouble.class, String::valueOf);
    echo("boolean", OfBoolean.class, String::valueOf);
    echo("string", OfString.class, Function.identity());
    echo("enum", OfEnum.class, color -> color.name().toLowerCase(Locale.ROOT));
    echo("time", OfTime.class, time -> String.valueOf(time.toEpochMilli()));
    echo("duration", OfDuration.class, duration -> String.valueOf(duration.toMillis()));
    echo("bytes", OfBytes.class, HexFormat.of()::formatHex);
    echo("list", OfList.class, list -> list.stream().map(String::valueOf).collect(Collectors.joining(",")));
    echo("nested", OfNested.class, inner -> String.valueOf(inner.n()));
    echo("optional", OfOptional.class, text -> text.orElse("absent"));
    router.handle(JobType.of(queue, OfDecimal.class).named("decimal"),
        (payload, job) -> new DecimalEcho(payload.value().toPlainString(), payload.value()));
  }

  private <T, P extends Payload<T>> void echo(String name, Class<P> type, Function<T, String> text) {
    router.handle(JobType.of(queue, type).named(name), (payload, job) -> new Echo<>(text.apply(payload.value()), payload.value()));
  }
}
