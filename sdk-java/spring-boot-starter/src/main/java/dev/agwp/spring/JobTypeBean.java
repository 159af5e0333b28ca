package dev.agwp.spring;

import dev.agwp.sdk.JobType;
import dev.agwp.sdk.JobTypeWithResult;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;

/**
 * A bean of the type {@link JobType} or {@link JobTypeWithResult}.
 *
 * @param declaredType the type in the bean's definition, whose type arguments are the payload and the result
 */
record JobTypeBean(String name, Object instance, ResolvableType declaredType) {
  static List<JobTypeBean> findAll(ConfigurableListableBeanFactory beans) {
    return Stream.of(JobType.class, JobTypeWithResult.class).flatMap(type -> Stream.of(beans.getBeanNamesForType(type)))
        .filter(beans::containsBeanDefinition)
        .map(name -> new JobTypeBean(name, beans.getBean(name), declaredType(beans.getMergedBeanDefinition(name)))).toList();
  }

  private static ResolvableType declaredType(BeanDefinition definition) {
    Method factory = definition instanceof RootBeanDefinition root ? root.getResolvedFactoryMethod() : null;
    return factory == null ? definition.getResolvableType() : ResolvableType.forMethodReturnType(factory);
  }

  /** The queue, followed by the type's name if it has one. A router has one handler for each route. */
  List<String> route() {
    JobType<?> type = instance instanceof JobTypeWithResult<?, ?> withResult ? withResult.jobType() : (JobType<?>) instance;
    return Stream.concat(Stream.of(type.queue()), Stream.ofNullable(type.name())).toList();
  }

  ResolvableType payloadType() {
    return declaredType.getGeneric(0);
  }

  ResolvableType resultType() {
    return declaredType.getGeneric(1);
  }

  @Override
  public String toString() {
    return name + " (" + payloadType() + ")";
  }
}
