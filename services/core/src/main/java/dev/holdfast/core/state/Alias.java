package dev.holdfast.core.state;

/**
 * For some time a name meant the guest whose data is kept under another name.
 *
 * @param guest the name
 * @param storedAs the storage name of the guest that had it
 * @param since number of the first decision for which that holds
 * @param until number of the last one; null while it holds
 */
public record Alias(String guest, String storedAs, long since, Long until) {

    boolean holds(String name, long decision) {
        return guest.equals(name) && since <= decision && (until == null || decision <= until);
    }
}
