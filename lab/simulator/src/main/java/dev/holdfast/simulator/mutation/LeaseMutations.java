package dev.holdfast.simulator.mutation;

import dev.holdfast.core.lease.Lease;
import dev.holdfast.core.message.Lapsed;
import java.time.Duration;

/** The lease and the clock it counts on, each broken in one way (rules R2 to R5). */
final class LeaseMutations {

    private LeaseMutations() {}

    static Parts fromAcknowledgement() {
        return new Parts() {
            @Override
            public Lease lease() {
                return new WrongLease() {
                    @Override
                    public boolean acknowledged(Duration sentAt, Duration length, Duration now) {
                        return super.acknowledged(now, length, now);
                    }
                };
            }
        };
    }

    /** Until it is granted the lease has no end: an acknowledgement that comes too late grants it. */
    static Parts firstOutsideTheChain() {
        return new Parts() {
            @Override
            public Lease lease() {
                return new WrongLease() {
                    @Override
                    protected boolean isOver(Duration now) {
                        return wasGranted() && super.isOver(now);
                    }
                };
            }
        };
    }

    /**
     * Only sending looks at the end of the lease; a beat can pass that look and be sent long after it.
     */
    static Parts renewedWithoutLooking() {
        return new Parts() {
            @Override
            public Lease lease() {
                return new WrongLease() {
                    @Override
                    protected boolean mayRenew(Duration now) {
                        return reason() == null;
                    }

                    @Override
                    public Lapsed.Reason lapsed(Duration now) {
                        return reason();
                    }

                    @Override
                    public boolean isHeld(Duration now) {
                        return reason() == null && wasGranted() && !isOver(now);
                    }
                };
            }
        };
    }

    /** The first beat that names a shorter lease is sent, and the longer one goes on. */
    static Parts longerLeaseKept() {
        return new Parts() {
            @Override
            public Lease lease() {
                return new WrongLease() {
                    @Override
                    protected boolean givesUpWhatIsLonger() {
                        return false;
                    }
                };
            }
        };
    }

    /** The lease counts on the clock that stands still while the machine is suspended. */
    static Parts suspendUnnoticed() {
        return new Parts() {
            @Override
            public long leaseClock(long boot, long raw) {
                return raw;
            }
        };
    }
}
