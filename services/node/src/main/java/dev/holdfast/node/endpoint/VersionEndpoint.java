package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.release.VersionReport;
import dev.holdfast.node.service.OwnVersion;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;

/** Which release this process runs. */
@Controller(VersionReport.PATH)
final class VersionEndpoint {

    private final OwnVersion version;

    VersionEndpoint(OwnVersion version) {
        this.version = version;
    }

    @Get(produces = MediaType.TEXT_PLAIN)
    String version() {
        return version.report().text();
    }
}
