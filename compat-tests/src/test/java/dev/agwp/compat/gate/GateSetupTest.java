package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Thorough
final class GateSetupTest {
  @Test
  void the_printed_commands_verify_a_commit_after_init(@TempDir Path directory) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    Command.installed("make", "make");
    try (GateSite site = new GateSite(directory)) {
      site.startServer();
      site.environment.remove("AGWP_TOKEN");
      site.environment.put("ORIGIN", directory + "/Ada's $shop.git");
      site.shell("""
          git init -q --bare -b main "$ORIGIN" && git remote add origin "$ORIGIN"
          printf 'test:\\n\\tgrep -q test Makefile\\n' > Makefile
          agwp init
          """);

      List<String> commands = site.shell("""
          agwp-server gate-setup --db jdbc:sqlite:../agwp.db --checkout "$ORIGIN" --directory "Ada's keys"
          git add . && git commit -qm Checks && git push -q origin main
          """).lines().filter(line -> line.startsWith("  ")).toList();
      site.environment.remove("AGWP_SERVER");

      assertThat(commands).hasSize(3);
      site.start("worker", commands.get(0));
      assertThat(site.expect(0, commands.get(1))).contains("Gate passed");
      assertThat(site.expect(0, commands.get(2))).contains("Verified: every check passed");
      assertThat(site.shell("git add . && git ls-files").lines()).containsExactly("Makefile", "checks.yaml");
    }
  }
}
