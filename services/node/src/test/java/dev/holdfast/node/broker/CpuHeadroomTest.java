package dev.holdfast.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class CpuHeadroomTest {

    @Test
    void mostOfACoreThreeTimesInARowIsEnough() throws InterruptedException {
        assertThat(isEnough(0.6, 1.9, 0.9)).isTrue();
    }

    @Test
    void aLullOnABusyHostIsNotEnough() throws InterruptedException {
        assertThat(isEnough(1.0, 1.0, 0.5)).isFalse();
    }

    @Test
    void aStarvedProcessIsNotKeptSpinning() throws InterruptedException {
        assertThat(isEnough(0.25)).isFalse();
    }

    /** Asking for more samples than these fails. */
    private static boolean isEnough(double... samples) throws InterruptedException {
        return new CpuHeadroom(DoubleStream.of(samples).iterator()::nextDouble).isEnough();
    }
}
