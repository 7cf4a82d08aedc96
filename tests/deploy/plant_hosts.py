"""Hosts of a plant on one machine: its Debian release with systemd and sshd, each in a container and a network namespace of its
own. They reach each other and this machine, and nothing else. Needs root."""
import os
import platform
import shutil
import subprocess
import time

NETWORK = "10.77.0"
BRIDGE = "cohort-hosts"
#: Beside what Cohort's own package asks for, which the images get before: there is no network at the installation.
PACKAGES = ["systemd", "systemd-sysv", "dbus", "openssh-server", "iproute2"]


def run(*words, **options):
    done = subprocess.run(words, check=False, capture_output=True, text=True, **options)
    if done.returncode != 0:
        raise SystemExit(f"{' '.join(words)[:200]} ended with {done.returncode}:\n{done.stderr}{done.stdout[-2000:]}")
    return done.stdout


def dependencies(package):
    """Names of the packages that a .deb needs."""
    listed = run("dpkg-deb", "-f", package, "Depends")
    return [part.split()[0] for part in listed.split(",")]


class NoContainers(Exception):
    """This machine cannot boot a host; it has nothing to do with what would run there."""


class Image:
    """A Debian with all that a host needs, but Cohort; made once a build folder."""

    def __init__(self, folder, package):
        self.root = os.path.join(folder, "image")
        self.key = os.path.join(folder, "key")
        done = os.path.join(folder, "image.done")
        wanted = " ".join(PACKAGES + dependencies(package))
        if os.path.exists(done) and open(done, encoding="utf-8").read() == wanted:
            return
        shutil.rmtree(self.root, ignore_errors=True)
        os.makedirs(folder, exist_ok=True)
        if not os.path.exists(self.key):
            run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.key)
        suite = platform.freedesktop_os_release()["VERSION_CODENAME"]  # The package depends on this release's libraries.
        run("debootstrap", "--variant=minbase", "--include=ca-certificates", suite, self.root, self._mirror())
        shutil.copytree("/etc/apt/apt.conf.d", os.path.join(self.root, "etc/apt/apt.conf.d"), dirs_exist_ok=True)
        for path in ("/etc/resolv.conf", "/etc/hosts"):
            shutil.copy(path, self.root + path)
        run("chroot", self.root, "sh", "-c", "apt-get update -qq && DEBIAN_FRONTEND=noninteractive "
            f"apt-get install -y -qq --no-install-recommends {wanted} && apt-get clean")
        os.makedirs(os.path.join(self.root, "root/.ssh"), mode=0o700, exist_ok=True)
        shutil.copy(self.key + ".pub", os.path.join(self.root, "root/.ssh/authorized_keys"))
        with open(done, "w", encoding="utf-8") as file:
            file.write(wanted)

    @staticmethod
    def _mirror():
        """Where this machine has Debian's own packages from."""
        uri = run("apt-get", "download", "--print-uris", "base-files").split("'")[1]
        return uri.split("/pool/")[0]


class PlantHost:
    """One container. Its disk outlives its power."""

    def __init__(self, image, folder, number):
        self.name = f"host{number}"
        self.address = f"{NETWORK}.{number}"
        self.image = image
        self.folder = os.path.join(folder, self.name)
        self.root = os.path.join(self.folder, "root")
        self.process = None
        self._clear()
        for part in ("disk", "work", "root"):
            os.makedirs(os.path.join(self.folder, part), exist_ok=True)
        run("mount", "-t", "overlay", "overlay", "-o",
            f"lowerdir={image.root},upperdir={self.folder}/disk,workdir={self.folder}/work", self.root)
        with open(os.path.join(self.root, "etc/hostname"), "w", encoding="utf-8") as file:
            file.write(self.name + "\n")
        run("ip", "netns", "add", self.name)
        run("ip", "link", "add", f"to-{self.name}", "type", "veth", "peer", "name", "eth0", "netns", self.name)
        run("ip", "link", "set", f"to-{self.name}", "master", BRIDGE, "up")
        run("ip", "-n", self.name, "link", "set", "lo", "up")
        run("ip", "-n", self.name, "link", "set", "eth0", "up")
        run("ip", "-n", self.name, "address", "add", f"{self.address}/24", "dev", "eth0")

    def _clear(self):
        """What a run that was killed may have left."""
        subprocess.run(["pkill", "-9", "-f", f"systemd-nspawn .*--machine={self.name} "], check=False)
        subprocess.run(["umount", "--lazy", self.root], check=False, capture_output=True)
        subprocess.run(["ip", "netns", "del", self.name], check=False, capture_output=True)
        shutil.rmtree(self.folder, ignore_errors=True)

    def power_on(self):
        with open(os.path.join(self.folder, "console.log"), "ab") as log:
            self.process = subprocess.Popen(
                ["systemd-nspawn", "--quiet", "--register=no", "--keep-unit", "--boot", "--console=read-only",
                 f"--machine={self.name}", f"--network-namespace-path=/run/netns/{self.name}", "-D", self.root],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        end = time.monotonic() + 60
        while self.ssh("true", check=False).returncode != 0:
            if time.monotonic() > end:
                raise NoContainers(f"{self.name} does not boot: see {self.folder}/console.log")
            time.sleep(0.5)

    def power_off(self):
        """As if the plug were pulled."""
        if self.process is None:
            return
        children = run("pgrep", "-P", str(self.process.pid)).split()
        for child in children:  # its first process: with it the kernel ends all of the container
            run("kill", "-9", child)
        self.process.kill()
        self.process.wait()
        self.process = None

    def ssh_words(self):
        return ["ssh", "-i", self.image.key, "-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null",
                "-o", "LogLevel=ERROR", "-o", "ConnectTimeout=2", "-o", "BatchMode=yes"]

    def ssh(self, command, check=True):
        return subprocess.run([*self.ssh_words(), f"root@{self.address}", command], capture_output=True, text=True, check=check)

    def remove(self):
        self.power_off()
        subprocess.run(["umount", self.root], check=False)
        subprocess.run(["ip", "netns", "del", self.name], check=False)


class Network:
    def __enter__(self):
        subprocess.run(["ip", "link", "del", BRIDGE], check=False, capture_output=True)
        run("ip", "link", "add", BRIDGE, "type", "bridge")
        run("ip", "address", "add", f"{NETWORK}.254/24", "dev", BRIDGE)
        run("ip", "link", "set", BRIDGE, "up")
        return self

    def __exit__(self, *_):
        subprocess.run(["ip", "link", "del", BRIDGE], check=False)
