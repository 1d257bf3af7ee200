package dev.holdfast.qemu.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;

/** The shell at the serial line of the machine that infra/ci/vm-image makes, and through it the machine's TPM. */
public final class SerialShell implements Closeable {
    private static final HexFormat HEX = HexFormat.of();
    /** These and the commands below are from part 3 of the TPM 2.0 Library. This one is an empty password. */
    private static final String SESSION = "00000009" + "40000009" + "0000" + "00" + "0000";

    private static final String OWNER = "40000001";
    private static final String KEPT_AT = "81000001";
    /** A keyed hash with SHA-256 that never leaves this TPM, and holds the caller's data. */
    private static final String SEALED_DATA = "0008" + "000b" + "00000452" + "0000" + "0010" + "0000";

    private final SocketChannel line;
    private final Duration patience;

    public SerialShell(Path socket, Duration patience) throws IOException {
        this.line = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        this.patience = patience;
        line.configureBlocking(false);
    }

    /** All that the machine says from now on, up to that text. */
    public String await(String text) throws IOException, InterruptedException {
        StringBuilder said = new StringBuilder();
        ByteBuffer bytes = ByteBuffer.allocate(4096);
        long deadline = System.nanoTime() + patience.toNanos();
        while (said.indexOf(text) < 0) {
            int read = line.read(bytes.clear());
            assertThat(read >= 0 && System.nanoTime() - deadline < 0)
                    .as("'%s' follows on: %s", text, said)
                    .isTrue();
            said.append(StandardCharsets.ISO_8859_1.decode(bytes.flip()));
            Thread.sleep(read == 0 ? 20 : 0);
        }
        return said.substring(0, said.indexOf(text));
    }

    /** What the command prints. */
    public String run(String command) throws IOException, InterruptedException {
        line.write(StandardCharsets.UTF_8.encode("echo begin-$((40+2)); " + command + "; echo end-$((40+2))\n"));
        return await("end-42").split("begin-42", 2)[1].strip();
    }

    /** Has the TPM keep a secret. */
    public void seal(String secret) throws IOException, InterruptedException {
        String sensitive = sized("0000" + sized(HEX.formatHex(secret.getBytes(StandardCharsets.UTF_8))));
        String handle = tpm("00000131" + OWNER + SESSION + sensitive + sized(SEALED_DATA) + "0000" + "00000000")
                .substring(0, 8);
        tpm("00000120" + OWNER + handle + SESSION + KEPT_AT);
    }

    /** The secret that the TPM keeps. */
    public String unseal() throws IOException, InterruptedException {
        String parameters = tpm("0000015e" + KEPT_AT + SESSION).substring(8);
        int digits = 2 * Integer.parseInt(parameters.substring(0, 4), 16);
        return new String(HEX.parseHex(parameters.substring(4, 4 + digits)), StandardCharsets.UTF_8);
    }

    /** The answer behind its header. */
    private String tpm(String command) throws IOException, InterruptedException {
        String whole = "8002%08x%s".formatted(6 + command.length() / 2, command);
        String answer = run("(echo " + whole
                        + " | xxd -r -p >&3; dd bs=4096 count=1 <&3 2> /dev/null | xxd -p) 3<> /dev/tpm0")
                .replaceAll("\\s", "");
        assertThat(answer).as("the TPM's answer").matches("8002.{8}0{8}.*");
        return answer.substring(20);
    }

    private static String sized(String hex) {
        return "%04x%s".formatted(hex.length() / 2, hex);
    }

    @Override
    public void close() throws IOException {
        line.close();
    }
}
