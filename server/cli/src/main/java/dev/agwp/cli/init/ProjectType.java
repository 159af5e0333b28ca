package dev.agwp.cli.init;

import java.util.List;

/** A build tool that {@code agwp init} recognizes by the files in the root of a repository. {@link ChecksTemplate} lists the implementations. */
interface ProjectType {
  /** Returns the name in messages. In lower case, it prefixes the checks of a project that has several types. */
  String name();

  boolean matches(Project project);

  /** Returns the checks for a project that matches. Each must be able to fail, so a project without tests may get none. */
  List<SuggestedCheck> checks(Project project);
}
