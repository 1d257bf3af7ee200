package dev.holdfast.node.endpoint;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.util.stream.Stream;

/** {@code yes} if this process or its supervisor runs a Holdfast, Java or system library that was updated since. */
@Controller("/restart-due")
@ExecuteOn(TaskExecutors.BLOCKING)
final class RestartDueEndpoint {

    @Get(produces = MediaType.TEXT_PLAIN)
    synchronized String isDue() {
        ProcessHandle self = ProcessHandle.current();
        Stream<ProcessHandle> supervisor = self.parent().filter(parent -> parent.pid() != 1).stream();
        return Stream.concat(Stream.of(self), supervisor).anyMatch(process -> ReplacedCode.isRunBy(process.pid())) ? "yes\n" : "no\n";
    }
}
