package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What this release and the next one make of each other's values, while a cluster is upgraded and afterwards. */
class NextReleaseTest {

    @TempDir
    static Path folder;

    private static URLClassLoader next;

    @BeforeAll
    static void make() throws IOException {
        List<URL> entries = new ArrayList<>();
        for (String entry : NextRelease.in(folder).classPath().split(File.pathSeparator)) {
            entries.add(url(entry));
        }
        next = new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private static URL url(String entry) throws MalformedURLException {
        return Path.of(entry).toUri().toURL();
    }

    @AfterAll
    static void close() throws IOException {
        next.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.heartbeats", "guest.reports", "cluster.state", "audit.journal"})
    void theNextReleaseWritesWhatThisOneReadsUntilItsSchemasAreInForce(String topic) {
        byte[] inForceNow = WrittenValues.inForce().apply(1L);
        BiFunction<String, byte[], byte[]> writer = ofNext("writer");
        String said = WrittenValues.reader().apply(topic, WrittenValues.writer().apply(topic, null));

        byte[] before = writer.apply(topic, inForceNow);
        byte[] after = writer.apply(topic, NextReleaseTest.<Function<Long, byte[]>>ofNext("inForce").apply(2L));

        assertThat(before).isEqualTo(WrittenValues.writer().apply(topic, null));
        assertThat(WrittenValues.reader().apply(topic, before)).isEqualTo(said);
        // Why they are not in force before every node knows them.
        assertThat(WrittenValues.reader().apply(topic, after))
                .startsWith("unreadable: schema id").contains("written by something else or by a newer release");
        BiFunction<String, byte[], String> reader = ofNext("reader");
        assertThat(reader.apply(topic, before)).contains("release=]");
        assertThat(reader.apply(topic, after)).contains(topic.equals("cluster.state") ? "release=]" : "release=next]");
    }

    @Test
    void aNewKindOfReportIsRefusedUntilItsSchemaIsInForce() {
        Function<byte[], byte[]> writer = ofNext("writerOfPaused");

        assertThatThrownBy(() -> writer.apply(WrittenValues.inForce().apply(1L))).hasMessageContaining(
                "cannot be written with guest.reports-value version 5, which is in force: 'holdfast schemas register'");

        byte[] after = writer.apply(NextReleaseTest.<Function<Long, byte[]>>ofNext("inForce").apply(2L));
        assertThat(NextReleaseTest.<BiFunction<String, byte[], String>>ofNext("reader").apply("guest.reports", after))
                .startsWith("GuestPaused[guest=db");
    }

    @Test
    void thisReleaseReadsThatTheNextOnesSchemasAreInForceAndWritesNothing() {
        byte[] inForce = NextReleaseTest.<Function<Long, byte[]>>ofNext("inForce").apply(2L);

        assertThatThrownBy(() -> WrittenValues.writer().apply("node.heartbeats", inForce))
                .hasMessageContaining("this release of Holdfast is older than the cluster's");
    }

    @SuppressWarnings("unchecked")
    private static <T> T ofNext(String what) {
        try {
            return (T) next.loadClass(WrittenValues.class.getName()).getMethod(what).invoke(null);
        } catch (ReflectiveOperationException failed) {
            throw new AssertionError(failed);
        }
    }
}
