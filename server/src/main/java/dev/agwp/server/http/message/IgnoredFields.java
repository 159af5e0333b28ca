package dev.agwp.server.http.message;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;

/** Names the fields and query parameters that {@link UnknownInput} ignored in a response header, so that the client can report them. */
public final class IgnoredFields implements ContainerResponseFilter {
  static final String HEADER = "Agwp-Ignored-Fields";

  private static final String PROPERTY = "agwp.ignoredFields";
  private static final int MAX_NAMES = 20;
  private static final int MAX_NAME_CHARS = 64;
  /** Proxies commonly allow 4 KiB for all response headers together. */
  private static final int MAX_HEADER_CHARS = 1024;
  private static final String SEPARATOR = ", ";
  private static final String MORE = "...";

  /** Records an ignored field of the message at the path {@code parent}, which is empty for the body itself and for a query parameter. */
  static void add(ContainerRequestContext request, String parent, String name) {
    Names names = request.getProperty(PROPERTY) instanceof Names recorded ? recorded : new Names();
    names.add(parent, name);
    request.setProperty(PROPERTY, names);
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (request.getProperty(PROPERTY) instanceof Names names) {
      response.getHeaders().putSingle(HEADER, names.header());
    }
  }

  /** The first names that fit the header. */
  private static final class Names {
    private final Set<String> names = new LinkedHashSet<>();
    private int chars = MORE.length();
    private boolean truncated;

    void add(String parent, String name) {
      if (truncated) {
        return;
      }
      String path = parent.isEmpty() ? encode(name) : parent + "." + encode(name);
      if (names.contains(path)) {
        return;
      }
      chars += path.length() + SEPARATOR.length();
      truncated = names.size() == MAX_NAMES || chars > MAX_HEADER_CHARS;
      names.add(truncated ? MORE : path);
    }

    String header() {
      return String.join(SEPARATOR, names);
    }

    private static String encode(String name) {
      if (name.isEmpty()) {
        return "\"\"";
      }
      boolean tooLong = TextLength.of(name) > MAX_NAME_CHARS;
      String start = tooLong ? name.substring(0, name.offsetByCodePoints(0, MAX_NAME_CHARS)) + MORE : name;
      return URLEncoder.encode(start, StandardCharsets.UTF_8).replace("+", "%20");
    }
  }
}
