package dev.agwp.server.http;

import dev.agwp.server.request.RequestContext;
import jakarta.annotation.Nullable;
import java.util.function.Function;
import org.glassfish.jersey.inject.hk2.AbstractBinder;
import org.glassfish.jersey.server.ContainerRequest;
import org.glassfish.jersey.server.model.Parameter;
import org.glassfish.jersey.server.spi.internal.ValueParamProvider;

/** Supplies the {@link RequestContext} parameter of resource methods. Ordinary injection would look it up in Jersey's container on every call. */
final class RequestContextProvider extends AbstractBinder implements ValueParamProvider {
  @Override
  protected void configure() {
    bind(this).to(ValueParamProvider.class);
  }

  @Nullable
  @Override
  public Function<ContainerRequest, ?> getValueProvider(Parameter parameter) {
    return parameter.getRawType() == RequestContext.class ? RequestContext::of : null;
  }

  @Override
  public PriorityType getPriority() {
    return Priority.HIGH;
  }
}
