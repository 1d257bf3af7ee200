package dev.holdfast.cli.settings;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.overview.SettingsLines;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.SettingsReader;
import picocli.CommandLine.Command;

/** Prints the settings in force. */
@Command(
        name = "show",
        description = {
            "Show the current settings and the timing that each node last reported.",
            "",
            "  silenceUntilFenced    time without a sign of life until a node is fenced: T = lease + wd + margin",
            "  witnessedUntilFenced  T plus the worst clock drift (rho); two other nodes must measure this much silence",
            "  toleratedLogStall     how long Kafka may stall before only promises keep the leases",
            "  patience              with power fencing, the silence after which a suspect node loses its power; see 'fence list'",
            "  runs                  the timing that a node uses; fencing uses the longest it reported since it joined",
        },
        footer = "  ./holdfast settings show")
final class SettingsShow extends Verb {

    @Override
    public Integer call() {
        try (ClusterAccess access = access()) {
            SettingsReader reader = new SettingsReader(access);
            ClusterSettings settings = reader.inForce();
            LastBeats beats = LastBeats.read(access);
            SettingsLines.print(screen(), SettingsLines.fields(settings)
                    .and("gap", settings.gap() == null ? null : settings.gap().words())
                    .and("who", settings.who())
                    .and("why", settings.why())
                    .and("when", reader.writtenAt(settings).orElse(null))
                    .and("nodes", settings.nodes().stream()
                            .flatMap(node -> beats.of(node).stream())
                            .map(beat -> Fields.of("node", beat.beat().node())
                                    .and("settingsVersion", beat.beat().settingsVersion())
                                    .and("lease", beat.beat().lease())
                                    .and("wd", beat.beat().wd()))
                            .toList()));
            return ExitCode.OK;
        }
    }
}
