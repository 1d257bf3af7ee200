package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DatasetCheckTest {

    @Test
    void onlyDirectoriesOnZfsGetTheHint() {
        assertThat(DatasetCheck.of("a", false, "zfs").orElseThrow().toString()).contains("--dataset");
        assertThat(DatasetCheck.of("a", true, "zfs")).isEmpty();
        assertThat(DatasetCheck.of("a", false, "ext4")).isEmpty();
    }
}
