package dev.agwp.spec.diff.gate;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A value of {@code --documents}: a path, or a glob in which {@code *} matches within a name and {@code **} across directories. */
final class DocumentPattern {
  private static final Pattern TOKEN = Pattern.compile("\\*\\*/|\\*\\*|\\*|[^*]+");

  private final String path;
  private final Pattern regex;

  DocumentPattern(Path directory, String pattern) {
    path = normalized(directory, pattern);
    String body = TOKEN.matcher(path).replaceAll(token -> Matcher.quoteReplacement(switch (token.group()) {
      case "**/" -> "(?:.*/)?";
      case "**" -> ".*";
      case "*" -> "[^/]*";
      default -> Pattern.quote(token.group());
    }));
    // A wildcard never stands for the parent directory.
    regex = Pattern.compile("(?=" + Pattern.quote(path.replaceFirst("^((?:\\.\\./)*).*", "$1")) + "(?!\\.\\./))" + body);
  }

  /** The form in which git lists files. Windows does not allow a wildcard in a {@link Path}. */
  private static String normalized(Path directory, String pattern) {
    int wildcard = pattern.indexOf('*');
    int end = wildcard < 0 ? pattern.length() : pattern.lastIndexOf('/', wildcard) + 1;
    Path start = directory.toAbsolutePath().normalize();
    Deque<String> names = new ArrayDeque<>();
    start.relativize(start.resolve(pattern.substring(0, end)).normalize()).forEach(name -> names.add(name.toString()));
    names.add(pattern.substring(end));
    names.removeIf(String::isEmpty);
    return String.join("/", names);
  }

  String path() {
    return path;
  }

  boolean isGlob() {
    return path.contains("*");
  }

  boolean matches(String file) {
    return regex.matcher(file).matches();
  }
}
