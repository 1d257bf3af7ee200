package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.setup.pairing.Channel;
import dev.holdfast.setup.pairing.Invitation;
import dev.holdfast.setup.pairing.JoinCode;
import dev.holdfast.view.Failure;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The other machines that have joined with one code. They see the progress, and learn how it ends. */
public final class Lobby {

    /** Decides about a machine that has proven the code. */
    public interface Admission {

        /** @throws Failure with the remedy if it is refused; it may try again with the same code */
        Member admit(Greeting greeting, Machine machine);
    }

    /** Shows the person the code for the machines that {@code where} names. */
    public interface Announcer {
        void announce(String where, String address, String code);
    }

    private final Consumer<String> progress;
    private final Announcer announcer;
    private final Map<Member, RemoteMachine> joined = new LinkedHashMap<>();

    public Lobby(Consumer<String> progress, Announcer announcer) {
        this.progress = progress;
        this.announcer = announcer;
    }

    /**
     * Announces the code for the other machines, and waits until that many are admitted. Then the code has ended.
     *
     * @param where names them for people
     */
    public void gather(String address, int wanted, String where, Admission admission) {
        InetSocketAddress at = new InetSocketAddress(LocalNetwork.requireOwn(address), Invitation.PORT);
        try (Invitation invitation = new Invitation(at, JoinCode.VALID, progress)) {
            announcer.announce(where, address, invitation.code().text());
            gather(invitation, wanted, admission);
        }
    }

    void gather(Invitation invitation, int wanted, Admission admission) {
        while (joined.size() < wanted) {
            Channel channel = invitation.next();
            RemoteMachine machine = new RemoteMachine(channel);
            dropAbsent();
            try {
                Member member = admission.admit(machine.greeting(), machine);
                joined.put(member, machine);
                say(member + " passed all checks." + (joined.size() < wanted ? " Waiting for " + (wanted - joined.size()) + " more." : ""));
            } catch (Failure | InvalidConfig refused) {
                progress.accept("Refused " + channel.remoteAddress() + ": " + refused.getMessage());
                machine.end(Step.ABORT, Map.of("text", refused.getMessage() + "\nThe code is still valid: mend this and join again."));
            }
        }
    }

    private void dropAbsent() {
        for (Member member : members()) {
            try {
                member.perform(Step.TELL_TIME, Map.of());
            } catch (Failure gone) {
                joined.remove(member);
                progress.accept(member + " has left. It may join again with the same code.");
            }
        }
    }

    public List<Member> members() {
        return List.copyOf(joined.keySet());
    }

    /** Shows a line here and on all members. */
    public void say(String text) {
        progress.accept(text);
        for (Member member : members()) {
            try {
                member.perform(Step.SAY, Map.of("text", text));
            } catch (Failure gone) {
                // The next step that needs this machine fails.
            }
        }
    }

    /** Does the work, and ends the members' commands with its result or its failure. */
    public String conclude(String cluster, Supplier<String> work) {
        try {
            String text = work.get();
            joined.forEach((member, machine) -> machine.end(Step.DONE, Map.of("text", text, "cluster", cluster, "node", member.node())));
            return text;
        } catch (RuntimeException failed) {
            joined.values().forEach(machine -> machine.end(Step.ABORT, Map.of("text", "the inviting host says: " + failed.getMessage())));
            throw failed;
        }
    }
}
