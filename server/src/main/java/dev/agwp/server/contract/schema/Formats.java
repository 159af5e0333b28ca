package dev.agwp.server.contract.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.format.IPv6Format;
import com.networknt.schema.format.UriFormat;
import jakarta.annotation.Nullable;
import java.math.BigDecimal;
import java.time.Month;
import java.time.Year;
import java.util.Base64;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The formats that are asserted. Times, durations, decimals and bytes have the portable forms that every SDK reads. */
final class Formats {
  private static final String DAY = "(?!0000)\\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\\d|3[01])";
  /** Without leap seconds, and with the precision and the offsets that Java supports. */
  private static final String CLOCK = "(?:[01]\\d|2[0-3]):[0-5]\\d:[0-5]\\d(?:\\.\\d{1,9})?(?:[Zz]|[+-](?:(?:0\\d|1[0-7]):[0-5]\\d|18:00))";
  private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final String LABEL = "(?!-)[A-Za-z0-9-]{1,63}+(?<!-)";
  /** The lookahead bounds the length, and with it the recursion of the group. */
  private static final String HOST = "(?=.{1,253}$)" + LABEL + "(?:\\." + LABEL + ")*+";
  private static final String ATOM = "[\\w!#$%&'*+/=?^`{|}~-]++";
  private static final int MAX_IPV6_CHARS = 45;

  private static final Predicate<String> DATE = matching(DAY).and(Formats::dayExists);
  private static final Predicate<String> TIME = matching(CLOCK);
  private static final Predicate<String> DATE_TIME = matching(DAY + "[Tt]" + CLOCK).and(Formats::dayExists);
  /** Java signs each component of a negative duration; the other SDKs sign the whole. */
  private static final Predicate<String> DURATION =
      matching("-?P(?!$)(?:-?\\d{1,19}D)?(?:T(?!$)(?:-?\\d{1,19}H)?(?:-?\\d{1,19}M)?(?:-?\\d{1,19}(?:\\.\\d{1,9})?S)?)?");
  /** Java and Python write some decimals with an exponent. */
  private static final Predicate<String> DECIMAL = matching("-?\\d++(?:\\.\\d++)?(?:[eE][+-]?\\d{1,4})?");
  private static final Predicate<String> UUID = matching("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final Predicate<String> IPV4 = matching(OCTET + "(?:\\." + OCTET + "){3}");
  private static final Predicate<String> HOSTNAME = matching(HOST);
  private static final Predicate<String> EMAIL = matching("(?=[^@]{1,64}@)" + ATOM + "(?:\\." + ATOM + ")*+@" + HOST);

  private Formats() {}

  /** A format allows every value of a JSON type to which it does not apply. */
  record Format(String description, Predicate<JsonNode> allows) {}

  /** Returns null for a format that is only an annotation. */
  @Nullable
  static Format find(String name) {
    return switch (name) {
      case "date-time" -> string("an RFC 3339 time with an offset, such as 2027-03-27T09:00:00Z", DATE_TIME);
      case "date" -> string("a date, such as 2027-03-27", DATE);
      case "time" -> string("a time of day with an offset, such as 09:00:00Z", TIME);
      case "duration" -> string("an ISO 8601 duration in days or smaller units, such as PT1M30S", DURATION);
      case "decimal" -> string("a decimal number, such as 9.90", DECIMAL);
      case "byte" -> string("standard base64 with padding", Formats::isBase64);
      case "uuid" -> string("a UUID", UUID);
      case "email" -> string("an email address", EMAIL);
      case "hostname" -> string("a host name", HOSTNAME);
      case "uri" -> string("an absolute URI", text -> new UriFormat().matches(null, text));
      case "ipv4" -> string("an IPv4 address", IPV4);
      case "ipv6" -> string("an IPv6 address", text -> text.length() <= MAX_IPV6_CHARS && new IPv6Format().matches(null, text));
      case "int32" -> integer("a 32-bit integer", BigDecimal.valueOf(Integer.MIN_VALUE), BigDecimal.valueOf(Integer.MAX_VALUE));
      case "int64" -> integer("a 64-bit integer", BigDecimal.valueOf(Long.MIN_VALUE), BigDecimal.valueOf(Long.MAX_VALUE));
      default -> null;
    };
  }

  private static Format string(String description, Predicate<String> test) {
    return new Format(description, value -> !value.isTextual() || test.test(value.textValue()));
  }

  private static Format integer(String description, BigDecimal min, BigDecimal max) {
    return new Format(description, value -> !value.isNumber()
        || (value.isIntegralNumber() && value.decimalValue().compareTo(min) >= 0 && value.decimalValue().compareTo(max) <= 0));
  }

  private static Predicate<String> matching(String regex) {
    return Pattern.compile(regex).asMatchPredicate();
  }

  private static boolean isBase64(String text) {
    try {
      Base64.getDecoder().decode(text);
      // The decoder accepts missing padding.
      return text.length() % 4 == 0;
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  /** The text starts with YYYY-MM-DD. */
  private static boolean dayExists(String text) {
    boolean isLeap = Year.isLeap(Integer.parseInt(text, 0, 4, 10));
    return Integer.parseInt(text, 8, 10, 10) <= Month.of(Integer.parseInt(text, 5, 7, 10)).length(isLeap);
  }
}
