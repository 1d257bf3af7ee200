package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.storage.mirror.WriteLog;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** While this is open, nodes start with a {@link WriteLog#sync} that lacks its fsync. The product has no switch for that. */
final class MissingFsync implements AutoCloseable {
    private static final String CLASS_PATH = "java.class.path";
    private static final String CLASS_FILE = WriteLog.class.getName().replace('.', '/') + ".class";

    /** @param folder for the changed class, which comes first on the nodes' class path */
    MissingFsync(Path folder) throws IOException, IllegalAccessException {
        Path changed = folder.resolve(CLASS_FILE);
        Files.createDirectories(changed.getParent());
        try (InputStream original = ClassLoader.getSystemResourceAsStream(CLASS_FILE)) {
            Files.write(changed, withoutForce(original.readAllBytes()));
        }
        // That class sets the class path when it is first used.
        MethodHandles.lookup().ensureInitialized(LocalMachines.class);
        System.setProperty(CLASS_PATH, folder + File.pathSeparator + System.getProperty(CLASS_PATH));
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
