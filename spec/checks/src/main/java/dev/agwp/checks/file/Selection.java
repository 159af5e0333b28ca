package dev.agwp.checks.file;

import java.util.List;

/**
 * What makes a run partial. Such a run never decides the commit, even if it omits no check.
 *
 * @param names the checks and matrices that the user has selected
 * @param omitted the checks that are neither selected nor needed
 */
public record Selection(List<String> names, List<Check> omitted) {
  /** Why an omitted check has no result. */
  public static final String OMITTED = "not selected by --only";
}
