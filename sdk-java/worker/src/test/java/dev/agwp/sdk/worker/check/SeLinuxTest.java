package dev.agwp.sdk.worker.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SeLinuxTest {
  private static final List<Path> UNLABELLED = List.of(Path.of("Ann's tools"));

  @Test
  void an_unlabelled_mount_is_rejected_with_the_command_that_labels_it() {
    assertThatIllegalArgumentException().isThrownBy(() -> SeLinux.disablesConfinement(UNLABELLED, false))
        .withMessageContainingAll("chcon -R -t container_file_t 'Ann'\\''s tools'", "--allow-unconfined");
  }

  @Test
  void the_option_disables_confinement_only_for_an_unlabelled_mount() {
    assertThat(SeLinux.disablesConfinement(UNLABELLED, true)).isTrue();
    assertThat(SeLinux.disablesConfinement(List.of(), true)).isFalse();
  }
}
