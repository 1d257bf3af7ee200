package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory of a Java process, without the free part of its heap. The resident size alone misleads in both directions: it rises whenever
 * the collector wants more room, and it hides a leak once the heap has its full size.
 *
 * @param compiledCodeKib a part of what is outside the heap, and so is {@code metaspaceKib}
 */
record JvmMemory(long liveHeapKib, long outsideHeapKib, long compiledCodeKib, long metaspaceKib) {

    private static final Pattern CLASS_ROW = Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) +(\\S+)");
    private static final Pattern ADDRESS = Pattern.compile("0x(\\p{XDigit}+)");
    private static final Pattern MAPPING = Pattern.compile("(\\p{XDigit}+)-");
    private static final Pattern COMPILED_CODE = Pattern.compile("CodeCache: size=\\d+Kb,? used=(\\d+)Kb");
    private static final Pattern METASPACE = Pattern.compile("Metaspace +used \\d+K, committed (\\d+)K");

    /** The collector fills gaps with these instead of closing them. */
    private static final String FILLER = "jdk.internal.vm.Filler";

    /** Pauses the process for a full collection. */
    static JvmMemory measure(long pid) throws IOException {
        return new JvmMemory(
                readLiveHeap(pid),
                readOutsideHeap(pid),
                find(COMPILED_CODE, jcmd(pid, "Compiler.codecache")),
                find(METASPACE, jcmd(pid, "VM.metaspace basic")));
    }

    private static long find(Pattern figure, String answer) {
        Matcher found = figure.matcher(answer);
        assertThat(found.find()).as("%s in %s", figure, answer).isTrue();
        return Long.parseLong(found.group(1));
    }

    private static long readLiveHeap(long pid) throws IOException {
        String histogram = jcmd(pid, "GC.class_histogram");
        long bytes = CLASS_ROW
                .matcher(histogram)
                .results()
                .filter(row -> !row.group(2).contains(FILLER))
                .mapToLong(row -> Long.parseLong(row.group(1)))
                .sum();
        assertThat(bytes).as("the bytes in %s", histogram).isPositive();
        return bytes / 1024;
    }

    /** Without mapped files, which the kernel may drop at any time. */
    private static long readOutsideHeap(long pid) throws IOException {
        LongSummaryStatistics heap = ADDRESS.matcher(jcmd(pid, "GC.heap_info"))
                .results()
                .mapToLong(address -> Long.parseLong(address.group(1), 16))
                .summaryStatistics();
        assertThat(heap.getCount()).as("the heap's addresses").isPositive();
        long kib = 0;
        boolean isHeap = false;
        for (String line : Files.readAllLines(Path.of("/proc", String.valueOf(pid), "smaps"))) {
            Matcher mapping = MAPPING.matcher(line);
            if (mapping.lookingAt()) {
                long start = Long.parseUnsignedLong(mapping.group(1), 16);
                isHeap = start >= heap.getMin() && start < heap.getMax();
            } else if (!isHeap && (line.startsWith("Anonymous:") || line.startsWith("Swap:"))) {
                kib += Long.parseLong(line.replaceAll("\\D", ""));
            }
        }
        return kib;
    }

    private static String jcmd(long pid, String request) throws IOException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        Command.Result result = Command.of(jcmd.toString(), String.valueOf(pid), request)
                .within(Duration.ofMinutes(1))
                .withErrors()
                .run();
        assertThat(result.succeeded()).as("%s: %s", request, result.output()).isTrue();
        return result.output();
    }
}
