package dev.agwp.spring;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.WorkerListener;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnNotWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Defines the starter's beans. An application's own client, router or outbox replaces the default one. */
@AutoConfiguration(afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@EnableConfigurationProperties(AgwpProperties.class)
public final class AgwpAutoConfiguration {
  private static final List<String> TEST_PACKAGES =
      List.of("org.junit.", "org.testng.", "io.cucumber.", "org.springframework.test.", "org.springframework.boot.test.");

  /** A bean of this type marks an application that has no web server. */
  record DedicatedWorker() {}

  @Bean
  @ConditionalOnMissingBean
  AgwpClient agwpClient(AgwpProperties properties) {
    URI server = properties.server();
    if (server == null) {
      throw new IllegalStateException("set agwp.server to the URL of the AGWP server, or define an AgwpClient bean");
    }
    AgwpClient.Builder builder = AgwpClient.builder(server).connectTimeout(properties.connectTimeout()).requestTimeout(properties.requestTimeout())
        .triesMax(properties.triesMax());
    if (properties.token() != null && !properties.token().isBlank()) {
      builder.token(properties.token());
    }
    if (properties.allowInsecureToken()) {
      builder.allowInsecureToken();
    }
    if (properties.caFile() != null) {
      builder.caFile(properties.caFile());
    }
    return builder.build().withIdempotentEnqueue(properties.idempotentEnqueue());
  }

  @Bean
  @ConditionalOnMissingBean
  JobRouter agwpRouter() {
    return new JobRouter();
  }

  @Bean
  HandlerRegistrar agwpHandlerRegistrar(ConfigurableListableBeanFactory beans, JobRouter router) {
    return new HandlerRegistrar(beans, router);
  }

  @Bean
  @ConditionalOnBooleanProperty(name = "agwp.worker.enabled", matchIfMissing = true)
  WorkerLifecycle agwpWorker(AgwpClient client, JobRouter router, ObjectProvider<WorkerListener> listener, AgwpProperties properties,
      Environment environment, ObjectProvider<DedicatedWorker> dedicated) {
    boolean exitOnFailure = Objects.requireNonNullElse(properties.worker().exitOnFailure(), dedicated.getIfAvailable() != null && !isStartedByTest());
    return new WorkerLifecycle(client, router, listener.getIfAvailable(() -> new WorkerListener() {}), properties.worker(),
        environment.getProperty("spring.application.name", "worker"), exitOnFailure);
  }

  @Bean
  @ConditionalOnNotWebApplication
  DedicatedWorker agwpDedicatedWorker() {
    return new DedicatedWorker();
  }

  /** Spring Boot's DevTools detects tests in the same way. */
  private static boolean isStartedByTest() {
    return StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> TEST_PACKAGES.stream().anyMatch(frame.getClassName()::startsWith)));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(TransactionSynchronizationManager.class)
  static class TransactionConfiguration {
    @Bean
    StepTransactionCheck agwpStepTransactionCheck() {
      return new StepTransactionCheck();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  static class HealthConfiguration {
    @Bean
    @ConditionalOnEnabledHealthIndicator("agwp")
    @ConditionalOnMissingBean(name = "agwpHealthIndicator")
    HealthIndicator agwpHealthIndicator(AgwpClient client, ObjectProvider<WorkerLifecycle> worker) {
      return new AgwpHealthIndicator(client, worker.getIfAvailable());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(JdbcTemplate.class)
  static class OutboxConfiguration {
    @Bean
    @ConditionalOnSingleCandidate(DataSource.class)
    @ConditionalOnMissingBean
    AgwpOutbox agwpOutbox(DataSource dataSource) {
      return new AgwpOutbox(dataSource);
    }
  }
}
