package dev.holdfast.host.process;

import java.io.File;
import java.net.URI;
import java.nio.file.Path;

/**
 * What every process of ours is started with.
 *
 * @param java      the java executable
 * @param classPath as {@code -cp} takes it
 */
public record JavaProgram(Path java, String classPath) {
    /** The Java and the class path of this process. */
    public static JavaProgram ofThisProcess() {
        return new JavaProgram(Path.of(System.getProperty("java.home"), "bin", "java"),
                System.getProperty("java.class.path"));
    }

    /** With every jar of this release. A supervisor of an older release starts the node with the jars that it knew. */
    public JavaProgram withAllJars() {
        Path code = Path.of(URI.create(JavaProgram.class.getProtectionDomain().getCodeSource().getLocation().toString()));
        return code.toString().endsWith(".jar") ? new JavaProgram(java, classPath + File.pathSeparator + code.resolveSibling("*")) : this;
    }
}
