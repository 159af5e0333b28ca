package dev.agwp.server.http;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.glassfish.jersey.server.model.Resource;
import org.glassfish.jersey.server.model.ResourceMethod;

/** Which methods a path has, as its resources say: what `Allow` tells. Jersey would name OPTIONS, and forget HEAD. */
public final class ServedPaths {
  /** All there are, in the order in which they are told. */
  public static final List<String> METHODS = List.of("GET", "HEAD", "POST", "PATCH");

  private record Served(List<String> segments, Set<String> methods) {
    boolean is(List<String> path) {
      for (int i = 0; i < path.size(); i++) {
        boolean fits = i < segments.size() && (segments.get(i).startsWith("{") ? !path.get(i).isEmpty() : segments.get(i).equals(path.get(i)));
        if (!fits) {
          return false;
        }
      }
      return segments.size() == path.size();
    }
  }

  /** Read when a call is first refused: it would take a tenth of the time in which a server begins to listen. */
  private static final ClassValue<List<Served>> OF_CLASS = new ClassValue<>() {
    @Override
    protected List<Served> computeValue(Class<?> type) {
      List<Served> all = new ArrayList<>();
      Stream.ofNullable(Resource.from(type)).forEach(resource -> add(all, "", resource));
      return all;
    }
  };

  private final Collection<Object> resources;

  ServedPaths(Collection<Object> resources) {
    this.resources = resources;
  }

  private static void add(List<Served> all, String parent, Resource resource) {
    String path = parent + "/" + resource.getPath();
    Set<String> methods = resource.getResourceMethods().stream().map(ResourceMethod::getHttpMethod).collect(Collectors.toCollection(TreeSet::new));
    if (methods.contains("GET")) {
      methods.add("HEAD");
    }
    all.add(new Served(segments(path), methods));
    resource.getChildResources().forEach(child -> add(all, path, child));
  }

  // Slashes that stand together come of how resources write their paths, and one at the end makes no other path.
  private static List<String> segments(String path) {
    return List.of(path.replaceAll("/+", "/").replaceAll("(?<=.)/$", "").split("/", -1));
  }

  /** The value of `Allow`: empty for a path that nothing is served at. */
  public String allowed(String path) {
    List<String> asked = List.of(path.replaceAll(";[^/]*", "").replaceAll("(?<=.)/$", "").split("/", -1));
    Set<String> methods = resources.stream().flatMap(resource -> OF_CLASS.get(resource.getClass()).stream())
        .filter(served -> served.is(asked)).flatMap(served -> served.methods().stream())
        .collect(Collectors.toSet());
    return METHODS.stream().filter(methods::contains).collect(Collectors.joining(", "));
  }
}
