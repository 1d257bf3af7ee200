package dev.holdfast.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SentenceTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db answers on b                                    | db answers on b
            db waits: no quorum: two voters must be live       | db waits / no quorum / two voters must be live
            db: stop on a: its requested state is stopped      | db is to stop on a / its requested state is stopped
            db: attempt on b cancelled: b is fenced            | db: attempt on b cancelled / b is fenced
            db declared, requested state: started              | db declared / its requested state is started
            accepted: db moves to b                            | command accepted / db moves to b
            db waits: no node fits (b: full; c: full)          | db waits / no node fits (b: full; c: full)
            b sent the alert "clinic: a is fenced": by e-mail  | b sent the alert "clinic: a is fenced" / by e-mail
            db is in error: a: b: c: d at 03:12:31             | db is in error / a / b / c: d at 03:12:31
            db                                                 | db
            """)
    void eachReasonHasALineOfItsOwn(String summary, String lines) {
        assertThat(Sentence.of("db", summary).text().strip().lines()).containsExactly(lines.split(" / "));
    }

    @Test
    void onlyTheWholeNameIsTheSubject() {
        assertThat(Sentence.of("a", "a/1.1 fenced: no heartbeat").subject()).isEqualTo("a");
        assertThat(Sentence.of("a", "alerts turned off by anna").subject()).isEmpty();
    }
}
