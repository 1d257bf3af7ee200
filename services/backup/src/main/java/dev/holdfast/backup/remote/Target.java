package dev.holdfast.backup.remote;

/**
 * A place for backups, with one repository for each guest below its address.
 *
 * @param address {@code rest:https://USER:PASSWORD@HOST:PORT/PATH}, or the absolute path of a folder; a secret
 * @param password encrypts the backups
 * @param certificate PEM text of the server's certificate or of its authority; null for the system's authorities
 * @param uploadLimit bytes a second; 0 for no limit
 */
public record Target(String name, String address, String password, String certificate, long uploadLimit) {

    @Override
    public String toString() {
        return name;
    }
}
