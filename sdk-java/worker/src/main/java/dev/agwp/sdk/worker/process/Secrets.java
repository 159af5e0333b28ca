package dev.agwp.sdk.worker.process;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.agwp.sdk.nullness.NullMarked;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the strings to mask in output. Each line of a secret is masked separately, because tools indent and prefix what they print. */
@NullMarked
public final class Secrets {
  /** A shorter value, such as "true", would mask ordinary output. */
  static final int LENGTH_MIN = 8;

  private static final JsonFactory JSON = new JsonFactory();
  /** The short words must stand alone, unlike in GIT_AUTHOR_NAME. PWD by itself is the working directory. */
  private static final Pattern SECRET_NAME = Pattern.compile("(?i)SECRET|PASSW(OR)?D|PASSPHRASE|TOKEN(?!IZ)|CREDENTIAL|AUTHORIZATION|_PWD(?![A-Z])"
      + "|(?<![A-Z])((API|ACCESS|PRIVATE|ACCOUNT)?KEYS?|(DB|SSH)?PASS|PW|PAT|AUTH|CREDS|JWT|COOKIE|WEBHOOK)(?![A-Z])");
  private static final Pattern LOCATION_NAME = Pattern.compile("(?i)[_.-](FILE|PATH|DIR|SOCK)$");
  private static final Pattern WORD_BOUNDARY = Pattern.compile("(?<=[a-z])(?=[A-Z])");
  /** In an HTTP URL, a user name without a password is usually a token. */
  private static final Pattern URL_CREDENTIAL = Pattern.compile("://[^/:\\s]*:([^/\\s]+)@|https?://([^/:\\s]+):?@");
  /** A parameter of a URL, of a connection string or of a command line. */
  private static final Pattern PARAMETER = Pattern.compile("(?<![\\w.-])([\\w.-]++)=(?=('[^']*'|\"[^\"]*\"|[^&;\\s]+))");
  /** Java reads bytes that the locale cannot decode as U+FFFD, so only the parts around them can be matched. */
  private static final Pattern LINE_BREAK = Pattern.compile("[\\r\\n\\uFFFD]+");

  private Secrets() {}

  /** Returns the values of the variables with a secret's name, and the credentials inside all other values. */
  public static List<String> inVariables(Map<String, String> variables) {
    return variables.entrySet().stream()
        .flatMap(variable -> isSecretName(variable.getKey()) ? longParts(variable.getValue()) : embeddedIn(variable.getValue())).distinct().toList();
  }

  /** Returns the parts of a value that the user has declared secret. Its lines, and its JSON members with a secret's name, may have any length. */
  public static Stream<String> declared(String value) {
    List<String> lines = lines(value).toList();
    // The brackets of formatted JSON are not secret.
    Stream<String> ownLines = lines.stream().filter(line -> lines.size() == 1 || !line.matches("[\\[\\]{},]+"));
    return Stream.of(ownLines, secretMembers(value).flatMap(Secrets::lines), longParts(value)).flatMap(parts -> parts).distinct();
  }

  /** Returns the passwords of the URLs in the text, and the values of its NAME=VALUE parameters and JSON members with a secret's name. */
  public static Stream<String> embeddedIn(String text) {
    Stream<String> inUrls = URL_CREDENTIAL.matcher(text).results().map(url -> url.group(1) != null ? url.group(1) : url.group(2));
    Stream<String> inParameters = PARAMETER.matcher(text).results()
        .filter(parameter -> isSecretName(parameter.group(1)) || parameter.group(1).equals("Pwd"))
        .map(parameter -> parameter.group(2).replaceAll("^['\"]|['\"]$", ""));
    Stream<String> decoded = Stream.concat(inUrls, inParameters).flatMap(secret -> Stream.of(secret, percentDecoded(secret)));
    return Stream.concat(decoded, secretMembers(text)).flatMap(Secrets::longLines);
  }

  /** Returns a URL's password as programs use it, or unchanged if it is not validly encoded. */
  public static String percentDecoded(String secret) {
    try {
      return URLDecoder.decode(secret.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notEncoded) {
      return secret;
    }
  }

  private static boolean isSecretName(String name) {
    String words = WORD_BOUNDARY.matcher(name).replaceAll("_");
    return (SECRET_NAME.matcher(name).find() || SECRET_NAME.matcher(words).find()) && !LOCATION_NAME.matcher(words).find();
  }

  private static Stream<String> secretMembers(String text) {
    return jsonStrings(text).stream().filter(member -> isSecretName(member.name())).map(JsonString::value);
  }

  private static Stream<String> longParts(String secret) {
    return Stream.concat(Stream.of(secret), jsonStrings(secret).stream().map(JsonString::value))
        .flatMap(text -> Stream.concat(longLines(text), embeddedIn(text)));
  }

  private static Stream<String> longLines(String text) {
    return lines(text).filter(line -> line.length() >= LENGTH_MIN);
  }

  private static Stream<String> lines(String text) {
    return LINE_BREAK.splitAsStream(text).map(String::strip).filter(line -> !line.isEmpty());
  }

  /** A string value in a JSON document. The name is empty outside an object. */
  private record JsonString(String name, String value) {}

  private static List<JsonString> jsonStrings(String text) {
    List<JsonString> strings = new ArrayList<>();
    try (JsonParser parser = JSON.createParser(text)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.VALUE_STRING) {
          strings.add(new JsonString(parser.currentName() == null ? "" : parser.currentName(), parser.getText()));
        }
      }
    } catch (IOException notJson) {
      // Most secrets are not JSON.
    }
    return strings;
  }
}
