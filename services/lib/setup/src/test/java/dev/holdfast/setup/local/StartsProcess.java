package dev.holdfast.setup.local;

/** A program that starts another one, which says that it runs. */
public final class StartsProcess {

    private StartsProcess() {}

    public static void main(String[] args) throws Exception {
        System.exit(new ProcessBuilder("echo", "it runs").inheritIO().start().waitFor());
    }
}
