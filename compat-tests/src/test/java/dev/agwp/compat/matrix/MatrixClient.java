package dev.agwp.compat.matrix;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.Driver;
import dev.agwp.compat.Operation;
import dev.agwp.compat.Plain;
import dev.agwp.compat.ProtoForm;
import dev.agwp.spec.Contract;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A client under test: makes a call and tells what came of it, {@code answer} with the {@code body} in the JSON of the contract,
 * {@code refused}, {@code invalid} when it cannot be sent, or {@code missing} when an SDK has no method for it.
 */
public interface MatrixClient {
  JsonNode call(URI server, Operation.Call call);

  /** An SDK, or what is generated from one release, in its own process. */
  record OfDriver(Driver driver, String format, Contract contract) implements MatrixClient {
    @Override
    public JsonNode call(URI server, Operation.Call call) {
      Operation operation = call.operation();
      if (format.equals("json")) {
        return driver.ask(call.order(server.toString(), format, call.body()));
      }
      ProtoForm form = new ProtoForm(contract);
      JsonNode request = call.body() == null ? null : form.toProto(operation.request(), call.body());
      ObjectNode told = (ObjectNode) driver.ask(call.order(server.toString(), format, request));
      if (told.has("body") && operation.answer() != null) {
        told.set("body", form.toContract(operation.answer(), told.get("body")));
      }
      return told;
    }
  }

  /** What somebody generated from a contract with the generator's default options, who has not read ours. */
  record OfStock(String in) implements MatrixClient {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public JsonNode call(URI server, Operation.Call call) {
      ObjectNode told = JSON.createObjectNode();
      try {
        Class<?> clientType = Class.forName(in + ".ApiClient");
        Object client = clientType.getConstructor().newInstance();
        clientType.getMethod("setBasePath", String.class).invoke(client, server.toString());
        Method operation = operation(call.operation().id());
        Object[] arguments = arguments(operation, call);
        Object answer = operation.invoke(operation.getDeclaringClass().getConstructor(clientType).newInstance(client), arguments);
        JsonNode body = answer instanceof File file ? Plain.ofBytes(Files.readAllBytes(file.toPath()))
            : JSON.readTree((String) answer.getClass().getMethod("toJson").invoke(answer));
        return told.put("event", "answer").set("body", body);
      } catch (InvocationTargetException thrown) {
        return refused(told, thrown.getCause());
      } catch (ReflectiveOperationException missing) {
        throw new IllegalStateException(missing);
      } catch (IOException malformed) {
        throw new UncheckedIOException(malformed);
      }
    }

    private Method operation(String id) throws IOException, ReflectiveOperationException {
      try (DirectoryStream<Path> apis = Files.newDirectoryStream(Path.of("target/test-classes", in.replace('.', '/')), "*Api.class")) {
        for (Path api : apis) {
          for (Method method : Class.forName(in + "." + api.getFileName().toString().replace(".class", "")).getMethods()) {
            if (method.getName().equals(id)) {
              return method;
            }
          }
        }
      }
      throw new IllegalStateException(in + " has no " + id);
    }

    private static Object[] arguments(Method operation, Operation.Call call) throws ReflectiveOperationException {
      List<String> names = new ArrayList<>(call.operation().pathParameters());
      names.addAll(call.operation().queryParameters());
      List<Object> arguments = new ArrayList<>();
      Type[] types = operation.getGenericParameterTypes();
      for (int i = 0; i < types.length; i++) {
        arguments.add(i < names.size() ? JSON.convertValue(call.parameters().get(names.get(i)), JSON.constructType(types[i]))
            : ((Class<?>) types[i]).getMethod("fromJson", String.class).invoke(null, call.body().toString()));
      }
      return arguments.toArray();
    }

    private ObjectNode refused(ObjectNode told, Throwable cause) throws RuntimeException {
      if (!cause.getClass().getName().equals(in + ".ApiException")) {
        return told.put("event", "invalid").put("message", cause.toString());
      }
      try {
        Object status = cause.getClass().getMethod("getCode").invoke(cause);
        JsonNode problem = JSON.readTree((String) cause.getClass().getMethod("getResponseBody").invoke(cause));
        return told.put("event", "refused").put("status", (Integer) status).put("code", problem.path("code").asText())
            .put("reason", problem.path("reason").asText(null));
      } catch (ReflectiveOperationException | IOException malformed) {
        throw new IllegalStateException(malformed);
      }
    }
  }
}
