package dev.holdfast.console.manage;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.console.act.Acts;
import dev.holdfast.console.act.AvailableActions;
import dev.holdfast.console.act.Typed;
import dev.holdfast.console.edit.FilledForm;
import dev.holdfast.console.http.Link;
import dev.holdfast.console.http.Refusal;
import dev.holdfast.console.http.Request;
import dev.holdfast.console.http.Responses;
import dev.holdfast.console.live.Reading;
import dev.holdfast.console.live.Readings;
import dev.holdfast.console.page.Frame;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.guest.GuestDeclaration;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MutableHttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The form with all settings of a guest. It needs no expiry, because it carries what the person saw. */
final class EditForm {

    private static final int BAD_FORM = 400;
    private static final int CONFLICT = 409;

    private final String cluster;
    private final Readings readings;
    private final Acts acts;
    private final Jobs jobs;

    EditForm(ClusterConfig cluster, Readings readings, Acts acts, Jobs jobs) {
        this.cluster = cluster.name();
        this.readings = readings;
        this.acts = acts;
        this.jobs = jobs;
    }

    /** Without {@code keys}, the task takes one key and one value. */
    static boolean isMeant(Request request) {
        return Task.of(request) == Task.EDIT && request.parameter("keys").isPresent();
    }

    static String link(String guest) {
        return Link.to("/task", "do", Task.EDIT.word(), "keys", "all", "guest", guest);
    }

    /** With the id of a form that the cluster has refused, it holds what was typed there. */
    HttpResponse<String> ask(Request request) {
        GuestState guest = guest(request);
        Map<String, String> sent =
                jobs.find(request).map(earlier -> earlier.form.parameters()).orElse(Map.of());
        return page(request, guest, new FilledForm(guest.spec(), sent), sent.getOrDefault("why", ""), "");
    }

    HttpResponse<String> send(Request request) {
        if (jobs.find(request).isEmpty()) {
            GuestState guest = guest(request);
            FilledForm form = new FilledForm(guest.spec(), request.parameters());
            String why = request.parameter("why").orElse("");
            String who = acts.nameOf(request);
            Optional<String> problem = problem(form, who, why);
            if (problem.isPresent()) {
                return page(request, guest, form, why, problem.get()).status(BAD_FORM);
            }
            jobs.start(Task.EDIT, request, who);
        }
        return Responses.seeOther(
                Link.to("/task/answer", "id", request.parameter("id").orElse("")));
    }

    /** Runs as the job of a form, and says what holds now. */
    static String save(OperationContext context, Request form) {
        String guest = form.parameter("guest").orElse("");
        GuestDeclaration.Changed changed = new GuestDeclaration(context)
                .change(guest, present -> new FilledForm(present, form.parameters()).changes());
        if (changed.changes().isEmpty()) {
            return guest + " had these values already.";
        }
        return "Changed: " + String.join("; ", changed.changes()) + ".\n"
                + (changed.atNextStart().isEmpty()
                        ? "Nothing of it needs a restart."
                        : "Takes effect at the next start: %s. Stop and start %s when it suits you."
                                .formatted(String.join(", ", changed.atNextStart()), guest));
    }

    private static Optional<String> problem(FilledForm form, String who, String why) {
        if (!form.errors().isEmpty()) {
            return Optional.of("Nothing was changed.");
        } else if (form.changes().isEmpty()) {
            return Optional.of("You have changed no value.");
        } else if (why.length() > Typed.LONGEST_REASON) {
            return Optional.of("Note: use " + Typed.LONGEST_REASON + " characters at most.");
        }
        return Optional.of("Your name: fill this in.").filter(_ -> who.isEmpty());
    }

    /** @throws Refusal unless this visitor may edit it now */
    private GuestState guest(Request request) {
        request.visitor().require(Task.EDIT.role());
        Reading reading = readings.now();
        if (!AvailableActions.isCurrent(reading)) {
            throw new Refusal(
                    CONFLICT,
                    "The console has no current data, so it changes nothing. The overview shows what is wrong.");
        }
        GuestState guest = reading.overview()
                .state()
                .guests()
                .get(request.parameter("guest").orElse(""));
        if (!Task.EDIT.fits(guest)) {
            throw new Refusal(CONFLICT, "That guest is gone, or is being removed. See the page Guests.");
        }
        return guest;
    }

    private MutableHttpResponse<String> page(
            Request request, GuestState guest, FilledForm form, String why, String problem) {
        return Responses.page(
                "edit/form.jte",
                Map.of(
                        "frame",
                        new Frame(cluster, "Edit " + guest.name(), request.visitor()),
                        "guest",
                        guest.name(),
                        "form",
                        form,
                        "id",
                        UUID.randomUUID().toString(),
                        "who",
                        acts.nameOf(request),
                        "why",
                        why,
                        "problem",
                        problem));
    }
}
