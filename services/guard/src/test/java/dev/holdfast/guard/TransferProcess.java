package dev.holdfast.guard;

import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.OrdinaryShare;
import dev.holdfast.host.process.Priority;

/** Has the priority of a node, and computes for ever on a thread that is lowered as those of transfers are. */
public final class TransferProcess {
    private TransferProcess() {}

    public static void main(String[] args) {
        NativeCalls.leaveSession();
        Priority.raiseServices();
        OrdinaryShare share = Priority.lowerThread();
        System.out.println("computing");
        while (true) {
            share.rest();
        }
    }
}
