package dev.agwp.compat.api;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The baseline of breaking changes that are already in the SDKs. */
record KnownBreaks(List<Entry> entries) {
  static final Path FILE = Path.of("api/known-breaks.yaml");

  record Entry(String language, List<String> releases, String reason, List<String> changes) {}

  static KnownBreaks read() throws IOException {
    return new KnownBreaks(List.of(new YAMLMapper().readValue(FILE.toFile(), Entry[].class)));
  }

  Set<String> of(String language, String release) {
    return entries.stream().filter(entry -> entry.language().equals(language) && entry.releases().contains(release))
        .flatMap(entry -> entry.changes().stream()).collect(Collectors.toSet());
  }
}
