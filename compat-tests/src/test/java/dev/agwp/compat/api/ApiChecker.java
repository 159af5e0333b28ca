package dev.agwp.compat.api;

import dev.agwp.compat.Release;
import java.io.IOException;
import java.util.List;

/** Finds the changes in one SDK that break programs written against an earlier release. */
interface ApiChecker {
  String language();

  /** The version of the first release that has this SDK. */
  String firstRelease();

  /** Returns one line per breaking change between the release and this build. */
  List<String> breakingChangesSince(Release release) throws IOException;
}
