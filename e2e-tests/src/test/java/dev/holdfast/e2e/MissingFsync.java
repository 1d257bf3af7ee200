package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.mirror.WriteLog;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.invoke.MethodHandles;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** While this is open, nodes start with a {@link WriteLog#sync} that lacks its fsync. The product has no switch for that. */
final class MissingFsync implements AutoCloseable {
    private static final String CLASS_PATH = "java.class.path";
    private static final String JAR = "holdfast-storage-0.1.0-SNAPSHOT.jar";
    private static final String CLASS_FILE = WriteLog.class.getName().replace('.', '/') + ".class";

    /**
     * A node gives its mirror process the jars from which it has loaded some classes, so a single changed class would not get there.
     *
     * @param folder for a changed copy of the jar, which comes first on the nodes' class path
     */
    MissingFsync(Path folder) throws IOException, IllegalAccessException {
        Path jar = Files.copy(Distribution.LIBRARIES.resolve(JAR), folder.resolve(JAR));
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Path changed = content.getPath(CLASS_FILE);
            Files.write(changed, withoutForce(Files.readAllBytes(changed)));
        }
        // That class sets the class path when it is first used.
        MethodHandles.lookup().ensureInitialized(LocalMachines.class);
        System.setProperty(CLASS_PATH, jar + File.pathSeparator + System.getProperty(CLASS_PATH));
    }

    private static byte[] withoutForce(byte[] original) {
        AtomicInteger removed = new AtomicInteger();
        ClassTransform change = ClassTransform.transformingMethodBodies(
                method -> method.methodName().equalsString("sync"), (code, element) -> {
                    if (element instanceof InvokeInstruction call && call.name().equalsString("force")) {
                        removed.incrementAndGet();
                        code.pop().pop();
                    } else {
                        code.with(element);
                    }
                });
        byte[] changed = ClassFile.of().transformClass(ClassFile.of().parse(original), change);
        assertThat(removed).as("calls of force in WriteLog.sync").hasValue(1);
        return changed;
    }

    @Override
    public void close() {
        Distribution.use();
    }
}
