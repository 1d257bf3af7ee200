package dev.holdfast.quorum;

import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.roles.RoleHolder;
import dev.holdfast.core.roles.RolePart;

/** The role of the decision maker, as the quorum service of one voter holds it and hands it over. */
public final class QuorumRoles implements RoleHolder {

    /** Only two voters beside the active one keep a standby. The others have no lag. */
    private static final int WITH_STATE = 3;

    private final QuorumService service;
    private final int voters;
    private volatile boolean caughtUp;

    public QuorumRoles(QuorumService service, int voters) {
        this.service = service;
        this.voters = voters;
    }

    @Override
    public NodeRoles held() {
        return new NodeRoles(false, false, service.decides(), caughtUp);
    }

    @Override
    public void measure() {
        boolean found = false;
        try {
            QuorumStatus status = service.status();
            boolean keepsNone = status.changelogLag() < 0 && voters > WITH_STATE;
            found = status.phase() == QuorumStatus.Phase.RUNNING && (status.isCaughtUp() || keepsNone);
        } finally {
            caughtUp = found;
        }
    }

    @Override
    public void play(RolePart part) throws InterruptedException {
        if (part == RolePart.GIVE_UP) {
            new TaskHandOver(service).giveUp();
        } else if (part == RolePart.STEP_ASIDE) {
            new TaskHandOver(service).stepAside();
        }
    }
}
