package dev.holdfast.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.guest.GuestDeclaration;
import dev.holdfast.operations.request.CostEstimate;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.RequestRefused;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.ClusterAccess;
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
    static String commandId(Delivery delivery, ProgramRequest request) {
        String principal = delivery.program().principal(delivery.account());
        return uuidOf(
                request.id() == null ? delivery.place() : principal + " " + request.id() + " " + request.fingerprint());
    }

    private static String uuidOf(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString();
    }

    RequestAnswer run(Delivery delivery, ProgramRequest request) {
        String commandId = commandId(delivery, request);
        List<String> warnings = new ArrayList<>();
        try (ClusterAccess access = connect()) {
            Iterator<String> ids =
                    Stream.iterate(commandId, RequestRunner::uuidOf).iterator();
            Operator operator = new Operator(
                    access, delivery.account() + " (proven; a program)", request.why(), TIMEOUT, ids::next);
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
    private static Optional<Operator.Answer> ask(OperationContext context, ProgramRequest asked) {
        if (asked.guest() != null) {
            Optional<GuestDeclaration.Result> result = new GuestDeclaration(context).match(asked.guest());
            result.map(GuestDeclaration.Result::atNextStart)
                    .filter(keys -> !keys.isEmpty())
                    .ifPresent(keys -> context.say("takes effect at the next start: " + String.join(", ", keys)));
            return result.map(GuestDeclaration.Result::answer);
        }
        checkCost(context, asked);
        return Optional.of(
                asked.request() instanceof OperatorCommand.RemoveGuest remove
                        ? context.operator().remove(remove.guest(), remove.leaveRunning())
                        : context.operator().ask(asked.request()));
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
