package dev.holdfast.console.manage;

import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Request;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the pages of a task are about.
 *
 * @param name of the guest or the image; empty for the cluster
 * @param page what its page is called, after "Show"
 */
public record TaskSubject(String name, String page, String link) {

    /** @param isGuest whether there is a guest of a name */
    static TaskSubject of(Task task, Request form, Predicate<String> isGuest) {
        String guest = form.parameter("guest").orElse("").strip();
        String image = form.parameter("image").orElse("");
        return switch (task.about()) {
            case CLUSTER -> new TaskSubject("", "planned work", "/#work");
            case ISO -> new TaskSubject(image.substring(image.lastIndexOf('/') + 1), "the ISO images", "/isos");
            case NEW_GUEST, GUEST ->
                Stream.of(form.parameter("as").orElse("").strip(), guest)
                        .filter(isGuest)
                        .findFirst()
                        .map(name -> new TaskSubject(guest, "guest " + name, Link.to("/guest", "name", name)))
                        .orElseGet(() -> new TaskSubject(guest, "the guests", "/guests"));
        };
    }
}
