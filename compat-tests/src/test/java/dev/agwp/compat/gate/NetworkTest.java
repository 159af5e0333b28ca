package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a check with network access reaches. The gate runs on a simulated machine, which has no connection to the real network. */
@CiTier
@Timeout(300)
@EnabledOnOs(OS.LINUX)
final class NetworkTest {
  /** Connect only to the servers of test-machine.py. For link-local and metadata addresses, only read the routes. */
  private static final String CHECKS = """
      defaults: {network: true, timeout_seconds: 60}
      checks:
        connections:
          run: |
            for address in 203.0.113.1 2001:db8:1::1; do
              [ "$(cat < /dev/tcp/$address/7000)" = gateway ]
            done
            for address in 127.0.0.1 ::1 203.0.113.2 2001:db8:1::2 10.9.9.9 2001:db8:9::9; do
              if cat < /dev/tcp/$address/7000; then exit 1; fi
            done
        dns: {run: getent hosts gateway | grep 203.0.113.1}
        ports:
          matrix: {COPY: [a, b]}
          run: |
            sleep 1.5
            perl -MIO::Socket -e '$server = IO::Socket::INET->new(LocalPort => 7000, Listen => 1) or die $!; sleep 2'
        routes:
          run: |
            if ip route flush table local; then exit 1; fi
            if unshare --user --map-root-user ip route flush table local; then exit 1; fi
            for address in 169.254.169.254 169.254.170.2 fe80::1 fd00:ec2::254 100.100.100.200 127.0.0.1 ::1 10.9.9.9 2001:db8:9::9; do
              ip route get $address | grep ^local
              # Any process can bind a socket to an interface.
              ip route get $address oif eth0 | grep ^local
            done
      """;
  private static final String MACHINE = "python3 ../test-machine.py ";
  private static final String GATE = "agwp gate --local --concurrency 5 --timeout 2m --sandbox ";

  @TempDir
  private Path directory;
  private GateSite site;

  @BeforeEach
  void commitChecks() throws IOException {
    assumeTrue(GateSite.isRoot() && Files.exists(Path.of("/dev/net/tun")));
    Command.installed("bwrap", "bubblewrap");
    Command.installed("pasta", "passt");
    Command.installed("ip", "iproute2");
    site = new GateSite(directory);
    try (InputStream script = NetworkTest.class.getResourceAsStream("test-machine.py")) {
      Files.copy(script, directory.resolve("test-machine.py"));
    }
    site.commit(CHECKS);
  }

  @AfterEach
  void closeSite() {
    if (site != null) {
      site.close();
    }
  }

  @Test
  void bubblewrap_of_an_ordinary_user_reaches_only_other_hosts() {
    site.shell("chown -R 54321:54321 . ~ $TMPDIR");

    assertAllPass("setpriv --reuid=54321 --regid=54321 --clear-groups " + GATE + "bubblewrap");
  }

  @Test
  void bubblewrap_of_root_reaches_only_other_hosts_and_rejects_the_checks_without_pasta() {
    site.shell("mkdir ../broken && printf '#!/bin/sh\\necho no tun device >&2; exit 1' > ../broken/pasta && chmod +x ../broken/pasta");

    assertThat(site.expect(2, "PATH=$PWD/../broken:$PATH " + MACHINE + GATE + "bubblewrap"))
        .contains("network_unavailable", "no tun device", "passt", "--share-network");
    assertAllPass(GATE + "bubblewrap");
  }

  @Test
  void a_container_reaches_only_other_hosts() throws IOException {
    TestImage.build(site);

    assertAllPass(GATE + "container --worker-option=--mount=/usr --worker-option=--image=" + TestImage.NAME);
  }

  private void assertAllPass(String gate) {
    assertThat(site.expect(0, MACHINE + gate)).contains("5 checks passed");
    assertThat(GateSite.processesWith(directory + "/scratch")).isEmpty();
  }
}
