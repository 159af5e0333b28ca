package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.Rule;
import java.util.Comparator;

/** What a compatible change is about, in the order of interest to the users of an API. */
enum Topic {
  NEW_OPERATION, DEPRECATION, NEW_PARAMETER, NEW_PROPERTY, NEW_VALUE, OTHER, BOOKKEEPING, DESCRIPTION;

  /** Failures and breaks come first and keep their order. */
  static final Comparator<Finding> ORDER =
      Comparator.comparing(finding -> finding.fails() || finding.isBreaking() ? null : of(finding), Comparator.nullsFirst(Comparator.naturalOrder()));

  static Topic of(Finding finding) {
    Rule rule = finding.change().rule();
    return switch (rule) {
      case OPERATION_ADDED, WEBHOOK_ADDED -> NEW_OPERATION;
      case OPERATION_DEPRECATED, PARAMETER_DEPRECATED, PROPERTY_DEPRECATED, ENUM_VALUE_DEPRECATED, SCHEMA_DEPRECATED, SUNSET_ADDED -> DEPRECATION;
      case PARAMETER_ADDED, REQUEST_BODY_ADDED, CALLBACK_ADDED -> NEW_PARAMETER;
      case REQUEST_PROPERTY_ADDED, RESPONSE_PROPERTY_ADDED, RESPONSE_HEADER_ADDED -> NEW_PROPERTY;
      case REQUEST_ENUM_VALUE_ADDED, RESPONSE_KNOWN_VALUE_ADDED, REQUEST_VARIANT_ADDED, REQUEST_MEDIA_TYPE_ADDED, RESPONSE_MEDIA_TYPE_ADDED ->
          NEW_VALUE;
      case SCHEMA_ADDED, SINCE_ADDED, DEPRECATION_DATED, UNUSED_SCHEMA_CHANGED -> BOOKKEEPING;
      case DESCRIPTION_CHANGED -> DESCRIPTION;
      default -> rule.needsNewVersion() ? OTHER : BOOKKEEPING;
    };
  }
}
