/** How guards exchange promises: datagrams, their keys and their paths. The rules are in {@code core.promise}. */
package dev.holdfast.guard.promise;
