package dev.agwp.app.serve;

import dev.agwp.sdk.worker.DurationOption;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.webhook.Destinations;
import dev.agwp.server.webhook.Network;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of {@code serve} for webhook delivery. */
final class WebhookOptions {
  private static final Duration TIMEOUT_MAX = Duration.ofMinutes(5);

  @Option(names = "--webhook-host", paramLabel = "HOST", split = ",",
      description = "Allow webhooks to these hosts, such as ci.example or *.ci.example, over https and at public addresses (default: none, so no "
          + "webhooks are sent).")
  private List<String> hosts = List.of();

  @Option(names = "--webhook-network", paramLabel = "CIDR", split = ",",
      description = "Also allow the hosts of --webhook-host at addresses in these networks, such as the private 10.1.0.0/16, over http or https "
          + "(default: none).")
  private List<String> networks = List.of();

  @Option(names = "--webhook-timeout", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Time that a receiver has to respond to one event before it is retried, 1s..5m (default: 10s).")
  private Duration timeout = Destinations.DEFAULT_TIMEOUT;

  Destinations destinations(CommandLine command) {
    if (timeout.compareTo(TIMEOUT_MAX) > 0) {
      throw new ParameterException(command, "--webhook-timeout must be 1s..5m, got " + DurationOption.format(timeout));
    }
    if (hosts.isEmpty() ? !networks.isEmpty() : !hosts.stream().allMatch(each -> each.matches("[\\w.*-]+|\\[[\\w:]+]"))) {
      throw new ParameterException(command, "--webhook-host must name hosts, such as ci.example, without a scheme, a port or a path");
    }
    try {
      return new Destinations(new NamePatterns(hosts.stream().map(each -> each.toLowerCase(Locale.ROOT)).toList()),
          networks.stream().map(Network::parse).toList(), timeout);
    } catch (IllegalArgumentException noNetwork) {
      throw new ParameterException(command, "--webhook-network " + noNetwork.getMessage());
    }
  }
}
