package dev.holdfast.console.http;

import java.util.Map;
import java.util.Optional;

/**
 * A request that has passed the checks of host, login and, for a POST, token.
 *
 * @param path decoded, without the query
 * @param parameters decoded: those of the query for a GET, those of the form for a POST
 */
public record Request(String path, Map<String, String> parameters, Visitor visitor) {

    /** Its name among the attributes of Micronaut's request, and so as a parameter of a controller. */
    public static final String ATTRIBUTE = "request";

    public Request {
        parameters = Map.copyOf(parameters);
    }

    /** The value of a parameter; empty if it is missing or blank. */
    public Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get(name)).filter(value -> !value.isBlank());
    }
}
