package dev.holdfast.console.http;

import java.util.function.Function;

/** One path of the console. A GET changes nothing. A {@link dev.holdfast.view.Failure} is shown with its message. */
public record Route(Method method, String path, Function<Request, Response> answer) {

    /** The methods that are served. */
    public enum Method {
        GET,
        POST
    }

    public static Route get(String path, Function<Request, Response> answer) {
        return new Route(Method.GET, path, answer);
    }

    public static Route post(String path, Function<Request, Response> answer) {
        return new Route(Method.POST, path, answer);
    }
}
