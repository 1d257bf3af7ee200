package dev.holdfast.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AlertResultTest {

    @Test
    void aMessageReachedAllOnlyIfItWasSentAndNoChannelFailed() {
        assertThat(result(true, "email sent; webhook sent").reachedAll()).isTrue();
        assertThat(result(true, "email sent; webhook failed: 500").reachedAll()).isFalse();
        assertThat(result(false, "no report").reachedAll()).isFalse();
    }

    private static AlertResult result(boolean sent, String detail) {
        return new AlertResult("1", null, "subject", "a", sent, detail, null, null);
    }
}
