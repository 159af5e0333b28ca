/** The client of AGWP, its worker and a server for tests. */
module dev.agwp.sdk {
  requires transitive dev.agwp.attestation;
  requires transitive com.fasterxml.jackson.databind;
  requires transitive java.net.http;
  requires transitive java.sql;
  requires transitive org.jspecify;
  requires transitive com.fasterxml.jackson.datatype.jsr310;
  requires org.slf4j;
  // For the signal handlers of Worker.runUntilSignal.
  requires jdk.unsupported;
  // Only for OpenTelemetryMiddleware.
  requires static io.opentelemetry.api;
  requires static io.opentelemetry.context;

  exports dev.agwp.sdk;
  exports dev.agwp.sdk.model;
  exports dev.agwp.sdk.nullness;
  exports dev.agwp.sdk.testing;
  // The low-level calls, and helpers for the Kotlin SDK.
  exports dev.agwp.sdk.internal;
  exports dev.agwp.sdk.internal.stock;

  // Messages are read and written by reflection, by our mapper and by those of callers.
  opens dev.agwp.sdk.model;
  opens dev.agwp.sdk to com.fasterxml.jackson.databind;
}
