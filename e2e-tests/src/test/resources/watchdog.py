"""A simulated /dev/watchdog0 for a machine of infra/ci/machines, as a file that FUSE serves (linux/fuse.h, protocol 7.31).

It follows Documentation/watchdog/watchdog-api.rst. At a reset it takes the machine's network away and writes ~/reset: the test
then cuts the power. ~/expiries says at which expiry of the timer that happens; some real devices wait for the second.
"""
import ctypes
import errno
import os
import select
import socket
import stat
import struct
import subprocess
import time
from pathlib import Path

DEVICE = "/dev/watchdog0"
SYS = Path("/sys/class/watchdog/watchdog0")
GETATTR, OPEN, WRITE, RELEASE, INIT, IOCTL = 3, 14, 16, 18, 26, 39
WITHOUT_ANSWER = (2, 36, 42)
GETSUPPORT, KEEPALIVE, SETTIMEOUT, GETTIMEOUT = 0x80285700, 0x80045705, 0xC0045706, 0x80045707
OPTIONS = 0x8180
DIRECT_IO = 1
HEADER_BYTES = 40


class Device:
    def __init__(self):
        self.timeout = 30
        self.reset_at = None
        self.is_open = False
        self.may_stop = False

    def ping(self):
        if self.reset_at is None:
            (SYS / "state").write_text("active\n")
        self.reset_at = time.monotonic() + self.timeout * int((Path.home() / "expiries").read_text())

    def open(self):
        if self.is_open:
            raise OSError(errno.EBUSY, "busy")
        self.is_open, self.may_stop = True, False
        self.ping()

    def write(self, data):
        self.may_stop = b"V" in data
        self.ping()

    def close(self):
        self.is_open = False
        if self.may_stop:
            self.reset_at = None
            (SYS / "state").write_text("inactive\n")
        else:
            self.ping()

    def control(self, request, data):
        if request == GETSUPPORT:
            return struct.pack("II32s", OPTIONS, 0, b"Simulated timer")
        if request == SETTIMEOUT:
            self.timeout = struct.unpack("i", data)[0]
        elif request not in (KEEPALIVE, GETTIMEOUT):
            raise OSError(errno.ENOTTY, "unknown request")
        if request != GETTIMEOUT:
            self.ping()
        return struct.pack("i", self.timeout)


def answer(device, operation, body):
    if operation == INIT:
        return struct.pack("IIIIHHI", 7, 31, 0, 0, 0, 0, 4096).ljust(64, b"\0")
    if operation == GETATTR:
        return struct.pack("QII6Q10I", 0, 0, 0, 1, *[0] * 8, stat.S_IFREG | 0o600, 1, *[0] * 5)
    if operation == OPEN:
        device.open()
        return struct.pack("QII", 1, DIRECT_IO, 0)
    if operation == WRITE:
        device.write(body[40:])
        return struct.pack("II", len(body) - 40, 0)
    if operation == RELEASE:
        device.close()
        return b""
    if operation == IOCTL:
        return bytes(16) + device.control(struct.unpack_from("I", body, 12)[0], body[32:])
    raise OSError(errno.ENOSYS, "not served")


def plug_in():
    subprocess.run(["mount", "-t", "tmpfs", "tmpfs", "/sys/class/watchdog"], check=True)
    SYS.mkdir()
    for name, value in (("identity", "Simulated timer"), ("nowayout", "0"), ("state", "inactive")):
        (SYS / name).write_text(value + "\n")
    os.mknod("/dev/fuse", stat.S_IFCHR | 0o600, os.makedev(10, 229))
    kernel = os.open("/dev/fuse", os.O_RDWR)
    Path(DEVICE).touch()
    options = f"fd={kernel},rootmode={stat.S_IFREG:o},user_id=0,group_id=0".encode()
    if ctypes.CDLL(None, use_errno=True).mount(b"watchdog", DEVICE.encode(), b"fuse", ctypes.c_ulong(0), options) != 0:
        raise OSError(ctypes.get_errno(), "cannot mount " + DEVICE)
    socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM).sendto(b"READY=1", os.environ["NOTIFY_SOCKET"])
    return kernel


def serve(kernel, device):
    while device.reset_at is None or time.monotonic() < device.reset_at:
        if not select.select([kernel], [], [], 0.02)[0]:
            continue
        request = os.read(kernel, 1 << 16)
        operation, number = struct.unpack_from("=IQ", request, 4)
        if operation in WITHOUT_ANSWER:
            continue
        try:
            error, body = 0, answer(device, operation, request[HEADER_BYTES:])
        except OSError as refused:
            error, body = -refused.errno, b""
        os.write(kernel, struct.pack("IiQ", 16 + len(body), error, number) + body)


if os.environ.get("container") != "holdfast":
    raise SystemExit("this takes the network away: run it only in a machine of infra/ci/machines")
serve(plug_in(), Device())
for card in ("eth0", "eth1"):
    subprocess.run(["ip", "link", "set", card, "down"], check=True)
(Path.home() / "reset").touch()
