/**
 * Talks to Linux: processes, files, clocks and network interfaces. In go requests of the other modules. Out come
 * system calls, made without any library, because the guard has 64 MB of heap.
 */
package dev.holdfast.host;
