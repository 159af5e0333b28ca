package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The destinations that a script with network access must not reach: the worker's machine, and the addresses where clouds serve credentials.
 *
 * @param addresses the single addresses that are blocked in addition to the loopback, link-local and multicast ranges
 * @param ipv6 whether the machine has IPv6
 */
record BlockedAddresses(List<InetAddress> addresses, boolean ipv6) {
  private static final List<String> RANGES = List.of("127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/4", "::1/128", "fe80::/10", "ff00::/8");
  /** The services of Alibaba Cloud, Azure, AWS (two) and Google Cloud that are not link-local. */
  private static final List<String> METADATA = List.of("100.100.100.200", "168.63.129.16", "fd00:ec2::254", "fd00:ec2::23", "fd20:ce::254");

  /** Reads the machine's current addresses. */
  static BlockedAddresses ofThisMachine() throws IOException {
    List<InetAddress> addresses = new ArrayList<>(NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).toList());
    boolean ipv6 = addresses.stream().anyMatch(Inet6Address.class::isInstance);
    for (String address : METADATA) {
      addresses.add(InetAddress.getByName(address));
    }
    return new BlockedAddresses(addresses, ipv6);
  }

  boolean contains(InetAddress address) {
    return address.isLoopbackAddress() || address.isAnyLocalAddress() || address.isLinkLocalAddress() || addresses.contains(address);
  }

  /** Returns the input for {@code ip -batch} that blocks the addresses in a namespace with one external interface. */
  List<String> commands(String device) {
    // A prohibit route would not apply to a socket that is bound to the device, which needs no privilege. A local route on that device does.
    Stream<String> routes = Stream.concat(RANGES.stream(), addresses.stream().map(address -> address.getHostAddress().replaceFirst("%.*", "")))
        .filter(destination -> ipv6 || !destination.contains(":")).distinct()
        .map(destination -> "route replace local " + destination + " dev " + device + " table local metric 1");
    // Without any rule, Linux merges the local and main IPv4 tables, and a more specific route that pasta copied from the machine would win.
    return Stream.concat(Stream.of("rule add priority 1 table local"), routes).toList();
  }
}
