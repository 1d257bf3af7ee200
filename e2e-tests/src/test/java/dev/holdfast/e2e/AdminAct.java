package dev.holdfast.e2e;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What the random administrator does, how often that is drawn, and the commands that it runs for it. */
@NullMarked
enum AdminAct {
    SET(22, Company.ANY, "guest set"),
    STOP(5, Company.ANY, "guest stop", "guest disable"),
    START(6, Company.ANY, "guest start"),
    SWITCHOVER(5, Company.ANY, "guest switchover"),
    ROWS(3, Company.ANY),
    REPLICATE(3, Company.ANY, "replicate now"),
    SNAPSHOT(5, Company.ANY, "guest snapshot"),
    BACKUP(3, Company.ANY, "backup now"),
    ADD_DISK(2, Company.ANY, "guest add-disk"),
    PULL_THE_PLUG(1, Company.ANY, "node kill", "fence confirm", "node start"),
    RELOAD(1, Company.SETTINGS, "node reload"),
    PAUSE(1, Company.SETTINGS, "replicate pause", "replicate resume"),
    GROW_DISK(1, Company.SETTINGS),
    REMOVE_DISK(2, Company.SETTINGS),
    ATTACH_DISK(1, Company.SETTINGS, "guest attach-disk"),
    DELETE_DISK(1, Company.SETTINGS, "guest delete-disk"),
    CHANGE_CARDS(2, Company.SETTINGS),
    MAINTENANCE(1, Company.SETTINGS, "node maintenance"),
    ROLL_BACK(2, Company.SETTINGS, "guest rollback"),
    RESTORE(1, Company.SETTINGS, "backup restore"),
    PROVE(1, Company.SETTINGS, "backup prove"),
    CLONE(1, Company.SETTINGS, "guest clone"),
    RENAME(1, Company.SETTINGS, "guest rename"),
    REPLACE_HOST(1, Company.NONE, "node stop", "node replace"),
    MAKE_ANEW(1, Company.NONE, "guest remove", "guest add");

    /** What may be done at the same time, so that the judge can still tell the right result. */
    enum Company {
        /** Any other act of this kind. */
        ANY,
        /** Only {@link #SET}. */
        SETTINGS,
        NONE
    }

    final Company company;
    final List<String> verbs;

    private final int weight;

    AdminAct(int weight, Company company, String... verbs) {
        this.weight = weight;
        this.company = company;
        this.verbs = List.of(verbs);
    }

    static AdminAct draw(Random random) {
        return draw(random, Stream.of(values()));
    }

    /** One to do in the middle of this one. */
    AdminAct drawCompany(Random random) {
        return company == Company.ANY
                ? draw(random, Stream.of(values()).filter(act -> act.company == Company.ANY))
                : SET;
    }

    private static AdminAct draw(Random random, Stream<AdminAct> acts) {
        List<AdminAct> lots = acts.flatMap(act -> Collections.nCopies(act.weight, act).stream())
                .toList();
        return lots.get(random.nextInt(lots.size()));
    }
}
