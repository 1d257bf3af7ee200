package dev.holdfast.backup.remote;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A place for backups, with one repository for each guest below its address.
 *
 * @param address {@code rest:https://USER:PASSWORD@HOST:PORT/PATH}, or the absolute path of a folder; a secret
 * @param password encrypts the backups
 * @param certificate PEM text of the server's certificate or of its authority; null for the system's authorities
 * @param uploadLimit bytes a second; 0 for no limit
 * @param options not part of the target's file
 */
public record Target(
        String name, String address, String password, String certificate, long uploadLimit, RunOptions options) {

    /** A target as a node uses it. */
    public Target(String name, String address, String password, String certificate, long uploadLimit) {
        this(name, address, password, certificate, uploadLimit, RunOptions.NODE);
    }

    public Target with(RunOptions other) {
        return new Target(name, address, password, certificate, uploadLimit, other);
    }

    /** The address without its login, for people. */
    public String place() {
        return TargetAddress.of(address).place();
    }

    /** The passwords in each form in which a program may print them, longest first. */
    public List<String> secrets() {
        return Stream.concat(
                        Stream.of(password, TargetAddress.encoded(password)),
                        TargetAddress.of(address).secrets().stream())
                .filter(secret -> !secret.isBlank())
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /** The text without this target's passwords, and without the login of any address. */
    public String scrubbed(String text) {
        String clean = text;
        for (String secret : secrets()) {
            clean = clean.replace(secret, "***");
        }
        return clean.replaceAll("://[^\\s/]*@", "://");
    }

    @Override
    public String toString() {
        return name;
    }
}
