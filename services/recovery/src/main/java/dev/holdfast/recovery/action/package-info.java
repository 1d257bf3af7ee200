/** What people have a node do to a running guest: press its buttons, change its drives, and connect to it. */
package dev.holdfast.recovery.action;
