package dev.agwp.compat.model;

import dev.agwp.server.storage.Database;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.concurrent.Callable;

/** Gets between the classes of a server and what they call, which is then called as it would have been. */
public final class Spy {
  private Spy() {}

  /** A call on its way to what answers it. */
  public interface Around {
    Object call(String name, Object[] arguments, Callable<Object> real) throws Exception;
  }

  /** @param opening is given the connection, and answers the session of one transaction */
  public static void onSessions(Database database, Around opening) throws ReflectiveOperationException {
    Field field = database.getClass().getSuperclass().getDeclaredField("sessions");
    field.setAccessible(true);
    field.set(database, proxy(field.getType(), field.get(database), opening));
  }

  public static Object proxy(Class<?> type, Object real, Around around) {
    return Proxy.newProxyInstance(Spy.class.getClassLoader(), new Class<?>[] {type},
        (proxy, method, arguments) -> around.call(method.getName(), arguments, () -> invoke(method, real, arguments)));
  }

  /** A method that is not public, or that names a library which this module is not compiled with. @param target its class, where it is static */
  public static Object call(Object target, String name, Object... arguments) throws Exception {
    Method method = Arrays.stream((target instanceof Class<?> type ? type : target.getClass()).getDeclaredMethods())
        .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length).findFirst().orElseThrow();
    return invoke(method, target, arguments);
  }

  private static Object invoke(Method method, Object target, Object[] arguments) throws Exception {
    try {
      method.setAccessible(true);
      return method.invoke(target, arguments);
    } catch (InvocationTargetException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw (Exception) failed.getCause();
    }
  }
}
