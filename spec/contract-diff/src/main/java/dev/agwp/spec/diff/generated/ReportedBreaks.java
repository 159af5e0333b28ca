package dev.agwp.spec.diff.generated;

import dev.agwp.spec.diff.Breaks;
import dev.agwp.spec.diff.Change;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The places at which a break of generated source has been reported, so that its consequences are not reported again. */
final class ReportedBreaks {
  /** Steps from a schema into its items, values or variants. */
  private static final Pattern STEPS = Pattern.compile("\\[]|\\.\\*| (?:oneOf|anyOf|discriminator)(?: [^ .\\[]+)?");

  private final Set<String> places = new HashSet<>();
  private final Set<String> values = new HashSet<>();
  private final Set<String> variants = new HashSet<>();
  private final Set<String> reordered = new HashSet<>();

  ReportedBreaks(List<Change> changes) {
    for (Change change : changes) {
      if (change.rule().breaks().contains(Breaks.GENERATED_SOURCE)) {
        String place = normalized(change.place());
        switch (change.rule()) {
          case REQUEST_ENUM_VALUE_REMOVED, REQUEST_ENUM_VALUE_RETIRED -> values.add(place + " " + change.before());
          case REQUEST_VARIANT_REMOVED, REQUEST_VARIANT_RETIRED, DISCRIMINATOR_TARGET_RENAMED -> variants.add(place);
          case PARAMETER_ORDER_CHANGED -> reordered.add(place);
          case OPERATION_ID_CHANGED, OPERATION_TAG_CHANGED, GENERATED_METHOD_RENAMED, RESPONSE_PROPERTY_OPTIONAL, RESPONSE_WRITE_ONLY,
              PROTOBUF_NAME_CHANGED -> {
            // These say nothing about types or members.
          }
          case RESPONSE_CLOSED -> values.add(place + " " + Model.ADDITIONAL_PROPERTIES);
          default -> add(place);
        }
      }
    }
  }

  private static String normalized(String place) {
    return STEPS.matcher(place).replaceAll("");
  }

  void add(String place) {
    places.add(normalized(place));
  }

  /** Whether a break is reported at the place or at one that contains it. */
  boolean covers(String given) {
    String place = normalized(given);
    for (int end = place.length(); end > 0; end = Math.max(place.lastIndexOf(' ', end - 1), place.lastIndexOf('.', end - 1))) {
      if (places.contains(place.substring(0, end))) {
        return true;
      }
    }
    return false;
  }

  /** @param value the enum value that a lost constant stands for */
  boolean coversLoss(String place, String value) {
    return covers(place) || variants.contains(normalized(place)) || values.contains(normalized(place) + " " + value);
  }

  boolean coversOrder(String operation) {
    return reordered.contains(normalized(operation));
  }
}
