package dev.agwp.spring;

import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.JobTypeWithResult;
import dev.agwp.sdk.Outcome;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/** A method with {@link AgwpHandler}. An invalid declaration causes an {@link IllegalStateException} that names the method. */
final class HandlerMethod {
  private final Object bean;
  private final Class<?> beanClass;
  private final Method method;
  private final Method invocable;

  /** Takes the bean as other beans see it, which may be a proxy, and the class behind that proxy. */
  HandlerMethod(Object bean, Class<?> beanClass, Method method) {
    this.bean = bean;
    this.beanClass = beanClass;
    this.method = method;
    checkSignature();
    invocable = AopUtils.isJdkDynamicProxy(bean) ? interfaceMethod() : method;
    ReflectionUtils.makeAccessible(invocable);
  }

  private Method interfaceMethod() {
    return Stream.of(bean.getClass().getInterfaces()).flatMap(type -> Stream.of(type.getMethods()))
        .filter(candidate -> AopUtils.getMostSpecificMethod(candidate, beanClass).equals(method)).findFirst()
        .orElseThrow(() -> new IllegalStateException(this + " must be declared in an interface of its bean, because the bean has a JDK proxy"));
  }

  private void checkSignature() {
    int modifiers = method.getModifiers();
    require(!Modifier.isPrivate(modifiers) && !Modifier.isStatic(modifiers), "must not be private or static");
    require(!Modifier.isFinal(modifiers) || !AopUtils.isCglibProxy(bean), "must not be final, because its bean has a proxy");
    require(!AsynchronousTypes.includes(ResolvableType.forMethodReturnType(method, beanClass).toClass())
        && !KotlinDetector.isSuspendingFunction(method) && !AnnotatedElementUtils.hasAnnotation(method, Async.class)
        && !AnnotatedElementUtils.hasAnnotation(beanClass, Async.class),
        "must finish its work before it returns, so it cannot be @Async, suspend, or return a future or a reactive type");
    Class<?>[] parameters = method.getParameterTypes();
    require((parameters.length == 1 || (parameters.length == 2 && parameters[1] == ClaimedJob.class)) && parameters[0] != ClaimedJob.class,
        "must take the payload, optionally followed by a ClaimedJob");
  }

  /** Registers this method for a job type from {@link #selectJobType}. */
  // The casts are safe because the signature is checked against the bean's type arguments. NullAway cannot see that the result is nullable.
  @SuppressWarnings({"unchecked", "NullAway"})
  void register(JobRouter router, JobTypeBean type) {
    if (!(type.instance() instanceof JobTypeWithResult<?, ?> withResult)) {
      router.handle((JobType<Object>) type.instance(), this::invoke);
    } else if (method.getReturnType() == Outcome.class) {
      router.handleOutcome(withResult, (payload, job) -> (Outcome) Objects.requireNonNull(invoke(payload, job), "the handler returned no outcome"));
    } else {
      ResolvableType returned = ResolvableType.forMethodReturnType(method, beanClass);
      require(type.resultType().isAssignableFrom(returned),
          "returns " + returned + ", but the job type " + type.name() + " has the result " + type.resultType());
      router.handle((JobTypeWithResult<Object, @Nullable Object>) withResult, this::invoke);
    }
  }

  /** Selects the job type that the annotation names, or else the one that has this method's payload type. */
  JobTypeBean selectJobType(List<JobTypeBean> types) {
    String name = Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, AgwpHandler.class)).value();
    ResolvableType payload = ResolvableType.forMethodParameter(method, 0, beanClass);
    List<JobTypeBean> matches = types.stream()
        .filter(type -> name.isEmpty() ? payload.toClass().equals(type.payloadType().resolve()) : name.equals(type.name())).toList();
    require(!matches.isEmpty(),
        "needs a JobType bean " + (name.isEmpty() ? "with the payload " + payload : "named " + name) + "; the job types are " + types);
    require(matches.size() == 1, "matches the job types " + matches + "; specify one, as in @AgwpHandler(\"" + matches.get(0).name() + "\")");
    JobTypeBean type = matches.get(0);
    require(type.payloadType().resolve() != null, "needs the bean " + type.name() + " to be declared with its payload, as in JobType<Invoice>");
    require(payload.toClass().isAssignableFrom(type.payloadType().toClass()),
        "takes " + payload + ", but the job type " + type.name() + " has the payload " + type.payloadType());
    return type;
  }

  private @Nullable Object invoke(Object payload, ClaimedJob job) throws Exception {
    try {
      Object returned = method.getParameterCount() == 1 ? invocable.invoke(bean, payload) : invocable.invoke(bean, payload, job);
      if (returned != null && AsynchronousTypes.includes(returned.getClass())) {
        throw new IllegalStateException(this + " returned a " + returned.getClass().getName() + "; it must finish its work and return the result");
      }
      return returned;
    } catch (InvocationTargetException wrapper) {
      ReflectionUtils.rethrowException(wrapper.getTargetException());
      throw wrapper;
    }
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalStateException(this + " " + problem);
    }
  }

  @Override
  public String toString() {
    return "@AgwpHandler " + beanClass.getSimpleName() + "." + method.getName();
  }
}
