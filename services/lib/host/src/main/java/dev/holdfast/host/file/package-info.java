/** Files that survive a power cut, and the system calls that Java lacks for them. */
package dev.holdfast.host.file;
