package dev.holdfast.fencing.agent;

import dev.holdfast.core.fence.FenceLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A shell script as fence agent. It works in its own folder, and keeps its input in the file {@code input}. */
record ScriptAgent(Path folder) {

    static final String PASSWORD = "ā'sesam\\öffne $dich";

    static final String METADATA = """
            <?xml version="1.0" ?>
            <resource-agent name="fence_script"><parameters>
              <parameter name="ip" required="1" obsoletes="ipaddr"><content type="string"/></parameter>
              <parameter name="ipaddr" required="1" deprecated="1"><content type="string"/></parameter>
              <parameter name="plug" required="0"><content type="string"/></parameter>
              <parameter name="method"><content type="select" default="onoff">
                <option value="onoff"/><option value="cycle"/></content></parameter>
              <parameter name="ssl"><content type="boolean" default="1"/></parameter>
              <parameter name="ssl_insecure"><content type="boolean"/></parameter>
              <parameter name="power_wait"><content type="second" default="2"/></parameter>
              <parameter name="power_timeout"><content type="second" default="20"/></parameter>
            </parameters><actions><action name="off"/><action name="status"/></actions></resource-agent>
            """;

    AgentDevices install(String body) throws IOException {
        return install(METADATA, body);
    }

    AgentDevices install(String metadata, String body) throws IOException {
        Files.writeString(folder.resolve("metadata"), metadata);
        Path script = Files.writeString(
                folder.resolve("fence_script"),
                "#!/bin/sh\ncd \"${0%/*}\"\n[ \"$2\" = metadata ] && exec cat metadata\ncat > input\n" + body + "\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return new AgentDevices(shelf(), name -> PASSWORD, folder.resolve("ipmi0"));
    }

    FenceAgentCatalog shelf() {
        return new FenceAgentCatalog(new AgentFinder(List.of(folder)));
    }

    static FenceLevel level(Map<String, String> options, Duration limit) {
        return new FenceLevel("bmc", "fence_script", options, Map.of("password", "bmc"), List.of(), limit);
    }

    /** Waits until the script has written that file. */
    List<Long> pids(String file) throws IOException, InterruptedException {
        Path path = folder.resolve(file);
        while (!Files.exists(path) || !Files.readString(path).endsWith("\n")) {
            Thread.sleep(5);
        }
        return List.of(Files.readString(path).strip().split(" ")).stream()
                .map(Long::valueOf)
                .toList();
    }

    /** A process that nobody reaps has no command line any more. */
    static void awaitDead(List<Long> pids) throws InterruptedException {
        while (pids.stream()
                .anyMatch(pid -> ProcessHandle.of(pid)
                        .flatMap(process -> process.info().command())
                        .isPresent())) {
            Thread.sleep(5);
        }
    }
}
