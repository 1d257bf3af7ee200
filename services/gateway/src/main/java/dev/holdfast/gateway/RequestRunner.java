package dev.holdfast.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.guest.GuestDeclaration;
import dev.holdfast.operations.guest.LeftData;
import dev.holdfast.operations.request.CostEstimate;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.RequestRefused;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Carries out a request that is allowed, with the use cases of the command line. */
record RequestRunner(GatewaySettings settings) {
    /** As the command line has it. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int MOST_WARNINGS = 20;

    /** The same request always gets the same command, and the decision maker answers a command once. */
    static String commandId(RequestRecord received, ProgramRequest request) {
        String principal = received.program().principal(received.account());
        return uuidOf(
                request.id() == null ? received.place() : principal + " " + request.id() + " " + request.fingerprint());
    }

    private static String uuidOf(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString();
    }

    RequestAnswer run(RequestRecord received, ProgramRequest request) throws InvalidRequest {
        String commandId = commandId(received, request);
        List<String> warnings = new ArrayList<>();
        try (ClusterAccess access = connect()) {
            Iterator<String> ids =
                    Stream.iterate(commandId, RequestRunner::uuidOf).iterator();
            Operator operator = new Operator(
                    access, received.account() + " (proven; a program)", request.why(), TIMEOUT, ids::next);
            OperationContext context = new OperationContext(operator, this::connect, settings.data(), warnings::add);
            Optional<Operator.Answer> answer =
                    isAnswered(commandId) ? Optional.of(earlierAnswer(operator, commandId)) : ask(context, request);
            List<String> shown = warnings.stream().limit(MOST_WARNINGS).toList();
            return answer.map(found -> RequestAnswer.of(request.id(), found, shown))
                    .orElseGet(() -> new RequestAnswer(
                            request.id(),
                            RequestAnswer.Result.ACCEPTED,
                            request.request().target() + " is already as the request says",
                            null,
                            shown,
                            null,
                            false));
        } catch (RequestRefused refused) {
            return RequestAnswer.of(request.id(), refused.answer(), List.of());
        } catch (Failure failure) {
            String text = String.valueOf(failure.getMessage());
            return failure.exitCode() == ExitCode.NO_ANSWER
                    ? new RequestAnswer(
                            request.id(), RequestAnswer.Result.UNKNOWN, text, null, List.of(), commandId, false)
                    : RequestAnswer.refused(request.id(), null, text);
        }
    }

    /** Whether a former gateway has sent this command, and ended before it could commit the answer. */
    private boolean isAnswered(String commandId) {
        return settings.state()
                .get()
                .filter(state -> state.answered().contains(commandId))
                .isPresent();
    }

    private static Operator.Answer earlierAnswer(Operator operator, String commandId) {
        return operator.recentAnswer(commandId)
                .orElseThrow(() -> Failure.noAnswer(
                        "the cluster answered this request earlier. See the CommandAnswered with this commandId"));
    }

    /** Empty if a guest is already as it is declared. */
    private static Optional<Operator.Answer> ask(OperationContext context, ProgramRequest asked) throws InvalidRequest {
        if (asked.guest() != null) {
            checkLeftData(context, asked);
            Optional<GuestDeclaration.Result> result = new GuestDeclaration(context).match(asked.guest());
            result.map(GuestDeclaration.Result::atNextStart)
                    .filter(keys -> !keys.isEmpty())
                    .ifPresent(keys -> context.say("takes effect at the next start: " + String.join(", ", keys)));
            return result.map(GuestDeclaration.Result::answer);
        }
        checkCost(context, asked);
        // A removal gets no tombstone on guest.specs: one from a gateway that was paused would remove a later guest of
        // that name.
        return Optional.of(context.operator().ask(asked.request()));
    }

    private static void checkLeftData(OperationContext context, ProgramRequest asked) throws InvalidRequest {
        String guest = asked.request().target();
        ClusterState state = new StateReader(context.access()).state();
        if (!state.guests().containsKey(guest)) {
            Optional<LeftData.Left> left = LeftData.of(guest, state, context.access(), context::journal);
            if (left.isPresent()) {
                ProgramRights.checkChangeOf(left.get().spec(), asked.id(), "spec.name");
            }
        }
    }

    private static void checkCost(OperationContext context, ProgramRequest asked) {
        Plan plan = asked.force() ? Plan.of(asked.request()).forced() : Plan.of(asked.request());
        Cost cost = plan.mayBeRefused()
                ? CostEstimate.settled(context.access(), plan, TIMEOUT, _ -> {})
                : CostEstimate.quick(context.access(), plan).orElse(Cost.NONE);
        if (cost.isRefused() && !cost.isRefusedByCluster()) {
            throw Failure.failed(String.join(" ", cost.losses()) + " To do it anyway, add \"force\":true");
        }
        cost.warnings().forEach(warning -> context.say("warning: " + warning));
    }

    private ClusterAccess connect() {
        return ClusterAccess.sharing(settings.cluster(), settings.clients().credentials(), settings.codecs());
    }
}
