package dev.agwp.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobFailedException;
import dev.agwp.sdk.JobMiddleware;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.JobTypeWithResult;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.RecordingClient;
import dev.agwp.sdk.TestJob;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Function;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.Async;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

final class HandlerTest {
  record Greeting(String name) {}

  record Sum(int left, int right) {}

  record Note(String text) {}

  private static final JobType<Greeting> GREET = JobType.of("work", Greeting.class).named("greet");
  private static final JobTypeWithResult<Sum, Integer> ADD = JobType.of("work", Sum.class).named("add").returning(int.class);
  private static final JobType<Note> NOTE = JobType.of("notes", Note.class);

  private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(AgwpAutoConfiguration.class))
      .withPropertyValues("agwp.worker.enabled=false").withBean(AgwpClient.class, RecordingClient::new).withUserConfiguration(Types.class);

  static class Types {
    @Bean
    JobType<Greeting> greet() {
      return GREET;
    }

    @Bean
    JobTypeWithResult<Sum, Integer> add() {
      return ADD;
    }

    @Bean
    JobType<Note> note() {
      return NOTE;
    }

    @Bean
    JobType<Note> memo() {
      return NOTE.named("memo");
    }

    @Bean
    JobType<?> unknown() {
      return NOTE.named("unknown");
    }
  }

  @Lazy
  static class Handlers {
    @AgwpHandler
    Outcome greet(Greeting greeting, ClaimedJob job) {
      return Outcome.passed(greeting.name() + " " + job.attempts());
    }

    @AgwpHandler
    int add(Sum sum) {
      return sum.left() + sum.right();
    }

    @AgwpHandler("note")
    void note(Note note) throws Exception {
      if (note.text().isEmpty()) {
        throw new JobFailedException("empty");
      }
    }
  }

  @Test
  void routes_each_job_type_to_its_method() {
    runner.withUserConfiguration(Handlers.class).run(context -> {
      JobRouter router = context.getBean(JobRouter.class);

      assertThat(router.queues()).containsExactly("notes", "work");
      assertThat(TestJob.of(GREET.request(new Greeting("Ada"))).run(router)).isEqualTo(Outcome.passed("Ada 1"));
      assertThat(TestJob.of(ADD.request(new Sum(2, 3))).run(router)).isEqualTo(Outcome.passed(null).withResult(Map.of("value", 5)));
      assertThat(TestJob.of(NOTE.request(new Note("a"))).run(router)).isEqualTo(Outcome.passed(null));
      assertThat(TestJob.of(NOTE.request(new Note(""))).run(router)).isEqualTo(Outcome.failed("empty"));
    });
  }

  static class OutcomeOfResult {
    @AgwpHandler
    Outcome add(Sum sum) {
      return sum.left() < 0 ? Outcome.failed("negative") : ADD.passed(sum.left() + sum.right());
    }
  }

  @Test
  void handler_of_a_declared_result_may_return_an_outcome() {
    runner.withUserConfiguration(OutcomeOfResult.class).run(context -> {
      assertThat(TestJob.of(ADD.request(new Sum(2, 3))).run(context.getBean(JobRouter.class))).isEqualTo(ADD.passed(5));
      assertThat(TestJob.of(ADD.request(new Sum(-2, 3))).run(context.getBean(JobRouter.class))).isEqualTo(Outcome.failed("negative"));
    });
  }

  static class Middleware {
    @Bean
    @Order(2)
    JobMiddleware inner() {
      return logging("inner ");
    }

    @Bean
    @Order(1)
    JobMiddleware outer() {
      return logging("outer ");
    }

    private static JobMiddleware logging(String text) {
      return (job, next) -> {
        job.log().print(text);
        return next.run(job);
      };
    }
  }

  @Test
  void middleware_beans_run_in_order() {
    runner.withUserConfiguration(Handlers.class, Middleware.class).run(context -> {
      TestJob job = TestJob.of(NOTE.request(new Note("a")));
      job.run(context.getBean(JobRouter.class));

      assertThat(job.log()).isEqualTo("outer inner ");
    });
  }

  static class Greeter implements Function<Greeting, String> {
    @AgwpHandler
    @Override
    public String apply(Greeting greeting) {
      return greeting.name();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void calls_the_handler_through_its_proxy(boolean subclass) {
    runner.withBean("greeter", Object.class, () -> proxy(new Greeter(), subclass))
        .run(context -> assertThat(TestJob.of(GREET.request(new Greeting("Ada"))).run(context.getBean(JobRouter.class)))
            .isEqualTo(Outcome.passed(null).withResult(Map.of("value", "advised Ada"))));
  }

  private static Object proxy(Object target, boolean subclass) {
    ProxyFactory factory = new ProxyFactory(target);
    factory.setProxyTargetClass(subclass);
    factory.addAdvice((MethodInterceptor) call -> call.getMethod().getName().equals("apply") ? "advised " + call.proceed() : call.proceed());
    return factory.getProxy();
  }

  static class NoPayload {
    @AgwpHandler
    void run(ClaimedJob job) {}
  }

  static class ExtraParameter {
    @AgwpHandler
    void run(Greeting greeting, String other) {}
  }

  static class Static {
    @AgwpHandler
    static void run(Greeting greeting) {}
  }

  static class Final {
    @AgwpHandler
    final void run(Greeting greeting) {}
  }

  static class NotInInterface implements Runnable {
    @AgwpHandler
    public void greet(Greeting greeting) {}

    @Override
    public void run() {}
  }

  static class ReturnsFuture {
    @AgwpHandler
    CompletableFuture<String> run(Greeting greeting) {
      return new CompletableFuture<>();
    }
  }

  static class ReturnsFlowPublisher {
    @AgwpHandler
    Flow.Publisher<String> run(Greeting greeting) {
      return subscriber -> {};
    }
  }

  abstract static class Returns<R> {
    private final R value;

    Returns(R value) {
      this.value = value;
    }

    @AgwpHandler
    R run(Greeting greeting) {
      return value;
    }
  }

  static class ReturnsPublisher extends Returns<Publisher<String>> {
    ReturnsPublisher() {
      super(Flux.empty());
    }
  }

  static class ReturnsMono extends Returns<Mono<String>> {
    ReturnsMono() {
      super(Mono.empty());
    }
  }

  static class ReturnsObject extends Returns<Object> {
    ReturnsObject(Object value) {
      super(value);
    }
  }

  static List<Object> asynchronousValues() {
    return List.of(Mono.empty(), Flux.just("a"), new SubmissionPublisher<String>(), new CompletableFuture<String>());
  }

  @ParameterizedTest
  @MethodSource("asynchronousValues")
  void asynchronous_value_returned_as_an_object_fails_the_attempt(Object value) {
    String message = "@AgwpHandler ReturnsObject.run returned a " + value.getClass().getName() + "; it must finish its work and return the result";

    runner.withBean(ReturnsObject.class, () -> new ReturnsObject(value))
        .run(context -> assertThatIllegalStateException()
            .isThrownBy(() -> context.getBean(JobRouter.class).run(TestJob.of(GREET.request(new Greeting("Ada"))).claimed())).withMessage(message));
  }

  static class Asynchronous {
    @AgwpHandler
    @Async
    void run(Greeting greeting) {}
  }

  static class NoJobType {
    @AgwpHandler
    void run(String text) {}
  }

  static class WrongName {
    @AgwpHandler("great")
    void run(Greeting greeting) {}
  }

  static class Ambiguous {
    @AgwpHandler
    void run(Note note) {}
  }

  static class WrongPayload {
    @AgwpHandler("greet")
    void run(Note note) {}
  }

  static class UndeclaredPayload {
    @AgwpHandler("unknown")
    void run(Note note) {}
  }

  static class WrongResult {
    @AgwpHandler
    String run(Sum sum) {
      return "5";
    }
  }

  static class Duplicate {
    @AgwpHandler
    void first(Greeting greeting) {}

    @AgwpHandler("greet")
    void second(Greeting greeting) {}
  }

  static List<Arguments> invalidHandlers() {
    String types = "; the job types are [greet (Greeting), note (Note), memo (Note), unknown (?), add (Sum)]";
    String synchronous = " must finish its work before it returns, so it cannot be @Async, suspend, or return a future or a reactive type";
    return List.of(
        arguments(new NoPayload(), "NoPayload.run must take the payload, optionally followed by a ClaimedJob"),
        arguments(new ExtraParameter(), "ExtraParameter.run must take the payload, optionally followed by a ClaimedJob"),
        arguments(new Static(), "Static.run must not be private or static"),
        arguments(proxy(new Final(), true), "Final.run must not be final, because its bean has a proxy"),
        arguments(proxy(new NotInInterface(), false),
            "NotInInterface.greet must be declared in an interface of its bean, because the bean has a JDK proxy"),
        arguments(new ReturnsFuture(), "ReturnsFuture.run" + synchronous),
        arguments(new ReturnsFlowPublisher(), "ReturnsFlowPublisher.run" + synchronous),
        arguments(new ReturnsPublisher(), "ReturnsPublisher.run" + synchronous),
        arguments(new ReturnsMono(), "ReturnsMono.run" + synchronous),
        arguments(new Asynchronous(), "Asynchronous.run" + synchronous),
        arguments(new NoJobType(), "NoJobType.run needs a JobType bean with the payload java.lang.String" + types),
        arguments(new WrongName(), "WrongName.run needs a JobType bean named great" + types),
        arguments(new Ambiguous(), "Ambiguous.run matches the job types [note (Note), memo (Note)]; specify one, as in @AgwpHandler(\"note\")"),
        arguments(new WrongPayload(), "WrongPayload.run takes Note, but the job type greet has the payload Greeting"),
        arguments(new UndeclaredPayload(), "UndeclaredPayload.run needs the bean unknown to be declared with its payload, as in JobType<Invoice>"),
        arguments(new WrongResult(), "WrongResult.run returns java.lang.String, but the job type add has the result java.lang.Integer"),
        arguments(new Duplicate(), "Duplicate.first and @AgwpHandler Duplicate.second both handle the job type work/greet"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("invalidHandlers")
  void invalid_handler_fails_startup(Object bean, String message) {
    runner.withBean("handler", Object.class, () -> bean).run(context -> {
      assertThat(context).hasFailed();
      assertThat(context.getStartupFailure().getMessage().replace(HandlerTest.class.getName() + "$", "")).isEqualTo("@AgwpHandler " + message);
    });
  }
}
