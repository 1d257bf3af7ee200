package dev.holdfast.recovery.host;

import dev.holdfast.core.plan.UpsStatus;
import java.time.Duration;

/**
 * Judges each reading of a UPS by those before it, since the host booted. For one thread.
 *
 * <pre>
 * the UPS                                    counts as
 * falls silent on battery                    on battery; low after 15 s; only silent after an hour
 * says FSD on mains, and has since the boot  what it says beside that, with a problem
 * has mains and too little charge            charging, for 15 minutes at most
 * </pre>
 */
final class UpsHistory {

    /** As DEADTIME in upsmon.conf(5). */
    private static final Duration LOW_AFTER = Duration.ofSeconds(15);

    /** A host that still runs by then has power. */
    private static final Duration FORGOTTEN_AFTER = Duration.ofHours(1);

    /** A worn battery never gets its charge. */
    private static final Duration LONGEST_CHARGE = Duration.ofMinutes(15);

    private static final String OLD_ORDER =
            "its UPS server still says FSD after an earlier outage; restart nut-server where it runs";

    /**
     * What a later process of the same boot must know.
     *
     * @param heedsOrders whether FSD counts: not while it may be left from before the boot
     */
    record Memory(UpsStatus status, boolean heedsOrders) {
        static final Memory AT_BOOT = new Memory(UpsStatus.NONE, false);
    }

    private Memory memory;
    private UpsReading lastAnswer;
    private Duration silentSince;
    private Duration chargingSince;

    UpsHistory(Memory memory) {
        this.memory = memory;
        this.lastAnswer = UpsReading.of(memory.status(), null);
    }

    Memory memory() {
        return memory;
    }

    UpsReading judge(UpsReading reading, Duration now) {
        return reading.status() == UpsStatus.SILENT ? silence(reading, now) : answer(reading, now);
    }

    private UpsReading silence(UpsReading reading, Duration now) {
        silentSince = silentSince == null ? now : silentSince;
        Duration lasted = now.minus(silentSince);
        if (!memory.status().isOnBattery() || lasted.compareTo(FORGOTTEN_AFTER) >= 0) {
            lastAnswer = reading;
            return remember(reading, memory.heedsOrders());
        }
        UpsStatus status = lasted.compareTo(LOW_AFTER) >= 0 ? UpsStatus.LOW : memory.status();
        return remember(
                UpsReading.of(status, reading.problem() + "; it was on battery, so it counts as nearly empty"),
                memory.heedsOrders());
    }

    private UpsReading answer(UpsReading reading, Duration now) {
        silentSince = null;
        boolean isOldOrder = reading.isForced() && !memory.heedsOrders() && !isOnBatteryAtBoot(reading);
        UpsReading counted = isOldOrder ? reading.measured() : reading;
        UpsReading judged = limitCharging(counted.confirmedBy(lastAnswer), now);
        lastAnswer = counted;
        boolean heedsOrders = reading.status() == UpsStatus.NONE ? memory.heedsOrders() : !isOldOrder;
        return remember(isOldOrder ? judged.withProblem(OLD_ORDER) : judged, heedsOrders);
    }

    private boolean isOnBatteryAtBoot(UpsReading forced) {
        return forced.measured().status().isOnBattery()
                && (memory.status() == UpsStatus.NONE || memory.status() == UpsStatus.SILENT);
    }

    private UpsReading limitCharging(UpsReading reading, Duration now) {
        if (!reading.isCharging()) {
            chargingSince = null;
            return reading;
        }
        chargingSince = chargingSince == null ? now : chargingSince;
        return now.minus(chargingSince).compareTo(LONGEST_CHARGE) < 0
                ? reading
                : UpsReading.of(
                        UpsStatus.ONLINE, "its UPS has had mains power for 15 minutes, and still little charge");
    }

    private UpsReading remember(UpsReading judged, boolean heedsOrders) {
        memory = new Memory(judged.status(), heedsOrders);
        return judged;
    }
}
