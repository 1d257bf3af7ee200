/**
 * Plays what surrounds the core: log and network, the decision maker's task with its transactions, clocks, power,
 * processes, disks, volumes as the history of their writes, and replication. Whatever decides about safety is the real
 * code of {@code services/core}: the decision maker, the lease, the order in which a heartbeat is put together, the
 * watchdog's states, the rules for starting guests and incarnations, and the floors of replicas. The thin services are
 * not simulated; the end-to-end tests run them. One event is whatever the scheduler lets happen: a timer, a message, a
 * write or a death.
 */
package dev.holdfast.simulator.world;
