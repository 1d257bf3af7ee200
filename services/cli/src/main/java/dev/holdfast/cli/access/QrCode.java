package dev.holdfast.cli.access;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.EncodeHintType;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Draws a QR code with text, two rows of it in each line. */
final class QrCode {

    /** The white border that scanners need. */
    private static final int MARGIN = 4;
    /** Whatever the terminal's own colours are: not every app reads white on black. */
    private static final String BLACK_ON_WHITE = "\u001b[30;107m";

    private static final String RESET = "\u001b[0m";
    /** By the upper module, plus twice the lower one. */
    private static final String BLOCKS = " ▀▄█";

    private QrCode() {}

    static List<String> lines(String text, boolean coloured) {
        BitMatrix modules = encode(text);
        List<String> lines = new ArrayList<>();
        for (int y = 0; y < modules.getHeight(); y += 2) {
            StringBuilder line = new StringBuilder();
            for (int x = 0; x < modules.getWidth(); x++) {
                boolean lower = y + 1 < modules.getHeight() && modules.get(x, y + 1);
                line.append(BLOCKS.charAt((modules.get(x, y) ? 1 : 0) + (lower ? 2 : 0)));
            }
            lines.add(coloured ? BLACK_ON_WHITE + line + RESET : line.toString());
        }
        return lines;
    }

    private static BitMatrix encode(String text) {
        try {
            return new QRCodeWriter().encode(text, BarcodeFormat.QR_CODE, 0, 0, Map.of(EncodeHintType.MARGIN, MARGIN));
        } catch (WriterException tooLong) {
            throw new IllegalArgumentException("the text does not fit into a QR code", tooLong);
        }
    }
}
