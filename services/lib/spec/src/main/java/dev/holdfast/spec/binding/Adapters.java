package dev.holdfast.spec.binding;

import dev.holdfast.core.backup.BackupCalendar;
import dev.holdfast.core.builder.RecordBuilder;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.FreezeHook;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.spec.SqlUrls;
import dev.holdfast.spec.yaml.YamlSection;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fields whose YAML does not follow from the name and type of their component, each as {@code Record.component}. */
final class Adapters {

    /** An empty key: the fields of that record stand among those of the record around it. */
    static final Map<String, String> KEYS = Map.ofEntries(
            Map.entry("GuestSpec.runAs", ""),
            Map.entry("GuestSpec.limits", ""),
            Map.entry("GuestSpec.network", ""),
            Map.entry("ResourceLimits.milliCpus", "cpus"),
            Map.entry("GuestNetwork.interfaceName", "interface"),
            Map.entry("GuestNetwork.prefix", "address"),
            Map.entry("ReplicationPolicy.hook", ""),
            Map.entry("FreezeHook.timeout", "hookTimeout"),
            Map.entry("FreezeHook.onFailure", "onHookFailure"),
            Map.entry("Tcp.timing", ""),
            Map.entry("Http.timing", ""),
            Map.entry("Sql.timing", ""),
            Map.entry("Command.timing", ""),
            Map.entry("Rdp.timing", ""),
            Map.entry("Agent.timing", ""));

    private static final Form DAYS = Form.DURATION.readBy(Adapters::days);
    private static final Form PERIOD = Form.DURATION.readBy(Adapters::period);

    static final Map<String, Form> FORMS = Map.ofEntries(
            Map.entry("GuestSpec.address", Form.TEXT.readBy(Adapters::address)),
            Map.entry("GuestNetwork.prefix", new Form("text", Adapters::prefix, _ -> null, List.of())),
            Map.entry("ResourceLimits.milliCpus", new Form("number", Adapters::milliCpus, Adapters::cpus, List.of())),
            Map.entry("Sql.url", Form.TEXT.readBy(Adapters::url)),
            Map.entry("RestartPolicy.retryError", Form.DURATION.orNone(Duration.ZERO, "none")),
            Map.entry("ReplicationPolicy.hookTimeout", Form.DURATION),
            Map.entry("BackupPolicy.every", DAYS),
            Map.entry("BackupPolicy.prove", DAYS.orNone(null, "none", "never")),
            Map.entry("BackupPolicy.at", Form.TEXT.readBy(Adapters::timeOfDay)),
            Map.entry("BackupPolicy.zone", Form.TEXT.readBy(Adapters::zone)),
            Map.entry("BackupKeep.daily", PERIOD),
            Map.entry("BackupKeep.weekly", PERIOD),
            Map.entry("BackupKeep.monthly", PERIOD));

    private static final int MILLI = 3;
    private static final Pattern DAYS_OR_WEEKS = Pattern.compile("(\\d{1,6})\\s?([dw])");
    private static final String ADDRESS_EXAMPLE = ", for example address: 10.77.0.50/24 and interface: eth1";

    private Adapters() {}

    /**
     * Applies what depends on several fields of a record.
     *
     * @return false if the file does not have this record
     */
    static boolean completeRead(Class<? extends Record> type, YamlSection section, RecordBuilder<?> values) {
        switch (type.getSimpleName()) {
            case "GuestSpec" -> {
                section.require("name", "add the guest's name, for example 'name: shop-db'");
                section.require("port", "add the port of its service, for example 'port: 5432'");
                if (section.isRefused("machine")) {
                    section.markRefused("command");
                }
                setIf(
                        values.get("machine") != null && section.lacks("stopGrace"),
                        values,
                        "stopGrace",
                        GuestSpec.MACHINE_STOP_GRACE);
            }
            case "MachineSpec" -> {
                if (section.lacks("memory")) {
                    section.refuse("memory", null, "must be given, for example 2GiB");
                }
                // A machine that is emulated has no processor of its node to be given.
                setIf(
                        values.get("accelerator") != MachineSpec.Accelerator.KVM && section.lacks("cpu"),
                        values,
                        "cpu",
                        "max");
                boolean isWindows = values.get("os") == MachineSpec.Os.WINDOWS;
                setIf(isWindows && section.lacks("clock"), values, "clock", MachineSpec.HardwareClock.LOCALTIME);
                // Windows records each freeze as a full backup.
                setIf(isWindows && section.lacks("freeze"), values, "freeze", false);
            }
            // A drive for discs is seen by every installer on SATA alone.
            case "MachineDisk" ->
                setIf(
                        values.get("kind") == MachineDisk.Kind.CDROM && section.lacks("bus"),
                        values,
                        "bus",
                        MachineDisk.Bus.SATA);
            case "ReplicationPolicy" ->
                setIf(
                        values.get("hook") != null || FreezeHook.DEFAULT_TIMEOUT.equals(values.get("hookTimeout")),
                        values,
                        "hookTimeout",
                        null);
            case "BackupPolicy" -> section.require("to", "name the target, for example 'to: vault'");
            default -> {
                return isPresent(type, section, values);
            }
        }
        return true;
    }

    static void completeWritten(Record record, Map<String, Object> written) {
        if (record instanceof GuestSpec spec && spec.network() != null) {
            written.put("address", spec.address() + "/" + spec.network().prefix());
        }
        if (record instanceof MachineSpec machine && machine.os() == MachineSpec.Os.WINDOWS) {
            written.put("freeze", machine.freeze());
        }
    }

    /** A record without a section of its own is there if its main field is. */
    private static boolean isPresent(Class<? extends Record> type, YamlSection section, RecordBuilder<?> values) {
        return switch (type.getSimpleName()) {
            case "RunAs" -> hasUser(section, values);
            case "GuestNetwork" -> hasNetwork(section, (String) values.get("interfaceName"));
            case "FreezeHook" ->
                !List.of().equals(values.get("freeze")) || !List.of().equals(values.get("thaw"));
            case "ResourceLimits" ->
                RecordYaml.fields(type).stream().anyMatch(it -> !Objects.equals(values.get(it.name()), it.otherwise()));
            default -> true;
        };
    }

    private static void setIf(boolean condition, RecordBuilder<?> values, String component, Object value) {
        if (condition) {
            values.set(component, value);
        }
    }

    private static boolean hasUser(YamlSection guest, RecordBuilder<?> values) {
        if (values.get("user") == null && values.get("group") instanceof String group) {
            guest.refuse("group", group, "needs a user: the account that the guest runs as");
        }
        return values.get("user") != null;
    }

    /** An address alone is one that the guest finds. One with a prefix length and an interface moves with the guest. */
    private static boolean hasNetwork(YamlSection guest, String name) {
        String text = guest.text("address", "");
        int slash = text.indexOf('/');
        if (isIpv6(text)) {
            return false;
        } else if (slash < 0 && name != null) {
            guest.refuse("interface", name, "needs an address with a prefix length" + ADDRESS_EXAMPLE);
        } else if (slash >= 0 && name == null) {
            guest.refuse(
                    "address",
                    text,
                    "needs the interface that it is added to%s; without one, leave out '%s'"
                            .formatted(ADDRESS_EXAMPLE, text.substring(slash)));
        }
        return slash >= 0 && name != null;
    }

    private static Object address(YamlSection guest, String key, Object otherwise) {
        String text = guest.text(key, null);
        if (text != null && isIpv6(text)) {
            guest.refuse(key, text, "is IPv6, and guests have IPv4 only" + ADDRESS_EXAMPLE);
            return otherwise;
        }
        return text == null ? otherwise : text.split("/", 2)[0];
    }

    private static boolean isIpv6(String address) {
        return address.indexOf(':') != address.lastIndexOf(':');
    }

    /** What is no number is refused as one that is out of range. */
    private static Object prefix(YamlSection guest, String key, Object otherwise) {
        String text = guest.text(key, "");
        try {
            return Integer.parseInt(text.substring(text.indexOf('/') + 1));
        } catch (NumberFormatException notANumber) {
            return -1;
        }
    }

    private static Object milliCpus(YamlSection guest, String key, Object otherwise) {
        String text = guest.text(key, null);
        try {
            return text == null
                    ? otherwise
                    : (Object) new BigDecimal(text).movePointRight(MILLI).intValueExact();
        } catch (ArithmeticException | NumberFormatException notANumber) {
            guest.refuse(key, text, "must be a number of processors, for example 2 or 0.5");
            return otherwise;
        }
    }

    private static Object cpus(Object milliCpus) {
        return BigDecimal.valueOf((Integer) milliCpus, MILLI)
                .stripTrailingZeros()
                .toPlainString();
    }

    /** What stands on the log is asked all the same: only a file is refused. */
    private static Object url(YamlSection probe, String key, Object otherwise) {
        String url = probe.text(key, null);
        if (url != null && url.startsWith("jdbc:") && !SqlUrls.isUsable(url)) {
            probe.refuse(
                    key,
                    url,
                    "must begin with one of " + String.join(" ", SqlUrls.KNOWN)
                            + ": for another database use 'kind: command' with its own client");
        }
        return url;
    }

    private static Object timeOfDay(YamlSection backup, String key, Object otherwise) {
        String at = backup.text(key, null);
        return at == null ? otherwise : at.strip().replaceFirst("^(?=\\d:)", "0");
    }

    /** Without one, a time of day is that of this machine. It is written down, so that all nodes mean the same. */
    private static Object zone(YamlSection backup, String key, Object otherwise) {
        String zone = backup.text(key, null);
        if (zone == null) {
            return backup.lacks("at") ? otherwise : ZoneId.systemDefault().getId();
        }
        if (BackupCalendar.zoneOf(zone).isEmpty()) {
            backup.refuse(
                    key,
                    zone,
                    "must be a time zone, such as Europe/Berlin or UTC; 'timedatectl list-timezones' lists them");
        }
        return zone;
    }

    /** Whoever writes {@code monthly: 12m} means months, and would lose a year of backups. */
    private static Object period(YamlSection keep, String key, Object otherwise) {
        Duration period = days(keep, key, otherwise);
        if (period.isPositive() && period.toDays() < 1) {
            keep.refuse(
                    key, keep.text(key, ""), "must be 0d or at least a day; m means minutes, so write a year as 365d");
        }
        return period;
    }

    /** A duration that may also be days or weeks. */
    private static Duration days(YamlSection section, String key, Object otherwise) {
        String written = section.text(key, null);
        if (written == null) {
            return (Duration) otherwise;
        }
        String text = written.strip().toLowerCase(Locale.ROOT);
        Matcher days = DAYS_OR_WEEKS.matcher(text);
        if (days.matches()) {
            return Duration.ofDays(
                    Long.parseLong(days.group(1)) * (days.group(2).equals("w") ? 7 : 1));
        }
        // A capital M may mean months.
        return DurationText.parse(written.endsWith("M") ? written : text).orElseGet(() -> {
            section.refuse(
                    key,
                    written,
                    "must be a whole number and a unit, s, m (minutes), h, d or w, for example 24h or 14d");
            return (Duration) otherwise;
        });
    }
}
