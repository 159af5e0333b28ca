package dev.agwp.spring;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.WorkerListener;
import java.net.URI;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/** Defines the starter's beans. An application's own client, router or outbox replaces the default one. */
@AutoConfiguration(afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@EnableConfigurationProperties(AgwpProperties.class)
public final class AgwpAutoConfiguration {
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
    return properties.idempotentEnqueue() ? builder.build().withIdempotentEnqueue() : builder.build();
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
      Environment environment) {
    return new WorkerLifecycle(client, router, listener.getIfAvailable(() -> new WorkerListener() {}), properties.worker(),
        environment.getProperty("spring.application.name", "worker"));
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
