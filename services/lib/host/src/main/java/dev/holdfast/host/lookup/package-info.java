/** What this node has for guests, and what it lacks. Knows nothing of the log. */
package dev.holdfast.host.lookup;
