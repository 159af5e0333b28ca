package dev.agwp.spec.diff;

import static dev.agwp.spec.diff.Breaks.GENERATED_SOURCE;
import static dev.agwp.spec.diff.Breaks.OLD_CLIENTS;
import static dev.agwp.spec.diff.Breaks.OLD_SERVERS;
import static dev.agwp.spec.diff.Breaks.WIRE_ONLY;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Every kind of change the gate knows: whom it breaks, and why. A rule that breaks nobody is told and passes. */
public enum Rule {
  OPERATION_ADDED("Existing clients are not affected."),
  OPERATION_REMOVED("Clients that call the operation will get 404 or 405.", OLD_CLIENTS, GENERATED_SOURCE),
  OPERATION_RETIRED("The announced sunset has passed, and clients that still call the operation will get 404 or 405.", OLD_CLIENTS, GENERATED_SOURCE),
  OPERATION_ID_CHANGED("The generated method will be renamed.", GENERATED_SOURCE),
  OPERATION_TAG_CHANGED("The generated method may move to another class.", GENERATED_SOURCE),
  OPERATION_DEPRECATED("The operation still works, but clients should stop calling it."),
  PARAMETER_DEPRECATED("The parameter still works, but clients should stop sending it."),
  PROPERTY_DEPRECATED("The property still works, but clients should stop using it."),
  ENUM_VALUE_DEPRECATED("The value still works, but clients should stop using it."),
  SCHEMA_DEPRECATED("The schema still works, but clients should stop using it."),
  DEPRECATION_DATED("The notice period is counted from the deprecation date."),
  DEPRECATION_BACKDATED("Clients will get less notice, because the notice period is counted from this date.", OLD_CLIENTS),
  DEPRECATION_TAKEN_BACK("Clients no longer need to migrate."),
  SUNSET_ADDED("Clients must migrate by this date."),
  SUNSET_POSTPONED("Clients have more time to migrate."),
  SUNSET_BROUGHT_FORWARD("Clients that planned for the old date may not migrate in time.", OLD_CLIENTS),
  SUNSET_TOO_SOON("Clients will get less than the required notice (12 months, or --deprecation-days).", OLD_CLIENTS),
  SUNSET_WITHOUT_DEPRECATION("Clients will get no deprecation warning before the removal.", OLD_CLIENTS),
  SINCE_ADDED("Clients can see which server versions support the feature."),
  SINCE_CHANGED("Clients that rely on this version may use the feature with servers that lack it.", OLD_SERVERS),
  STABILITY_LOWERED("Clients that rely on the operation lose the promise that it stays compatible.", OLD_CLIENTS),
  STABILITY_RAISED("Clients can rely on a stronger promise of compatibility."),
  SECURITY_TIGHTENED("Clients that authenticate as before may be rejected.", OLD_CLIENTS),
  SECURITY_LOOSENED("Existing credentials still work, but older servers may reject the newly allowed ones.", OLD_SERVERS),
  SECURITY_HARMLESS("Existing credentials still work."),
  SECURITY_SCHEME_RENAMED("Clients send the same credentials, but a regenerated client may configure them under the new name."),
  SCOPES_INTRODUCED("Existing credentials have no scopes, so clients will be rejected until their credentials get them.", OLD_CLIENTS),
  SCOPES_TIGHTENED("Clients whose credentials lack a required scope will be rejected.", OLD_CLIENTS),
  SCOPES_LOOSENED("More clients will have access, so check that this is intended.", OLD_SERVERS),
  EXTENSION_TIGHTENED("Your configuration specifies that this change breaks clients.", OLD_CLIENTS),
  EXTENSION_LOOSENED("Your configuration specifies that only the opposite change breaks clients."),
  SDK_EXTENSION_ADDED("Existing clients are not affected, but regenerated SDKs will gain the behaviour that the extension controls."),
  SDK_EXTENSION_CHANGED("Existing clients are not affected, but regenerated SDKs may behave differently."),
  SDK_EXTENSION_REMOVED("Existing clients are not affected, but regenerated SDKs will lose the behaviour that the extension controls."),
  SERVER_URL_ADDED("Clients can also use the new URL."),
  SERVER_URL_REMOVED("Clients that use the old URL may no longer reach the API.", OLD_CLIENTS),
  PATH_PREFIX_MOVED("The full URLs are the same, so existing clients are not affected."),
  GENERATED_METHOD_RENAMED("The full URL is the same, but without an operationId the generated method is named after the path.", GENERATED_SOURCE),
  ERROR_CODE_ADDED("Clients are expected to tolerate unknown error codes."),
  ERROR_CODE_REMOVED("Clients that check for this code will no longer recognise the error.", OLD_CLIENTS),
  WEBHOOK_ADDED("Existing receivers are not affected."),
  WEBHOOK_REMOVED("Clients that wait for the webhook will never receive it.", OLD_CLIENTS, GENERATED_SOURCE),
  CALLBACK_ADDED("Existing receivers are not affected."),
  CALLBACK_REMOVED("Clients that wait for the callback will never receive it.", OLD_CLIENTS, GENERATED_SOURCE),
  RECEIVER_STATUS_ADDED("Receivers can also respond with this status."),
  RECEIVER_STATUS_REMOVED("The server may treat a response with this status as a failed delivery.", OLD_CLIENTS),

  PARAMETER_REMOVED("The server will ignore or reject the parameter, so clients that send it may get different results.",
      OLD_CLIENTS, GENERATED_SOURCE),
  PARAMETER_RETIRED("The announced sunset has passed, and clients that still send the parameter may get different results.",
      OLD_CLIENTS, GENERATED_SOURCE),
  PARAMETER_REGROUPED("Requests are the same, but the generated method will have different arguments.", GENERATED_SOURCE),
  PARAMETER_ADDED("Existing clients can omit the parameter."),
  PARAMETER_ADDED_BEFORE_OTHERS("Positional arguments will shift in generated code.", GENERATED_SOURCE),
  PARAMETER_ORDER_CHANGED("Positional arguments will shift in generated code.", GENERATED_SOURCE),
  PARAMETER_REQUIRED("Requests that omit the parameter will be rejected.", OLD_CLIENTS),
  PARAMETER_OPTIONAL("Clients can omit the parameter, but older servers still require it.", OLD_SERVERS),
  PARAMETER_STYLE_CHANGED("Clients and servers of different versions will disagree on how the value is serialised.", OLD_CLIENTS, OLD_SERVERS),
  PARAMETER_TYPE_WIDENED("Existing requests still work, but the argument's type will change in generated code.", OLD_SERVERS, GENERATED_SOURCE),
  PATH_PARAMETER_RENAMED("Requests are the same, but a named argument may change in generated code."),
  PATH_PARAMETER_MOVED("Clients will send a value in the position of another parameter.", OLD_CLIENTS, OLD_SERVERS),
  IGNORED_HEADER_CHANGED("OpenAPI ignores this header definition, because media types and security schemes determine the header."),

  REQUEST_BODY_ADDED("Existing clients can omit the body."),
  REQUEST_BODY_REMOVED("The server will ignore or reject the body that clients send.", OLD_CLIENTS, GENERATED_SOURCE),
  REQUEST_BODY_REQUIRED("Requests without a body will be rejected.", OLD_CLIENTS),
  REQUEST_BODY_OPTIONAL("Clients can omit the body, but older servers still require it.", OLD_SERVERS),
  REQUEST_MEDIA_TYPE_ADDED("Clients can also send this media type."),
  REQUEST_MEDIA_TYPE_REMOVED("Requests with this media type will be rejected.", OLD_CLIENTS),
  REQUEST_MEDIA_TYPE_ORDER_CHANGED("Regenerated clients will send the first media type, which older servers may reject.", OLD_SERVERS),
  RESPONSE_STATUS_ADDED("Clients are expected to handle an unknown status like others of its class."),
  RESPONSE_SUCCESS_STATUS_ADDED("Generated clients will not read the body of an unknown success status.", OLD_CLIENTS),
  RESPONSE_STATUS_REMOVED("Clients that expect this status will get a different one.", OLD_CLIENTS),
  RESPONSE_STATUS_REGROUPED("Another response definition covers the status, so clients are not affected."),
  RESPONSE_MEDIA_TYPE_ADDED("Clients can also request this media type."),
  RESPONSE_MEDIA_TYPE_REMOVED("Clients that expect this media type will fail.", OLD_CLIENTS),
  RESPONSE_MEDIA_TYPE_ORDER_CHANGED("Clients that accept any media type may get a different one.", OLD_CLIENTS),
  MEDIA_TYPE_REWRITTEN("Both media types describe the same format, so clients are not affected."),
  MEDIA_TYPE_COVERED("The range or list includes the specific media type, so existing clients are not affected."),
  RESPONSE_HEADER_ADDED("Existing clients will ignore the header."),
  RESPONSE_HEADER_REMOVED("Clients that read the header will not find it.", OLD_CLIENTS),
  RESPONSE_HEADER_OPTIONAL("Clients that rely on the header will fail when it is missing.", OLD_CLIENTS),
  RESPONSE_HEADER_REQUIRED("Existing clients are not affected, but older servers may omit the header.", OLD_SERVERS),
  ENCODING_CHANGED("Clients and servers of different versions will disagree on how the value is encoded.", OLD_CLIENTS, OLD_SERVERS),
  LINK_ADDED("Existing clients are not affected."),
  LINK_REMOVED("Clients that follow the link will fail.", OLD_CLIENTS),
  LINK_CHANGED("Clients that follow the link will make a different request.", OLD_CLIENTS),

  REQUEST_PROPERTY_ADDED("Existing clients can omit the property."),
  REQUEST_REQUIRED_PROPERTY_ADDED("Existing clients do not send the property, so their requests will be rejected.", OLD_CLIENTS),
  REQUEST_PROPERTY_REQUIRED("Requests that omit the property will be rejected.", OLD_CLIENTS),
  REQUEST_PROPERTY_OPTIONAL("Clients can omit the property, but older servers still require it.", OLD_SERVERS),
  REQUEST_PROPERTY_REMOVED("The server will ignore or reject the value that clients send.", OLD_CLIENTS, GENERATED_SOURCE),
  REQUEST_PROPERTY_RETIRED("The announced sunset has passed, and the server will ignore or reject the property.", OLD_CLIENTS, GENERATED_SOURCE),
  REQUEST_ENUM_VALUE_ADDED("Existing requests still work, but older servers may reject the new value."),
  REQUEST_ENUM_VALUE_REMOVED("Requests with this value will be rejected.", OLD_CLIENTS, GENERATED_SOURCE),
  REQUEST_ENUM_VALUE_RETIRED("The announced sunset has passed, and requests with this value will be rejected.", OLD_CLIENTS, GENERATED_SOURCE),
  REQUEST_ENUM_CLOSED("Requests with any other value will be rejected.", OLD_CLIENTS, GENERATED_SOURCE),
  REQUEST_ENUM_OPENED("Generated code will lose the enum type.", OLD_SERVERS, GENERATED_SOURCE),
  REQUEST_LIMIT_TIGHTENED("Some requests that were valid will be rejected.", OLD_CLIENTS),
  REQUEST_LIMIT_LOOSENED("Existing requests remain valid, but older servers may reject the newly allowed values.", OLD_SERVERS),
  REQUEST_PATTERN_UNDECIDED("The patterns could not be compared, so some requests that were valid may be rejected.", OLD_CLIENTS),
  PATTERN_REWRITTEN("The same values match as before, so clients are not affected."),
  REQUEST_NULL_REFUSED("Requests that send null will be rejected.", OLD_CLIENTS),
  REQUEST_NULL_ALLOWED("Existing requests remain valid, but older servers may reject null.", OLD_SERVERS),
  REQUEST_TYPE_CHANGED("Requests with a value of the old type may be rejected.", OLD_CLIENTS, OLD_SERVERS, GENERATED_SOURCE),
  REQUEST_TYPE_WIDENED("Existing requests remain valid, but older servers may reject the new type.", OLD_SERVERS),
  REQUEST_FORMAT_WIDENED("Existing requests remain valid, but generated code may use a wider type.", OLD_SERVERS),
  REQUEST_FORMAT_CHANGED("Values in the old format may be rejected or misread.", OLD_CLIENTS, OLD_SERVERS, GENERATED_SOURCE),
  REQUEST_CLOSED("Requests with additional properties will be rejected.", OLD_CLIENTS),
  REQUEST_OPENED("Clients can send additional properties."),
  REQUEST_READ_ONLY("The server will ignore or reject the value that clients send.", OLD_CLIENTS, GENERATED_SOURCE),
  DEFAULT_CHANGED("Clients that omit the value will get different behaviour.", OLD_CLIENTS, OLD_SERVERS),
  DEFAULT_REMOVED("Clients that rely on the default may get different behaviour.", OLD_CLIENTS),
  DEFAULT_UNUSED("The value was required here, so no valid request used the default."),
  DEFAULT_ADDED("The default documents what happens when clients omit the value."),

  RESPONSE_PROPERTY_ADDED("Clients are expected to ignore unknown properties."),
  RESPONSE_FORBIDDEN_PROPERTY_ADDED("The old schema forbids the property, so clients that validate responses will reject it.", OLD_CLIENTS),
  RESPONSE_PROPERTY_REMOVED("Clients that read the property will not find it.", OLD_CLIENTS, GENERATED_SOURCE),
  RESPONSE_PROPERTY_RETIRED("The announced sunset has passed, and clients that still read the property will not find it.",
      OLD_CLIENTS, GENERATED_SOURCE),
  RESPONSE_PROPERTY_OPTIONAL("Clients that rely on the property will fail when it is missing.", OLD_CLIENTS, GENERATED_SOURCE),
  RESPONSE_PROPERTY_REQUIRED("Existing clients are not affected, but older servers may omit the property.", OLD_SERVERS),
  RESPONSE_ENUM_VALUE_ADDED("Clients that reject unknown values will fail.", OLD_CLIENTS),
  RESPONSE_ENUM_VALUE_REMOVED("Clients will no longer receive this value, except from older servers.", OLD_SERVERS),
  RESPONSE_ENUM_CLOSED("Regenerated clients will reject other values from older servers.", OLD_SERVERS, GENERATED_SOURCE),
  RESPONSE_ENUM_OPENED("Clients that reject unknown values will fail.", OLD_CLIENTS, GENERATED_SOURCE),
  RESPONSE_KNOWN_VALUE_ADDED("The set of values is open, so clients already accept unknown values."),
  RESPONSE_KNOWN_VALUE_REMOVED("Clients that depend on this value will no longer receive it.", OLD_CLIENTS),
  RESPONSE_KNOWN_VALUE_RETIRED("The announced sunset has passed, and clients that still depend on this value will not receive it.", OLD_CLIENTS),
  RESPONSE_LIMIT_LOOSENED("Clients that validate responses will reject the newly allowed values.", OLD_CLIENTS),
  RESPONSE_LIMIT_TIGHTENED("Existing clients already accept these values."),
  RESPONSE_PATTERN_MAY_BE_LOOSER("The patterns could not be compared, so clients that validate responses may reject new values.", OLD_CLIENTS),
  RESPONSE_PATTERN_MAY_BE_TIGHTER("The patterns could not be compared, but a tighter pattern does not affect existing clients."),
  RESPONSE_NULL_ALLOWED("Clients that do not expect null will fail.", OLD_CLIENTS),
  RESPONSE_NULL_REFUSED("Existing clients are not affected, but older servers may still return null.", OLD_SERVERS),
  RESPONSE_TYPE_CHANGED("Clients that expect the old type will fail.", OLD_CLIENTS, OLD_SERVERS, GENERATED_SOURCE),
  RESPONSE_TYPE_NARROWED("Existing clients already accept this type, but older servers may still return the old one.", OLD_SERVERS),
  RESPONSE_FORMAT_CHANGED("Clients that parse the old format may fail.", OLD_CLIENTS, OLD_SERVERS, GENERATED_SOURCE),
  RESPONSE_FORMAT_NARROWED("Regenerated clients may use a different type and reject values from older servers.", OLD_SERVERS, GENERATED_SOURCE),
  RESPONSE_CLOSED("Regenerated clients may fail when a later release adds a property.", GENERATED_SOURCE),
  RESPONSE_OPENED("Regenerated clients will tolerate properties that later releases add."),
  RESPONSE_WRITE_ONLY("Clients that read the property will not find it.", OLD_CLIENTS, GENERATED_SOURCE),

  REQUEST_VARIANT_ADDED("Clients can also send this variant."),
  REQUEST_VARIANT_REMOVED("Requests with this variant will be rejected.", OLD_CLIENTS, GENERATED_SOURCE),
  REQUEST_VARIANT_RETIRED("The announced sunset has passed, and requests with this constant will be rejected.", OLD_CLIENTS, GENERATED_SOURCE),
  RESPONSE_VARIANT_ADDED("Clients that reject unknown variants will fail.", OLD_CLIENTS),
  RESPONSE_VARIANT_REMOVED("Clients will no longer receive this variant, except from older servers.", OLD_SERVERS),
  VARIANTS_CHANGED("Values that are valid in one version may be rejected or misread in the other.", OLD_CLIENTS, OLD_SERVERS, GENERATED_SOURCE),
  VARIANTS_MAY_OVERLAP("A value may match more than one variant, and oneOf rejects such values.", OLD_CLIENTS),
  VARIANTS_HARMLESS("Existing requests remain valid, and responses still match the old schema."),
  DISCRIMINATOR_TARGET_RENAMED("The value selects a compatible schema, but the generated type will have a different name.", GENERATED_SOURCE),
  SCHEMA_ADDED("Generated code will gain a type."),
  SCHEMA_REMOVED("Code that uses the generated type will no longer compile.", GENERATED_SOURCE),
  SCHEMA_RENAMED("The generated type will be renamed.", GENERATED_SOURCE),
  UNUSED_SCHEMA_CHANGED("No operation uses the schema, so requests and responses are not affected."),
  SCHEMA_INLINED("The generated type will be renamed, because generators name an inline schema after its location.", GENERATED_SOURCE),
  GENERATED_SIGNATURE_CHANGED("Code that calls the generated method will no longer compile, or will pass the wrong arguments.", GENERATED_SOURCE),
  GENERATED_TYPE_CHANGED("Code that uses the old generated type will no longer compile.", GENERATED_SOURCE),
  GENERATED_MEMBER_REMOVED("Code that uses the generated constant, accessor or class will no longer compile.", GENERATED_SOURCE),

  FIELD_NUMBER_MOVED("Protobuf readers will drop the value or decode it as another field.", WIRE_ONLY),
  FIELD_NUMBER_MISSING("The Protobuf field will be dropped or get an arbitrary number.", WIRE_ONLY),
  FIELD_NUMBER_REUSED("Protobuf readers will decode the old field's data as the new field.", WIRE_ONLY),
  FIELD_TYPE_CHANGED("Protobuf readers will decode the value as the wrong type.", WIRE_ONLY),
  ENUM_NUMBER_MOVED("Protobuf readers will decode the wrong enum value.", WIRE_ONLY),
  PROTOBUF_MESSAGE_ADDED("Clients can also use Protobuf for this schema."),
  PROTOBUF_MESSAGE_REMOVED("Clients that use Protobuf for this schema will fail.", WIRE_ONLY),
  PROTOBUF_NAME_CHANGED("Code that uses the old Protobuf name will fail.", WIRE_ONLY, GENERATED_SOURCE),
  RESERVED_NUMBER_FREED("A later field could reuse the number and be confused with the removed field.", WIRE_ONLY),

  KEYWORD_WITHOUT_EFFECT("Existing clients and servers are not affected."),
  NOT_COMPARED("A breaking change here would not be detected, so review it manually."),
  DESCRIPTION_CHANGED("Only the documentation is affected."),
  VERSION_TOO_LOW("A breaking change needs a new major version, and an addition needs a new minor version.");

  private final String id = name().toLowerCase(Locale.ROOT).replace('_', '-');
  private final String reason;
  private final List<Breaks> breaks;

  Rule(String reason, Breaks... breaks) {
    this.reason = reason;
    this.breaks = List.of(breaks);
  }

  /** The rule as reports and accepted-breaks.yaml write it, for example {@code request-property-removed}. */
  public String id() {
    return id;
  }

  /** @throws IllegalArgumentException when no rule has this id */
  public static Rule of(String id) {
    return Arrays.stream(values()).filter(rule -> rule.id().equals(id.strip())).findFirst()
        .orElseThrow(() -> new IllegalArgumentException(id + " is not a known rule"));
  }

  /** The consequence of such a change, as a full sentence. */
  public String reason() {
    return reason;
  }

  /** Whom it breaks; empty when nobody. */
  public List<Breaks> breaks() {
    return breaks;
  }

  /**
   * The more general rule that earlier releases report for the same change, with the same place, before and after. Accepted breaks and
   * severities that name the earlier rule also cover this one.
   */
  public Optional<Rule> earlier() {
    return Optional.ofNullable(switch (this) {
      case GENERATED_METHOD_RENAMED -> OPERATION_REMOVED;
      case SECURITY_HARMLESS -> SECURITY_LOOSENED;
      case PARAMETER_RETIRED, PARAMETER_REGROUPED -> PARAMETER_REMOVED;
      case REQUEST_PROPERTY_RETIRED -> REQUEST_PROPERTY_REMOVED;
      case REQUEST_ENUM_VALUE_RETIRED -> REQUEST_ENUM_VALUE_REMOVED;
      case REQUEST_VARIANT_RETIRED -> REQUEST_VARIANT_REMOVED;
      case REQUEST_PATTERN_UNDECIDED -> REQUEST_LIMIT_TIGHTENED;
      case RESPONSE_PROPERTY_RETIRED -> RESPONSE_PROPERTY_REMOVED;
      case RESPONSE_KNOWN_VALUE_RETIRED -> RESPONSE_KNOWN_VALUE_REMOVED;
      case RESPONSE_PATTERN_MAY_BE_LOOSER -> RESPONSE_LIMIT_LOOSENED;
      case RESPONSE_PATTERN_MAY_BE_TIGHTER -> RESPONSE_LIMIT_TIGHTENED;
      case DISCRIMINATOR_TARGET_RENAMED -> VARIANTS_CHANGED;
      default -> null;
    });
  }

  /** Whether this is a removal after an announced sunset, which {@code --deprecation-days} allows. */
  public boolean isRetirement() {
    return id.endsWith("-retired");
  }

  /** Whether {@code --version-rule} requires at least a new minor version for such a change. */
  public boolean needsNewVersion() {
    return switch (this) {
      case DESCRIPTION_CHANGED, PATTERN_REWRITTEN, MEDIA_TYPE_REWRITTEN, IGNORED_HEADER_CHANGED, ENUM_VALUE_DEPRECATED, SDK_EXTENSION_ADDED,
          SDK_EXTENSION_CHANGED, SDK_EXTENSION_REMOVED, KEYWORD_WITHOUT_EFFECT, DEFAULT_UNUSED, NOT_COMPARED -> false;
      default -> true;
    };
  }

  /** Whether existing programs can fail. A change that breaks only old servers is compatible, unless a check selects that kind. */
  public boolean isBreaking() {
    return !breaks.isEmpty() && !breaks.equals(List.of(OLD_SERVERS));
  }
}
