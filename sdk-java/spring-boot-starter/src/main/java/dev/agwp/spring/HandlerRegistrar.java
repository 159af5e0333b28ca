package dev.agwp.spring;

import dev.agwp.sdk.JobMiddleware;
import dev.agwp.sdk.JobRouter;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.aop.SpringProxy;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils.MethodFilter;

/** Adds the middleware beans and the {@link AgwpHandler} methods to the router, once all beans have their proxies. */
final class HandlerRegistrar implements SmartInitializingSingleton {
  private static final MethodFilter IS_HANDLER = method -> AnnotatedElementUtils.hasAnnotation(method, AgwpHandler.class);

  private final ConfigurableListableBeanFactory beans;
  private final JobRouter router;

  HandlerRegistrar(ConfigurableListableBeanFactory beans, JobRouter router) {
    this.beans = beans;
    this.router = router;
  }

  @Override
  public void afterSingletonsInstantiated() {
    beans.getBeanProvider(JobMiddleware.class).orderedStream().forEach(router::use);
    List<JobTypeBean> types = JobTypeBean.findAll(beans);
    Map<List<String>, HandlerMethod> registered = new HashMap<>();
    for (HandlerMethod handler : Stream.of(beans.getBeanNamesForType(Object.class)).flatMap(this::handlersOf).toList()) {
      JobTypeBean type = handler.selectJobType(types);
      HandlerMethod other = registered.putIfAbsent(type.route(), handler);
      if (other != null) {
        throw new IllegalStateException(other + " and " + handler + " both handle the job type " + String.join("/", type.route()));
      }
      handler.register(router, type);
    }
  }

  private Stream<HandlerMethod> handlersOf(String beanName) {
    Class<?> target = ScopedProxyUtils.isScopedTarget(beanName) ? null : AutoProxyUtils.determineTargetClass(beans, beanName);
    if (target == null) {
      return Stream.empty();
    }
    // An explicit ProxyFactory leaves no record of its target in the bean's definition.
    Object singleton = beans.getSingleton(beanName);
    Class<?> beanClass = ClassUtils.getUserClass(singleton instanceof SpringProxy ? AopProxyUtils.ultimateTargetClass(singleton) : target);
    return MethodIntrospector.selectMethods(beanClass, IS_HANDLER).stream().sorted(Comparator.comparing(Method::toString))
        .map(method -> new HandlerMethod(beans.getBean(beanName), beanClass, method));
  }
}
