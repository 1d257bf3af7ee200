package dev.holdfast.console.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Styles, scripts and icons from the class path. They are the same for every cluster, and need no login. */
final class StaticFiles {

    /** No part begins with a dot, so no path leaves the two folders. */
    private static final Pattern FILE = Pattern.compile("/(?:assets|webjars)(?:/\\w[\\w.-]*){1,8}\\.(\\w+)");

    private static final Map<String, String> TYPES = Map.of(
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png");

    private StaticFiles() {}

    static boolean owns(String path) {
        return path.startsWith("/assets/") || path.startsWith("/webjars/") || path.equals("/favicon.ico");
    }

    /** @throws Refusal if there is no such file */
    static Response.Content read(String path) throws IOException {
        Matcher file = FILE.matcher(path);
        boolean isLibrary = path.startsWith("/webjars/");
        if (file.matches() && TYPES.containsKey(file.group(1))) {
            try (InputStream in =
                    StaticFiles.class.getResourceAsStream((isLibrary ? "/META-INF/resources" : "") + path)) {
                if (in != null) {
                    // The path of a library holds its version.
                    Map<String, String> headers = isLibrary ? Map.of("Cache-Control", "max-age=604800") : Map.of();
                    return new Response.Content(200, TYPES.get(file.group(1)), in.readAllBytes(), headers);
                }
            }
        }
        throw new Refusal(404, "There is no such file.");
    }
}
