"""Runs its arguments on a simulated machine, whose only neighbour is a simulated gateway. Needs root.

Both have a server on port 7000 that sends their name. The machine has a resolver at the address of systemd-resolved, which knows only the gateway.
"""

import ctypes
import socket
import subprocess
import sys
import threading

CLONE_NEWNS = 0x20000
CLONE_NEWNET = 0x40000000


def shell(script: str) -> None:
    subprocess.run(["sh", "-ec", script], check=True)


def serve(name: bytes) -> None:
    server = socket.create_server(("::", 7000), family=socket.AF_INET6, dualstack_ipv6=True)

    def accept() -> None:
        while True:
            with server.accept()[0] as client:
                client.sendall(name)

    threading.Thread(target=accept, daemon=True).start()


def resolve(server: socket.socket) -> None:
    while True:
        query, client = server.recvfrom(512)
        question = query[12 : query.index(0, 12) + 5]
        known = question == b"\7gateway\4corp\4test\0\0\1\0\1"
        record = bytes.fromhex("c00c 0001 0001 00000000 0004") + socket.inet_aton("203.0.113.1") if known else b""
        server.sendto(query[:2] + bytes([0x81, 0x80, 0, 1, 0, known, 0, 0, 0, 0]) + question + record, client)


def unshare(flags: int) -> None:
    if ctypes.CDLL(None).unshare(flags) != 0:
        sys.exit("cannot create a namespace")


unshare(CLONE_NEWNET | CLONE_NEWNS)
shell("""
    mount --make-rprivate /
    mount -t tmpfs -o mode=755 tmpfs /run
    mkdir /run/upper /run/work /run/resolve /run/netns
    mount -t overlay -o lowerdir=/etc,upperdir=/run/upper,workdir=/run/work overlay /etc
    printf 'nameserver 127.0.0.53\\nsearch corp.test\\noptions timeout:2\\n' > /run/resolve/stub-resolv.conf
    ln -sf ../run/resolve/stub-resolv.conf /etc/resolv.conf
    # The mode that udev sets on a real machine.
    mount -t tmpfs -o mode=755 tmpfs /dev/net
    mknod -m 666 /dev/net/tun c 10 200
    touch /run/netns/gateway
    mount --bind /proc/self/ns/net /run/netns/gateway
""")
serve(b"gateway")

unshare(CLONE_NEWNET)
shell("""
    ip link set lo up
    ip link add eth0 type veth peer eth0 netns gateway
    ip -n gateway address add 203.0.113.1/24 dev eth0
    ip -n gateway address add 2001:db8:1::1/64 dev eth0 nodad
    ip -n gateway link set eth0 up
    ip address add 203.0.113.2/24 dev eth0
    ip address add 2001:db8:1::2/64 dev eth0 nodad
    # Recent versions of pasta use IPv6 only if the interface has such an address, and Linux assigns its own with a delay.
    ip address add fe80::2/64 dev eth0 nodad
    ip link set eth0 up
    ip route add default via 203.0.113.1
    ip route add default via 2001:db8:1::1
    ip address add 10.9.9.9/32 dev lo
    ip address add 2001:db8:9::9/128 dev lo
    # Clouds add such a route, and recent versions of pasta copy it.
    ip route add 169.254.169.254 via 203.0.113.1
""")
serve(b"machine")
resolver = socket.socket(type=socket.SOCK_DGRAM)
resolver.bind(("127.0.0.53", 53))
threading.Thread(target=resolve, args=[resolver], daemon=True).start()
sys.exit(subprocess.run(sys.argv[1:], check=False).returncode)
