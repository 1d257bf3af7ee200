package dev.holdfast.node.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.alerts.LoginAlerts;
import dev.holdfast.cluster.factor.FactorFile;
import dev.holdfast.cluster.factor.FactorKey;
import dev.holdfast.cluster.factor.FactorUse;
import dev.holdfast.cluster.factor.HeldFactor;
import dev.holdfast.cluster.factor.Ticket;
import dev.holdfast.cluster.wire.Admission;
import dev.holdfast.cluster.wire.Inquiry;
import dev.holdfast.cluster.wire.Outcome;
import dev.holdfast.cluster.wire.VoterFactors;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.messaging.security.Person;
import dev.holdfast.messaging.security.Role;
import dev.holdfast.messaging.security.SecondFactors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three voters with real files, joined by calls instead of a network. */
class CodeGateTest {

    /** The app's part is the secret of RFC 6238, appendix B. */
    private static final FactorKey KEY = new FactorKey("3132333435363738393031323334353637383930" + "ab".repeat(32));

    private static final Instant NOW = Instant.ofEpochSecond(1_111_111_111);
    private static final String CODE = "050471";
    private static final String NAME = "oncall";
    private static final String PASSWORD = "right";
    private static final List<String> VOTERS = List.of("a", "b", "c");

    @TempDir
    Path folder;

    private final List<LoginAlerts.Sign> signs = new ArrayList<>();
    private final Map<String, CodeGate> running = new HashMap<>();
    private final Map<String, Instant> clocks = new HashMap<>();
    /** Runs once, just before a voter tells the others of a code. */
    private Runnable meanwhile = () -> {};

    private AccessList list = withFactor(
            AccessList.NONE
                    .with(new AccessList.Revision(2, "", "", ""))
                    .withPerson(NAME, Optional.of(Person.with(Role.OPERATE, PASSWORD))),
            KEY);

    @BeforeEach
    void enrol() throws IOException {
        for (String voter : VOTERS) {
            start(voter).exchange(List.of(new HeldFactor(KEY, 1, FactorUse.NONE)));
        }
    }

    @Test
    void aCodeCountsOnceInTheClusterAndItsTicketOnEveryVoter() {
        String ticket = ticket("a", CODE);

        assertThat(VOTERS).allSatisfy(voter -> {
            assertThat(refusal(voter, CODE)).contains("used already");
            assertThat(running.get(voter).refusal(list, NAME, ticket)).isEmpty();
            assertThat(running.get(voter).refusal(list, NAME, "")).containsInstanceOf(Outcome.Refused.class);
        });
    }

    @Test
    void aVoterThatWasAwayLearnsOfACodeBeforeItJudges() {
        running.remove("c");
        ticket("a", CODE);
        running.remove("a");
        start("c");

        assertThat(refusal("c", CODE)).contains("used already");
    }

    @Test
    void ofTwoLoginsWithOneCodeAtOnceNotBothSucceed() {
        running.remove("c");
        List<Admission> answers = new ArrayList<>();
        meanwhile = () -> {
            CodeGate a = running.remove("a");
            start("c");
            answers.add(logIn("c", CODE));
            running.put("a", a);
        };

        answers.add(logIn("a", CODE));

        assertThat(answers).hasExactlyElementsOfTypes(Admission.Granted.class, Admission.Refused.class);
    }

    @Test
    void aloneAVoterTakesACodeOnceAlsoAcrossARestart() {
        running.keySet().retainAll(List.of("a"));
        ticket("a", CODE);
        start("a");

        assertThat(refusal("a", CODE)).contains("used already");
    }

    @Test
    void wrongCodesOnAllVotersTogetherLockAndARecoveryCodeUnlocksOnce() {
        for (int tried = 0; tried < FactorUse.MOST_WRONG; tried++) {
            assertThat(refusal(VOTERS.get(tried % 3), "000000")).contains("Wrong code", "shows " + NOW);
        }
        VOTERS.forEach(this::start);
        assertThat(refusal("c", CODE)).contains("locked");

        String recovery = KEY.recoveryCodes().getLast();
        ticket("b", recovery);

        assertThat(refusal("a", recovery)).contains("used already");
        ticket("a", CODE);
        assertThat(signs).containsExactly(LoginAlerts.Sign.FACTOR_LOCKED, LoginAlerts.Sign.RECOVERY_CODE);
    }

    @Test
    void withoutThePasswordNobodyCanLockAFactorOrSpendItsCode() {
        for (int tried = 0; tried <= FactorUse.MOST_WRONG; tried++) {
            assertThat(running.get("a").logIn(list, new Inquiry.CodeLogin(NAME, "guess", tried == 0 ? CODE : "000000")))
                    .isEqualTo(new Admission.WrongPassword());
        }

        ticket("a", CODE);
    }

    @Test
    void oneWrongClockKeepsNobodyOutAndIsNamed() {
        Instant wrong = Instant.parse("2000-01-01T00:00:00Z");
        clocks.put("a", wrong);

        String ticket = ticket("a", CODE);

        assertThat(running.get("b").refusal(list, NAME, ticket)).isEmpty();
        assertThat(running.get("a").refusal(list, NAME, ticket))
                .containsInstanceOf(Outcome.OutOfTime.class)
                .get()
                .asString()
                .contains("node a shows " + wrong);
    }

    @Test
    void aTicketEndsAfterItsTimeWithANewPasswordAndWithANewFactor() throws IOException {
        String ticket = ticket("a", CODE);
        CodeGate b = running.get("b");
        FactorKey other = FactorKey.random();
        b.exchange(List.of(new HeldFactor(other, 2, FactorUse.NONE)));
        AccessList newPassword = list.withPerson(NAME, Optional.of(Person.with(Role.OPERATE, "new")));

        assertThat(b.refusal(newPassword, NAME, ticket)).containsInstanceOf(Outcome.Refused.class);
        assertThat(b.refusal(withFactor(list, other), NAME, ticket)).containsInstanceOf(Outcome.Refused.class);
        assertThat(b.refusal(list, NAME, ticket.replace("1111111111.", "1111111112.")))
                .containsInstanceOf(Outcome.Refused.class);
        clocks.put("b", NOW.plus(Ticket.LIFETIME).minusSeconds(1));
        assertThat(b.refusal(list, NAME, ticket)).isEmpty();
        clocks.put("b", NOW.plus(Ticket.LIFETIME));
        assertThat(b.refusal(list, NAME, ticket)).containsInstanceOf(Outcome.OutOfTime.class);
    }

    @Test
    void theSwitchShutsOutThoseWithoutAFactorUnlessTheyOnlyLook() {
        list = list.with(SecondFactors.NONE);
        assertThat(running.get("a").refusal(list, NAME, "")).isEmpty();

        list = list.with(SecondFactors.NONE.withRequired(true));
        assertThat(running.get("a").refusal(list, NAME, "")).containsInstanceOf(Outcome.Refused.class);
        assertThat(refusal("a", CODE)).contains("security user factor " + NAME);

        list = list.withPerson(NAME, Optional.of(Person.with(Role.LOOK, PASSWORD)));
        assertThat(logIn("a", "")).isEqualTo(new Admission.NotNeeded());
    }

    @Test
    void aVoterWithADamagedFileTakesNothingUntilItHasTheKeysAndTheirUseAgain() throws IOException {
        String ticket = ticket("a", CODE);
        Files.writeString(folder.resolve("c"), "damaged");
        CodeGate c = start("c");
        assertThat(c.refusal(list, NAME, ticket)).containsInstanceOf(Outcome.Unknown.class);

        c.catchUp(list, false);
        running.keySet().retainAll(List.of("c"));

        assertThat(c.refusal(list, NAME, ticket)).isEmpty();
        assertThat(refusal("c", CODE)).contains("used already");
    }

    @Test
    void aKeyIsKeptUntilAListHasPassedItBy() throws IOException {
        FactorKey coming = FactorKey.random();
        CodeGate a = running.get("a");
        a.exchange(List.of(new HeldFactor(coming, 2, FactorUse.NONE)));

        a.catchUp(list, false);
        assertThat(folder.resolve("a")).content().contains(KEY.hex(), coming.hex());

        a.catchUp(withFactor(list, coming).with(new AccessList.Revision(3, "", "", "")), false);
        assertThat(folder.resolve("a")).content().contains(coming.hex()).doesNotContain(KEY.hex());
    }

    private static AccessList withFactor(AccessList list, FactorKey key) {
        return list.with(list.factors().with(NAME, Optional.of(new SecondFactors.Factor(key.id(), ""))));
    }

    private CodeGate start(String voter) {
        List<String> others =
                VOTERS.stream().filter(each -> !each.equals(voter)).toList();
        running.put(
                voter,
                new CodeGate(
                        voter,
                        others,
                        this::exchange,
                        new FactorFile(folder.resolve(voter)),
                        () -> clocks.getOrDefault(voter, NOW),
                        (sign, _) -> signs.add(sign)));
        return running.get(voter);
    }

    private Map<String, VoterFactors> exchange(Collection<String> voters, List<HeldFactor> factors) {
        if (!factors.isEmpty()) {
            Runnable once = meanwhile;
            meanwhile = () -> {};
            once.run();
        }
        Map<String, VoterFactors> answers = new TreeMap<>();
        try {
            for (String voter : voters) {
                if (running.containsKey(voter)) {
                    answers.put(voter, running.get(voter).exchange(factors));
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return answers;
    }

    private Admission logIn(String voter, String code) {
        return running.get(voter).logIn(list, new Inquiry.CodeLogin(NAME, PASSWORD, code));
    }

    private String ticket(String voter, String code) {
        Admission answer = logIn(voter, code);
        assertThat(answer).isInstanceOf(Admission.Granted.class);
        return ((Admission.Granted) answer).ticket();
    }

    private String refusal(String voter, String code) {
        Admission answer = logIn(voter, code);
        assertThat(answer).isInstanceOf(Admission.Refused.class);
        return ((Admission.Refused) answer).reason();
    }
}
