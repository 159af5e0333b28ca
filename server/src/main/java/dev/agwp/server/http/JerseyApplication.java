package dev.agwp.server.http;

import dev.agwp.server.http.message.Answer;
import dev.agwp.server.http.message.FieldRules;
import dev.agwp.server.http.message.IgnoredFields;
import dev.agwp.server.http.message.MessageBodies;
import dev.agwp.server.http.message.Negotiation;
import dev.agwp.server.http.message.Problems;
import dev.agwp.server.http.message.UnknownInput;
import dev.agwp.spec.Contract;
import dev.agwp.spec.WireSchema;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.stream.Collectors;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;

/** The resources with their filters, codecs and error mappers. The HTTP server uses {@code problems} and {@code paths} for its own errors. */
public record JerseyApplication(ResourceConfig config, Problems problems, ServedPaths paths) {
  /** Creates the application from instances of resource classes and filters. */
  public static JerseyApplication of(Contract contract, MeterRegistry metrics, Collection<Object> resources) {
    FieldRules rules = new FieldRules(contract);
    MessageBodies bodies = new MessageBodies(WireSchema.of(contract), rules);
    Problems problems = new Problems(bodies, contract.version());
    ServedPaths paths = new ServedPaths(resources);
    ProblemMapper mapper = new ProblemMapper(problems, rules, paths);

    ResourceConfig config = new ResourceConfig();
    config.property(ServerProperties.WADL_FEATURE_DISABLE, true);
    config.property(ServerProperties.PROCESSING_RESPONSE_ERRORS_ENABLED, true);
    config.property(ServerProperties.RESPONSE_SET_STATUS_OVER_SEND_ERROR, true);
    // Made absolute, a Location would have the scheme and host that a proxy called, not its client.
    config.property(ServerProperties.LOCATION_HEADER_RELATIVE_URI_RESOLUTION_DISABLED, true);
    config.register(new RequestContextProvider());
    config.register(new Negotiation());
    config.register(new TimeParameters());
    config.register(new BooleanParameters());
    config.register(new RepeatedParameters(contract));
    config.register(new AllowedCalls(contract, rules));
    config.register(new Answer());
    config.register(new UnknownInput(contract, rules));
    config.register(new IgnoredFields());
    config.register(new RequestLog(
        metrics, contract.operations().stream().map(Contract.Operation::id).collect(Collectors.toSet())));
    config.register(bodies);
    config.register(mapper);
    config.register(new ProblemMapper.Violations(mapper));
    resources.forEach(config::register);
    return new JerseyApplication(config, problems, paths);
  }
}
