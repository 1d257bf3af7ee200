package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Assumptions;

/** A person's app, made of programs that are not ours: zbarimg reads the QR code, and oathtool makes the codes. */
final class Authenticator {

    private static final int PIXELS = 6;
    private static final int STEP_SECONDS = 30;

    private final String secret;
    private final Path folder;
    private long lastStep;

    private Authenticator(String secret, Path folder) {
        this.secret = secret;
        this.folder = folder;
    }

    static void orSkip() {
        Assumptions.assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/oathtool")) && Files.isExecutable(Path.of("/usr/bin/zbarimg")),
                "no oathtool or zbarimg here; infra/ci/prepare installs them (apt-get install oathtool zbar-tools)");
    }

    /** Scans a picture of what a command has printed. */
    static Authenticator scan(String printed, Path folder) throws IOException, InterruptedException {
        List<String> lines =
                printed.lines().filter(line -> line.matches("[ ▀▄█]{20,}")).toList();
        BufferedImage picture = new BufferedImage(
                lines.getFirst().length() * PIXELS, lines.size() * 2 * PIXELS, BufferedImage.TYPE_BYTE_BINARY);
        for (int y = 0; y < picture.getHeight(); y++) {
            String dark = y / PIXELS % 2 == 0 ? "▀█" : "▄█";
            for (int x = 0; x < picture.getWidth(); x++) {
                picture.setRGB(x, y, dark.indexOf(lines.get(y / PIXELS / 2).charAt(x / PIXELS)) < 0 ? -1 : 0xff000000);
            }
        }
        ImageIO.write(picture, "png", folder.resolve("qr.png").toFile());
        String read = Command.run(0, folder, List.of("zbarimg", "--quiet", "--raw", "--nodbus", "qr.png"));
        Matcher uri = Pattern.compile("otpauth://totp/[\\w:-]+\\?secret=([A-Z2-7]{32})&issuer=")
                .matcher(read);
        assertThat(uri.find()).as(read).isTrue();
        return new Authenticator(uri.group(1), folder);
    }

    String secret() {
        return secret;
    }

    /** A code that it has not shown yet. A voter takes that of the next period too, which halves the waiting. */
    String next() throws IOException, InterruptedException {
        lastStep = Math.max(lastStep + 1, Instant.now().getEpochSecond() / STEP_SECONDS);
        Thread.sleep(Math.max(0, (lastStep - 1) * STEP_SECONDS * 1000 - System.currentTimeMillis()));
        return at(Instant.ofEpochSecond(lastStep * STEP_SECONDS));
    }

    String at(Instant time) throws IOException, InterruptedException {
        return Command.run(
                        0, folder, List.of("oathtool", "--totp", "--base32", "--now=@" + time.getEpochSecond(), secret))
                .strip();
    }
}
