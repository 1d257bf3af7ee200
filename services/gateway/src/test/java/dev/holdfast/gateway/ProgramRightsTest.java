package dev.holdfast.gateway;

import static dev.holdfast.gateway.TestRequests.NOW;
import static dev.holdfast.gateway.TestRequests.VM;
import static dev.holdfast.gateway.TestRequests.declare;
import static dev.holdfast.gateway.TestRequests.from;
import static dev.holdfast.gateway.TestRequests.parse;
import static dev.holdfast.gateway.TestRequests.refusalOf;
import static dev.holdfast.gateway.TestRequests.spec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.state.GuestState;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.spec.GuestKey;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ProgramRightsTest {
    private static final RequestRecord OPERATOR = from("ci", Role.OPERATE, "web-*", 0);
    private static final RequestRecord ADMINISTRATOR = from("ci", Role.ADMINISTRATE, "web-*", 0);
    private static final String WITH_HOOK = VM + ",'replication':{'freeze':['/bin/sh','${volume}/freeze']}";
    private static final String FORWARDED = VM.replace("}]", "}],'network':[{'forward':{'80':80}}]");
    private static final String WITH_DISC = VM.replace("}]", "},{'file':'/srv/a.iso','kind':'cdrom'}]");

    @Test
    void aProgramChangesOnlyItsGuestsWithinItsRoleAndItsTime() throws InvalidRequest {
        ProgramRequest stop = parse("{'request':'RequestStop','guest':'web-1'}");
        ProgramRights.check(OPERATOR, stop, null, NOW);

        assertThat(refusal(OPERATOR, parse("{'request':'RequestStop','guest':'old-web-1'}"), null)
                        .text())
                .contains("only the guests web-*");
        assertThat(refusal(OPERATOR, parse("{'request':'RemoveGuest','guest':'web-1'}"), null)
                        .text())
                .contains("needs the role administrate");
        assertThat(refusal(from("ci", Role.LOOK, "*", 0), stop, null).text()).contains("needs the role operate");
        assertThat(refusalOf(() -> ProgramRights.check(OPERATOR, stop, null, NOW.plusSeconds(60)))
                        .text())
                .contains("expired");
    }

    @Test
    void onlyAProgramOfAllGuestsMovesThemOffANode() throws InvalidRequest {
        ProgramRequest maintenance = parse("{'request':'BeginMaintenance','node':'web-host'}");
        ProgramRights.check(from("ci", Role.OPERATE, "*", 0), maintenance, null, NOW);

        assertThat(refusal(OPERATOR, maintenance, null).field()).isEqualTo("node");
    }

    @Test
    void nothingThatActsOnAHostMayBeDeclared() throws InvalidRequest {
        ProgramRights.check(
                ADMINISTRATOR, declare(VM + ",'replication':{'mode':'synchronous'},'after':['db']"), null, NOW);

        Map<String, String> keyBySpec = Map.ofEntries(
                Map.entry("'name':'web-1','port':80,'probe':{'kind':'tcp'},'command':['/bin/sh']", "command"),
                Map.entry(WITH_HOOK, "replication.freeze"),
                Map.entry(VM.replace("'http'", "'command','command':['/bin/sh']"), "probe.kind"),
                Map.entry(VM.replace("'http'", "'sql','url':'jdbc:postgresql://x/y','query':'SELECT 1'"), "probe.kind"),
                Map.entry(VM + ",'environment':{'LD_PRELOAD':'a.raw'}", "environment"),
                Map.entry(VM + ",'user':'root'", "user"),
                Map.entry(VM + ",'storedAs':'payroll'", "storedAs"),
                Map.entry(FORWARDED, "machine.network"),
                Map.entry(VM + ",'address':'127.0.0.1'", "address"),
                Map.entry(WITH_DISC, "machine.disks"),
                Map.entry(VM + ",'nodes':{'apart':['payroll']}", "nodes"));

        for (Map.Entry<String, String> each : keyBySpec.entrySet()) {
            assertThat(refusal(ADMINISTRATOR, declare(each.getKey()), null).field())
                    .as(each.getKey())
                    .isEqualTo("spec." + each.getValue());
        }
    }

    @Test
    void aPersonsDiscAndPortsMayStayAsTheyAre() throws InvalidRequest {
        GuestState forwarded = GuestState.declared(spec(FORWARDED));
        ProgramRights.check(ADMINISTRATOR, declare(WITH_DISC), GuestState.declared(spec(WITH_DISC)), NOW);
        ProgramRights.check(ADMINISTRATOR, declare(FORWARDED + ",'priority':1"), forwarded, NOW);

        assertThat(refusal(ADMINISTRATOR, declare(FORWARDED + ",'address':'10.0.0.1'"), forwarded)
                        .field())
                .isEqualTo("spec.machine.network");
    }

    @Test
    void aProgramKeepsTheUserThatItsMachineWasGivenAndChoosesNone() throws InvalidRequest {
        String own = VM + ",'user':'250000007'";
        GuestState known = GuestState.declared(spec(own));

        ProgramRights.check(ADMINISTRATOR, declare(VM), known, NOW);
        ProgramRights.check(ADMINISTRATOR, declare(own), known, NOW);
        ProgramRights.check(ADMINISTRATOR, parse("{'request':'RemoveGuest','guest':'web-1'}"), known, NOW);

        assertThat(refusal(ADMINISTRATOR, declare(own), null).field()).isEqualTo("spec.user");
        assertThat(refusal(ADMINISTRATOR, declare(VM + ",'user':'250000008'"), known)
                        .field())
                .isEqualTo("spec.user");
    }

    @Test
    void aGuestWithAPersonsHookOrInterfaceIsNeitherChangedNorRemoved() throws InvalidRequest {
        ProgramRequest remove = parse("{'request':'RemoveGuest','guest':'web-1'}");
        GuestState withHook = GuestState.declared(spec(WITH_HOOK));
        GuestState withInterface = GuestState.declared(spec(FORWARDED + ",'address':'10.0.0.1/24','interface':'eth0'"));
        ProgramRights.check(ADMINISTRATOR, remove, GuestState.declared(spec(VM)), NOW);

        assertThat(refusal(ADMINISTRATOR, declare(VM), withHook).text()).contains("with replication.freeze");
        assertThat(refusal(ADMINISTRATOR, remove, withHook).text()).contains("with replication.freeze");
        assertThat(refusal(ADMINISTRATOR, declare(VM), withInterface).text()).contains("with interface");
    }

    /** The sections that a program may set as a whole. A new key in one of them must be judged before this list is changed. */
    @Test
    void eachKeyOfTheOpenSectionsWasJudged() {
        assertThat(GuestKey.all().stream()
                        .map(GuestKey::path)
                        .filter(path -> path.matches("(machine|restart|nodes|backup)\\..*"))
                        .distinct())
                .hasSize(53);
    }

    private static RequestAnswer refusal(RequestRecord received, ProgramRequest request, @Nullable GuestState known) {
        return refusalOf(() -> ProgramRights.check(received, request, known, NOW));
    }
}
