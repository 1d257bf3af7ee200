package dev.holdfast.console.http;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import java.util.Map;

/** The usual answers of controllers. {@link SecurityFilter} adds the headers that they do not set. */
public final class Responses {

    private Responses() {}

    public static MutableHttpResponse<String> html(String page) {
        return HttpResponse.ok(page).contentType("text/html; charset=utf-8");
    }

    public static MutableHttpResponse<String> page(String template, Map<String, Object> parameters) {
        return html(Templates.render(template, parameters));
    }

    /** Sends the browser to another path of this console. */
    public static MutableHttpResponse<String> seeOther(String location) {
        return HttpResponse.<String>status(HttpStatus.SEE_OTHER).header("Location", location);
    }
}
