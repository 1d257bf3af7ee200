package dev.holdfast.console.http;

import java.util.function.Function;

/** Decides who gets to the routes. Only static files are served without it. */
public interface Gate {

    /** Asks the routes in the name of a visitor, or answers by itself. */
    Response pass(Call call, Function<Visitor, Response> routes);
}
