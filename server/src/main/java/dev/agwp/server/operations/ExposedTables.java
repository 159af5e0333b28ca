package dev.agwp.server.operations;

/**
 * Privileges that other roles have on AGWP's tables. Both components are SQL, with quoted identifiers.
 *
 * @param roles the grantees, which may include {@code public}
 * @param tables the object of a REVOKE statement
 */
public record ExposedTables(String roles, String tables) {
  String error() {
    return "everyone can read or write AGWP's tables as " + roles + ", which bypasses authentication. Run as the tables' owner: revoke all on "
        + tables + " from " + roles + ";";
  }

  String warning() {
    return "other roles can read or write AGWP's tables, which bypasses authentication: " + roles + ". Unless servers or backups use these roles, "
        + "run as the tables' owner: revoke all on " + tables + " from " + roles + ";";
  }
}
