package dev.holdfast.core.fence;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What is wrong with the settings of power fencing, as far as that can be told without the agents. No violation holds the
 * value of an option, which may be a secret by mistake.
 */
public final class FencingSettingsRule {

    public static final int MOST_LEVELS = 4;
    public static final int MOST_OUTLETS = 8;
    public static final int MOST_OPTIONS = 32;
    public static final int LONGEST_VALUE = 256;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");
    private static final Pattern AGENT = Pattern.compile("fence_[a-z0-9_-]{1,40}");
    private static final Pattern OPTION = Pattern.compile("[a-z][a-z0-9_-]{0,62}");
    private static final String NAME_RULE = "must be up to 63 letters, digits, - and _";

    private static final Set<String> STORAGE_AGENTS =
            Set.of("fence_scsi", "fence_mpath", "fence_brocade", "fence_sanbox2", "fence_cisco_mds");
    private static final Set<String> POWERLESS_AGENTS =
            Set.of("fence_sbd", "fence_dummy", "fence_evacuate", "fence_kdump", "fence_ifmib", "fence_heuristics_ping");

    /** "option" is the old name of "action". */
    private static final Set<String> FALSE_SUCCESS =
            Set.of("action", "option", "delay", "missing_as_off", "plug_separator", "port_as_ip", "help", "version");

    private static final Set<String> SECRET_OPTIONS =
            Set.of("password", "passwd", "snmp_priv_passwd", "hexadecimal_kg", "token");
    private static final Set<String> RUNS_PROGRAMS = Set.of("debug", "debug_file", "ssh_options", "exec");

    /** Options that tell apart the machines behind one address. */
    private static final List<String> BEHIND_ADDRESS = List.of("target", "systems_uri", "managed", "suborg");

    private final List<Violation> found = new ArrayList<>();
    private final Map<String, String> owners = new HashMap<>();

    private FencingSettingsRule() {}

    /** All violations, with paths such as {@code nodes.a[0].options.method}; empty if there is none. */
    public static List<Violation> violations(FencingSettings settings, Collection<String> nodes) {
        FencingSettingsRule rule = new FencingSettingsRule();
        if (settings.patience() != null) {
            rule.within("patience", settings.patience(), Duration.ofMillis(500), Duration.ofMinutes(10));
        }
        if (!settings.powerOnAfter().isZero()) {
            rule.within("powerOnAfter", settings.powerOnAfter(), Duration.ofSeconds(1), Duration.ofHours(24));
        }
        if (settings.retest() != null) {
            rule.retest(settings.retest());
        }
        settings.nodes().forEach((node, levels) -> {
            rule.require(
                    nodes.contains(node),
                    "nodes." + node,
                    null,
                    "is no node; the nodes are " + String.join(", ", nodes));
            rule.levels(node, levels);
        });
        return List.copyOf(rule.found);
    }

    private void retest(String text) {
        try {
            Retest.parse(text);
        } catch (IllegalArgumentException wrong) {
            found.add(new Violation("retest", null, wrong.getMessage()));
        }
    }

    private void levels(String node, List<FenceLevel> levels) {
        atMost("nodes." + node, levels.size(), MOST_LEVELS, "levels");
        Set<String> names = new HashSet<>();
        for (int i = 0; i < levels.size(); i++) {
            FenceLevel level = levels.get(i);
            String path = "nodes." + node + "[" + i + "]";
            require(NAME.matcher(level.name()).matches(), path + ".name", level.name(), NAME_RULE);
            require(names.add(level.name()), path + ".name", level.name(), "is given to two levels of " + node);
            agent(path + ".agent", level.agent());
            within(path + ".timeout", level.timeout(), Duration.ofMillis(100), Duration.ofMinutes(2));
            options(path, level);
            outlets(path, level);
            ownDevice(path, node, level);
        }
    }

    private void agent(String path, String agent) {
        require(
                AGENT.matcher(agent).matches(),
                path,
                agent,
                "must be the name of a fence agent without a path, such as fence_ipmilan");
        require(
                !STORAGE_AGENTS.contains(agent),
                path,
                null,
                agent + " cuts off storage, not power: the guests would run on");
        require(!POWERLESS_AGENTS.contains(agent), path, null, agent + " does not cut power: the guests would run on");
    }

    private void options(String path, FenceLevel level) {
        atMost(path + ".options", level.options().size() + level.secrets().size(), MOST_OPTIONS, "options and secrets");
        level.options().forEach((option, value) -> {
            String field = path + ".options." + option;
            optionName(field, option);
            require(
                    !"method".equals(option) || "onoff".equalsIgnoreCase(value),
                    field,
                    null,
                    "is not allowed: it can report success for a machine that runs");
            require(
                    !SECRET_OPTIONS.contains(plain(option)),
                    field,
                    null,
                    "a secret does not belong in this file: 'holdfast fence secret NAME', then secrets: {" + option
                            + ": NAME}");
            require(isOneLine(value), field, null, "must be one line of at most " + LONGEST_VALUE + " characters");
        });
        level.secrets().forEach((option, secret) -> {
            String field = path + ".secrets." + option;
            optionName(field, option);
            require(
                    !choosesMachine(plain(option)),
                    field,
                    null,
                    "decides what is switched, and how: it belongs in options");
            require(!level.options().containsKey(option), field, null, "is also in options: give it once");
            require(NAME.matcher(secret).matches(), field, null, "is the name of a secret, and " + NAME_RULE);
        });
    }

    private void optionName(String field, String option) {
        String name = plain(option);
        require(
                OPTION.matcher(option).matches(),
                field,
                null,
                "must be the name of an option: small letters, digits, - and _");
        require(
                !FALSE_SUCCESS.contains(name),
                field,
                null,
                "is not allowed: it can report success for a machine that runs");
        boolean namesFile = name.endsWith("_script") || name.endsWith("_path") && !"api_path".equals(name);
        require(
                !RUNS_PROGRAMS.contains(name) && !namesFile,
                field,
                null,
                "is not allowed: it would let the settings run a program or write a file on each node");
    }

    /** The digest of a level leaves its secrets out, so no secret may lead to another machine. */
    private static boolean choosesMachine(String option) {
        return Set.of("ip", "ipaddr", "ipport", "plug", "port", "method").contains(option)
                || BEHIND_ADDRESS.contains(option);
    }

    private void outlets(String path, FenceLevel level) {
        String field = path + ".outlets";
        atMost(field, level.outlets().size(), MOST_OUTLETS, "outlets");
        require(
                level.outlets().isEmpty()
                        || !level.options().containsKey("plug")
                                && !level.options().containsKey("port"),
                field,
                null,
                "is given beside the option plug: use 'outlets' alone");
        require(
                Set.copyOf(level.outlets()).size() == level.outlets().size(),
                field,
                null,
                "must name each outlet once");
        for (String outlet : level.plugs()) {
            require(
                    isOneLine(outlet) && !outlet.isBlank() && !outlet.contains(","),
                    field,
                    null,
                    "must list each outlet by itself, without a comma: outlets: [4, 12]");
        }
    }

    /** Without an address, all options together name the device. */
    private void ownDevice(String path, String node, FenceLevel level) {
        boolean hasAddress = !level.address().equals(level.agent());
        String device = hasAddress
                ? level.address().toLowerCase(Locale.ROOT)
                        + BEHIND_ADDRESS.stream().map(level.options()::get).toList()
                : level.agent() + level.options();
        (level.plugs().isEmpty() ? Stream.of("") : level.plugs().stream()).forEach(outlet -> {
            String owner = owners.computeIfAbsent(device + "\n" + outlet, unused -> node);
            String what = outlet.isEmpty() ? level.device() : "outlet " + outlet + " of " + level.address();
            require(owner.equals(node), path, null, what + " is given to " + owner + " and " + node);
        });
    }

    /** Agents take - and _ in the name of an option for the same. */
    private static String plain(String option) {
        return option.replace('-', '_');
    }

    private static boolean isOneLine(String value) {
        return value.length() <= LONGEST_VALUE && value.chars().noneMatch(Character::isISOControl);
    }

    private void atMost(String field, int count, int most, String what) {
        require(count <= most, field, null, "has " + count + " " + what + "; at most " + most + " are allowed");
    }

    private void within(String field, Duration value, Duration least, Duration most) {
        require(
                value.compareTo(least) >= 0 && value.compareTo(most) <= 0,
                field,
                value.isNegative() ? null : DurationText.of(value),
                "must be " + DurationText.of(least) + " to " + DurationText.of(most));
    }

    private void require(boolean holds, String field, String value, String rule) {
        if (!holds) {
            found.add(new Violation(field, value, rule));
        }
    }
}
