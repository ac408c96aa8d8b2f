"""One of two QEMU guests, whose two cables lead only to each other."""
import socket
import subprocess
import time


class Guest:
    """Boots from the folder that qemu/prepare has filled. The serial ports are console, commands, fence agent and records."""

    def __init__(self, folder, number, accelerator, timeout):
        self.folder, self.number, self.accelerator, self.timeout = folder, number, accelerator, timeout
        self.name = f"node{number}"
        self.process = self.commands = self.fence_agent = None

    def power_on(self):
        words = f"""qemu-system-x86_64 -accel {self.accelerator} -m 1536 -nodefaults -display none -no-reboot
            -kernel kernel -initrd initrd.cpio
            -virtfs local,path=/,mount_tag=host,security_model=none,readonly=on,multidevs=remap
            -drive file={self.name}.data,format=raw,if=virtio -drive file={self.name}.replicated,format=raw,if=virtio
            -chardev file,id=console,path={self.name}.log,append=on -serial chardev:console""".split()
        for cable in (0, 1):
            words += ["-netdev", f"dgram,id=n{cable},local.type=unix,local.path=cable{cable}.{self.number},"
                                 f"remote.type=unix,remote.path=cable{cable}.{3 - self.number}",
                      "-device", f"virtio-net-pci,netdev=n{cable},romfile=,mac=52:54:00:00:0{cable}:0{self.number}"]
        ports = [socket.socketpair(), socket.socketpair()]
        for ours, theirs in ports:
            ours.settimeout(self.timeout)
            words += ["-chardev", f"socket,id=s{theirs.fileno()},fd={theirs.fileno()}", "-serial", f"chardev:s{theirs.fileno()}"]
        words += ["-chardev", f"file,id=records,path={self.name}.acknowledged,append=on", "-serial", "chardev:records"]
        words += ["-append", f"console=ttyS0 panic=-1 mitigations=off norandmaps run={self.folder} number={self.number}"]
        self.process = subprocess.Popen(words, cwd=self.folder, stdin=subprocess.DEVNULL,
                                        pass_fds=[theirs.fileno() for _, theirs in ports])
        for _, theirs in ports:
            theirs.close()
        self.commands, self.fence_agent = (ours.makefile("rw") for ours, _ in ports)
        self._read_result()

    def power_off(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def _read_result(self):
        output = ""
        while line := self.commands.readline():
            if line.startswith("@exit "):
                return int(line.split()[1]), output.strip()
            output += line
        raise AssertionError(f"{self.name} is off")

    def run(self, command, patience=0):
        """Returns the output of a command, which is repeated for some seconds until it succeeds."""
        end = time.monotonic() + patience
        while True:
            print(command, file=self.commands, flush=True)
            code, output = self._read_result()
            if code == 0:
                return output
            assert time.monotonic() < end, f"{self.name}: `{command}` exits with {code}: {output}"
            time.sleep(3)

    def wait_for(self, command):
        return self.run(command, self.timeout)

    def serve_fencing(self, target):
        """Waits for this guest's fence agent, and turns its target off."""
        assert self.fence_agent.readline().strip() == target.name, f"{self.name} does not fence {target.name}"
        target.power_off()
        print("off", file=self.fence_agent, flush=True)

    def acknowledged(self) -> list[str]:
        """Returns the records that this guest has reported as synced, without a last one that it could not finish."""
        return (self.folder / f"{self.name}.acknowledged").read_text().split("\n")[:-1]

    def console(self):
        return (self.folder / f"{self.name}.log").read_text(errors="replace")
