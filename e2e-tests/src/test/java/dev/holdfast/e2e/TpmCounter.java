package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.qemu.monitor.SerialShell;
import java.io.IOException;

/** A counter in a machine's TPM. Each step rewrites the TPM's state. The commands are from part 3 of the TPM 2.0 Library. */
record TpmCounter(SerialShell shell) {
    private static final String OWNER = "40000001";
    private static final String INDEX = "01000001";
    private static final String EMPTY_PASSWORD = "00000009" + "40000009" + "0000" + "00" + "0000";
    /** SHA-256; a counter that the owner writes and reads; no policy; 8 bytes. */
    private static final String DEFINITION = "000e" + INDEX + "000b" + "02020012" + "0000" + "0008";

    void define() throws IOException, InterruptedException {
        send("0000012a" + OWNER + EMPTY_PASSWORD + "0000" + DEFINITION);
    }

    void increment() throws IOException, InterruptedException {
        send("00000134" + OWNER + INDEX + EMPTY_PASSWORD);
    }

    /** Fails if the TPM is blank. */
    long read() throws IOException, InterruptedException {
        String answer = send("0000014e" + OWNER + INDEX + EMPTY_PASSWORD + "0008" + "0000");
        return Long.parseLong(answer.substring(32, 48), 16);
    }

    private String send(String command) throws IOException, InterruptedException {
        String whole = "8002%08x%s".formatted(6 + command.length() / 2, command);
        String answer = shell.run("(echo " + whole
                        + " | xxd -r -p >&3; dd bs=4096 count=1 <&3 2> /dev/null | xxd -p) 3<> /dev/tpm0")
                .replaceAll("\\s", "");
        assertThat(answer).as("the TPM's answer to %s", whole).matches("8002.{8}0{8}.*");
        return answer;
    }
}
