package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The resolv.conf of a private network. A name server at a blocked address, such as that of systemd-resolved, is replaced by an address whose DNS
 * queries pasta forwards to it. pasta can do that for the first name server of each IP version.
 */
final class ResolverFile {
  static final Path PATH = Path.of("/etc/resolv.conf");
  /** Both addresses are reserved for documentation, so they hide no real host. */
  private static final String FORWARDED_IPV4 = "198.51.100.53";
  private static final String FORWARDED_IPV6 = "2001:db8::53";
  private static final Pattern NAME_SERVER = Pattern.compile("nameserver\\s+(\\d+(?:\\.\\d+){3}|\\p{XDigit}*:[\\p{XDigit}:.]+)");

  private ResolverFile() {}

  /** Writes the machine's configuration, adapted, to the file. */
  static void write(Path file, BlockedAddresses blocked) throws IOException {
    List<String> lines = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (String line : Files.exists(PATH) ? Files.readAllLines(PATH, ISO_8859_1) : List.<String>of()) {
      Matcher nameServer = NAME_SERVER.matcher(line);
      if (nameServer.lookingAt()) {
        InetAddress address = InetAddress.getByName(nameServer.group(1));
        String forwarded = address instanceof Inet4Address ? FORWARDED_IPV4 : FORWARDED_IPV6;
        if (seen.add(forwarded) && blocked.contains(address)) {
          lines.add("nameserver " + forwarded);
          continue;
        }
      }
      lines.add(line);
    }
    Files.write(file, lines, ISO_8859_1);
  }

  /** Returns the addresses in a written file that pasta must forward. */
  static List<String> forwardedAddresses(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file, ISO_8859_1);
    return List.of(FORWARDED_IPV4, FORWARDED_IPV6).stream().filter(address -> lines.contains("nameserver " + address)).toList();
  }
}
