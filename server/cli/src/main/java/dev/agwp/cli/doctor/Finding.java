package dev.agwp.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.cli.client.Server;

/** What {@code doctor} found at one place: {@code ok}, a {@code warning}, or a {@code fault} where something does not work. */
public final class Finding {
  private Finding() {}

  public static JsonNode ok(String check, String found) {
    return of("ok", check, found);
  }

  /** @param found what is so, and what to do */
  public static JsonNode warning(String check, String found) {
    return of("warning", check, found);
  }

  /** @param found as of a warning */
  public static JsonNode fault(String check, String found) {
    return of("fault", check, found);
  }

  private static JsonNode of(String level, String check, String found) {
    return Server.JSON.createObjectNode().put("level", level).put("check", check).put("found", found);
  }
}
