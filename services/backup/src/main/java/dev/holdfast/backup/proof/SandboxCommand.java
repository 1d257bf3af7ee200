package dev.holdfast.backup.proof;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.host.process.SmallJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command line of a sandbox. Each program becomes the next: a shell lowers the priority; unshare makes the network, and ip
 * fills it; bubblewrap makes the other namespaces; a user namespace takes all rights over the node away; then {@link Starter} runs.
 * Nothing of the backup is read or run before that last step.
 *
 * @param mounts arguments of bwrap(1) for what the copy sees of the node
 * @param group the cgroup to enter; empty for none
 */
record SandboxCommand(
        CopySpec copy,
        CopyUser user,
        Workspace workspace,
        List<String> mounts,
        Optional<Path> group,
        Settings settings) {

    /** Said once the namespaces are there. A line on stdin lets it go on. */
    static final String WAITS = "WAITS";

    private static final String PREPARE =
            "echo 1000 >/proc/self/oom_score_adj; [ -z \"$0\" ] || echo 0 >\"$0/cgroup.procs\"; exec \"$@\"";
    private static final String WAIT = "echo " + WAITS + "; read -r go; umask 022; exec \"$@\"";
    /** What a service that starts as root needs to become its own user. They count in the copy's user namespace alone. */
    private static final String CAPABILITIES =
            "-all,+chown,+dac_override,+fowner,+fsetid,+kill,+setgid,+setuid,+sys_chroot";

    private static final int MOST_PROCESSES = 4096;
    private static final Map<String, String> PACKAGES = Map.of(
            "bwrap",
            "bubblewrap",
            "ip",
            "iproute2",
            "unshare",
            "util-linux",
            "setpriv",
            "util-linux",
            "ionice",
            "util-linux",
            "prlimit",
            "util-linux");
    /** Minor numbers of the devices that a machine may need; the major one is 10 (admin-guide/devices of Linux). */
    private static final Map<String, Integer> MINOR = Map.of("/dev/kvm", 232, "/dev/net/tun", 200);

    static void requireTools(Settings settings) throws NotProven {
        for (Map.Entry<String, String> tool : new TreeMap<>(PACKAGES).entrySet()) {
            if (SearchPath.of(settings.toolPath()).find(tool.getKey()).isEmpty()) {
                throw new NotProven("this node has no program " + tool.getKey() + ": apt install " + tool.getValue());
            }
        }
    }

    /** The Java and the class path of this process. */
    static List<Path> runtime() {
        return Stream.concat(Stream.of(Path.of(System.getProperty("java.home"))), classPath().stream())
                .toList();
    }

    private static List<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(":"))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .toList();
    }

    List<String> arguments() {
        List<String> all = new ArrayList<>(
                List.of("/bin/sh", "-ec", PREPARE, group.map(Path::toString).orElse("")));
        all.addAll(List.of("nice", "-n", Integer.toString(settings.niceness()), "ionice", "-t", "-c", "2", "-n", "7"));
        all.addAll(
                user.shifted()
                        ? List.of("unshare", "--net")
                        : List.of("unshare", "--user", "--map-root-user", "--net"));
        all.addAll(shell(CopyNetwork.script(copy.spec(), copy.values().address(), user.outside()) + "exec \"$@\""));
        all.addAll(bubblewrap());
        if (user.shifted()) {
            all.addAll(shell(openDevices() + "exec \"$@\""));
            all.addAll(List.of("unshare", "--user", "--keep-caps"));
            all.addAll(shell(WAIT));
            all.add("setpriv");
            all.addAll(user.account().options());
            all.addAll(List.of("--bounding-set", CAPABILITIES, "--"));
        } else {
            all.addAll(shell(WAIT));
        }
        all.addAll(List.of("prlimit", "--nproc=" + MOST_PROCESSES, "--core=0", "--"));
        all.addAll(List.of(
                "env", "PATH=" + SearchPath.inherited(), "HOME=/tmp", "USER=" + user.name(), "LOGNAME=" + user.name()));
        all.addAll(starter());
        return all;
    }

    private static List<String> shell(String script) {
        return List.of("/bin/sh", "-ec", script, "sandbox");
    }

    private List<String> bubblewrap() {
        List<String> all = new ArrayList<>(List.of(
                "bwrap",
                "--die-with-parent",
                "--unshare-pid",
                "--unshare-ipc",
                "--unshare-uts",
                "--unshare-cgroup-try",
                "--cap-drop",
                "ALL",
                "--proc",
                "/proc",
                "--dev",
                "/dev"));
        all.addAll(
                user.shifted()
                        ? List.of("--cap-add", "CAP_SYS_ADMIN", "--cap-add", "CAP_MKNOD")
                        : List.of(
                                "--unshare-user",
                                "--uid",
                                "" + user.account().user(),
                                "--gid",
                                "" + user.account().group()));
        all.addAll(mounts);
        devices()
                .forEach(device -> all.addAll(
                        List.of("--dir", Path.of(device).getParent().toString(), "--dev-bind", device, device)));
        all.addAll(List.of(
                "--dir",
                "/holdfast/devices",
                "--bind",
                workspace.volume().toString(),
                Starter.VOLUME.toString(),
                "--ro-bind",
                workspace.given().toString(),
                Starter.GIVEN.toString(),
                "--remount-ro",
                "/dev",
                "--remount-ro",
                "/",
                "--chdir",
                "/",
                "--"));
        return all;
    }

    private List<String> devices() {
        MachineSpec machine = copy.spec().machine();
        List<String> devices = new ArrayList<>();
        if (machine != null && machine.accelerator() == MachineSpec.Accelerator.KVM) {
            devices.add("/dev/kvm");
        }
        if (CopyNetwork.hasBridge(copy.spec())) {
            devices.add("/dev/net/tun");
        }
        return devices.stream().filter(device -> Files.exists(Path.of(device))).toList();
    }

    /** The copy is in no group of the node, so it gets device files of its own. */
    private String openDevices() {
        return devices().isEmpty()
                ? ""
                : "mount -n -t tmpfs -o size=16k,mode=755 none /holdfast/devices\n"
                        + devices().stream()
                                .map(device ->
                                        "mknod -m 666 /holdfast/devices/%d c 10 %<d; mount -n --bind /holdfast/devices/%<d %s\n"
                                                .formatted(MINOR.get(device), device))
                                .collect(Collectors.joining());
    }

    private List<String> starter() {
        String classPath = classPath().stream().map(Path::toString).collect(Collectors.joining(":"));
        List<String> command = new ArrayList<>(SmallJvm.command(
                Path.of(System.getProperty("java.home")),
                classPath,
                Starter.class,
                List.of(copy.values().node(), copy.values().holdfastLib())));
        // A database's driver needs more than the guard does.
        command.addAll(command.indexOf("-cp"), List.of("-Xmx64m", "-XX:MaxMetaspaceSize=64m", "-Xss1m"));
        return command;
    }
}
