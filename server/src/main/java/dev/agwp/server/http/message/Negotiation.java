package dev.agwp.server.http.message;

import static dev.agwp.server.problem.ErrorCode.NOT_ACCEPTABLE;
import static dev.agwp.server.problem.ErrorCode.UNSUPPORTED_MEDIA_TYPE;

import dev.agwp.server.problem.ApiException;
import jakarta.ws.rs.ProcessingException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.text.ParseException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the format of the answer: by Accept, else as the request, else JSON.
 *
 * <p>The header is rewritten to the one type chosen, since the generated interfaces also name problem+json in
 * {@code @Produces}, and a caller that accepts only that would get a job under the media type of an error.
 */
@PreMatching
public final class Negotiation implements ContainerRequestFilter {
  private static final String BASE_PATH = "v1/";
  private static final Pattern JOB_LOG_PATH = Pattern.compile("v1/jobs/[^/]+/log/?");
  private static final String PLAIN_TEXT = "agwp.plainText";

  @Override
  public void filter(ContainerRequestContext request) {
    if (!request.getUriInfo().getPath(false).startsWith(BASE_PATH)) {
      besideTheContract(request);
      return;
    }
    if (request.getHeaderString(HttpHeaders.CONTENT_TYPE) == null && request.hasEntity()) {
      request.getHeaders().putSingle(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON);
    }
    Format asked = Format.PROTOBUF.is(contentType(request)) ? Format.PROTOBUF : Format.JSON;
    asked.answers(request);
    if (request.getUriInfo().getPath(false).endsWith("/attestation")) {
      // The stored bytes have a media type of their own; only an error is in the format asked for.
      answerIn(chosen(request.getHeaderString(HttpHeaders.ACCEPT), asked), request, MediaType.WILDCARD);
      return;
    }
    if (isLogRead(request) && prefersPlainText(request.getHeaderString(HttpHeaders.ACCEPT))) {
      // Errors are still messages.
      request.setProperty(PLAIN_TEXT, true);
      answerIn(asked, request, asked.mediaType().toString());
      return;
    }
    Format format = chosen(request.getHeaderString(HttpHeaders.ACCEPT), asked);
    if (format == null) {
      throw new ApiException(NOT_ACCEPTABLE, "Accept must allow application/json or application/x-protobuf");
    }
    answerIn(format, request, format.mediaType().toString());
  }

  /** Whether the operation must respond with {@link Answer#plainText}. */
  public static boolean wantsPlainText(ContainerRequestContext request) {
    return request.getProperty(PLAIN_TEXT) != null;
  }

  private static boolean isLogRead(ContainerRequestContext request) {
    return !request.getMethod().equals("POST") && JOB_LOG_PATH.matcher(request.getUriInfo().getPath(false)).matches();
  }

  /** Generated clients list every media type of the operation, with JSON first. */
  private static boolean prefersPlainText(String accept) {
    return accepted(accept).stream()
        .filter(range -> !isExcluded(range))
        .filter(range -> Stream.of(MediaType.TEXT_PLAIN_TYPE, Format.JSON.mediaType(), Format.PROTOBUF.mediaType()).anyMatch(range::isCompatible))
        .findFirst()
        .filter(range -> range.getType().equalsIgnoreCase("text"))
        .isPresent();
  }

  /** For a refusal that is answered before this filter is asked. Either header may be null; JSON where they are malformed. */
  public static Format beforehand(String path, String contentType, String accept) {
    try {
      Format asked = contentType != null && Format.PROTOBUF.is(MediaType.valueOf(contentType)) ? Format.PROTOBUF : Format.JSON;
      return path.startsWith("/" + BASE_PATH) ? Objects.requireNonNullElse(chosen(accept, asked), asked) : Format.JSON;
    } catch (ApiException | IllegalArgumentException malformed) {
      return Format.JSON;
    }
  }

  /** What has one form is answered in it, whatever a probe, a scraper or a browser asks for. / has one for browsers and one for others. */
  private static void besideTheContract(ContainerRequestContext request) {
    String type = !request.getUriInfo().getPath(false).isEmpty() ? MediaType.WILDCARD
        : prefersHtml(request) ? MediaType.TEXT_HTML : MediaType.APPLICATION_JSON;
    request.getHeaders().putSingle(HttpHeaders.ACCEPT, type);
    if (!request.hasEntity()) {
      request.getHeaders().remove(HttpHeaders.CONTENT_TYPE);
    }
  }

  private static boolean prefersHtml(ContainerRequestContext request) {
    List<? extends MediaType> ranges;
    try {
      ranges = AcceptHeader.ranges(request.getHeaderString(HttpHeaders.ACCEPT));
    } catch (ParseException | IllegalArgumentException malformed) {
      return false;
    }
    return ranges.stream().filter(range -> !isExcluded(range)).findFirst()
        .filter(range -> range.getType().equalsIgnoreCase("text") && range.getSubtype().equalsIgnoreCase("html")
            || range.getSubtype().equalsIgnoreCase("xhtml+xml"))
        .isPresent();
  }

  private static boolean isExcluded(MediaType range) {
    return "0".equals(range.getParameters().get("q")) || "0.0".equals(range.getParameters().get("q"));
  }

  private static void answerIn(Format format, ContainerRequestContext request, String accept) {
    if (format != null) {
      format.answers(request);
    }
    request.getHeaders().putSingle(HttpHeaders.ACCEPT, accept);
  }

  private static MediaType contentType(ContainerRequestContext request) {
    try {
      return request.getMediaType();
    } catch (ProcessingException | IllegalArgumentException malformed) {
      throw new ApiException(UNSUPPORTED_MEDIA_TYPE, "Content-Type is not a media type");
    }
  }

  // The list is sorted by quality already; a range that allows both keeps the format of the request.
  private static Format chosen(String accept, Format asked) {
    if (accept == null) {
      return asked;
    }
    for (MediaType range : accepted(accept)) {
      if (isExcluded(range)) {
        continue;
      }
      if (range.isWildcardType() || range.getType().equalsIgnoreCase("application") && range.isWildcardSubtype()) {
        return asked;
      }
      for (Format format : Format.values()) {
        if (format.is(range)) {
          return format;
        }
      }
    }
    return null;
  }

  private static List<? extends MediaType> accepted(String accept) {
    try {
      return AcceptHeader.ranges(accept);
    } catch (ParseException | IllegalArgumentException malformed) {
      throw new ApiException(NOT_ACCEPTABLE, "Accept is not a list of media types");
    }
  }
}
